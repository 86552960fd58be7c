/** The token list as a ring: where the token is, and which numbered messages each site holds. */
import type { Lesson } from '../../../analysis/lesson/description.ts'
import type { Graph } from '../../../analysis/lesson/figure.ts'
import { hostName } from '../../../analysis/names.ts'

/** The sequence numbers that a site's box has room for. */
const SHOWN = 3

export function addTokenRing(lesson: Lesson): void {
  const { trace } = lesson
  const sites = [...new Set(lesson.processes('token-site').map((each) => hostName(trace, each)))]
  if (sites.length === 0) return
  const moves = lesson.records('tokenAccepted', 'tokenPassed')
  const failures = lesson.records('crash', 'memberStopped')
  const installs = lesson.records('installed')
  const held = lesson.records('held', 'historyCut')
  const histories = sites.map((site) => {
    let numbers: number[] = []
    return held
      .filter(({ host }) => host === site)
      .map((record) => {
        numbers =
          record.type === 'held'
            ? [...numbers, record.sequence]
            : numbers.filter((each) => each <= record.timestamp)
        numbers = numbers.sort((a, b) => a - b).slice(-SHOWN - 1)
        const texts = numbers.map((each) => `#${each}`)
        const note = (texts.length > SHOWN ? ['…', ...texts.slice(1 - SHOWN)] : texts).join(' ')
        return { index: record.index, note }
      })
  })
  lesson.figure('token-ring', ({ past }) => {
    const [move] = past(moves, 1)
    const [install] = past(installs, 1)
    const view = past(installs).filter((each) => each.view === install?.view)
    const ring = install ? sites.filter((site) => view.some(({ host }) => host === site)) : sites
    const nodes = sites.map((id, i): Graph['nodes'][number] => {
      const failure = past(failures).find(({ host }) => host === id)
      if (failure) return { id, note: failure.type === 'crash' ? 'crashed' : 'left', tone: 'loss' }
      const note = past(histories[i] ?? [], 1)[0]?.note || 'empty'
      const hasToken = move?.type === 'tokenAccepted' && move.host === id
      return hasToken ? { id, label: `${id}: token`, note, tone: 'strong' } : { id, note }
    })
    const edges = ring.map((from, i): Graph['edges'][number] => {
      const to = ring[(i + 1) % ring.length] ?? from
      const isPassing = move?.type === 'tokenPassed' && move.host === from
      const lost = past(failures).some(({ host }) => host === from || host === to)
      return isPassing
        ? { from, to, label: 'token', tone: 'reply', lost }
        : { from, to, tone: 'muted' }
    })
    return { type: 'graph', layout: 'ring', title: 'Token ring and histories', nodes, edges }
  })
}
