/** What became of each message to a port. One that is handled anywhere is done, whatever its sender believes. */

import type { Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { crashAfter, done, failed, joinWithAnd, waiting } from '../../../analysis/api.ts'

const STEPS = ['portSent', 'portQueued', 'portReceived', 'portHandled', 'portDropped'] as const
type Step = LessonRecord<(typeof STEPS)[number]>

/** The records at which the name that the client uses loses a port. */
function lossesOf(lesson: Lesson, name: string): LessonRecord[] {
  const sites = new Set<string>()
  const losses: LessonRecord[] = []
  for (const record of lesson.records('portAttached', 'portDetached', 'crash')) {
    const { type, host } = record
    if (type !== 'crash' && record.port !== name) continue
    if (type === 'portAttached') sites.add(host)
    else if (sites.delete(host)) losses.push(record)
  }
  return losses
}

/** A client that restarts uses the same numbers again, so each send begins a new history. */
function historiesOf(lesson: Lesson): [Step, ...Step[]][] {
  const histories: [Step, ...Step[]][] = []
  const current = new Map<number, Step[]>()
  for (const step of lesson.records(...STEPS)) {
    if (step.type === 'portSent') {
      const history: [Step] = [step]
      histories.push(history)
      current.set(step.message, history)
    } else current.get(step.message)?.push(step)
  }
  return histories
}

/** `port` is the name to which the client sends: the port P, or the group G. */
export function describeWork(lesson: Lesson, work: WorkDraft, port: string): void {
  const losses = lossesOf(lesson, port)
  for (const history of historiesOf(lesson)) {
    const [start] = history
    const label = `m${start.message}`
    const declare = (end: LessonRecord | undefined, fate: Fate, ground?: LessonRecord): void =>
      work.operation(start, end, start.host, {
        ...fate,
        label: `send of ${label}`,
        plural: 'messages',
        restsOn: [ground, end],
      })
    const handled = history.filter(({ type }) => type === 'portHandled')
    const queued = history.findLast(({ type }) => type === 'portQueued')
    const crash = queued && crashAfter(lesson, queued.host, queued.index)
    const drop = history.find(({ type }) => type === 'portDropped')
    if (handled.length > 0) {
      const sites = [...new Set(handled.map(({ host }) => host))].sort()
      const result = `handled by ${joinWithAnd(sites)}${handled.length > sites.length ? ', twice' : ''}`
      const last = handled.at(-1) ?? start
      work.timing(
        last,
        last.host,
        `gets to ${label} only now`,
        'one actor serves the port’s queue, one message at a time',
      )
      const located = lesson
        .records('portLocated')
        .findLast(({ index }) => index > start.index && index < (queued?.index ?? 0))
      declare(handled.at(-1), done(result, `Message ${label} is ${result}`), located)
    } else if (drop && drop.index < (crash?.index ?? Infinity))
      declare(
        drop,
        failed('lost', `Message ${label} is never handled`),
        losses.findLast(
          ({ index, type }) => index < drop.index && (port === 'P' || type !== 'crash'),
        ),
      )
    else if (crash) declare(crash, failed('lost', `Message ${label} is never handled`))
    else declare(undefined, waiting('an actor'))
  }
}
