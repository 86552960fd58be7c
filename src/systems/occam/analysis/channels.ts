/** Blocked outputs in the sequence diagram, and the wait-for graph of a ring's inputs and outputs. */
import type { Edge, Graph, Lesson, Now, Place, Tone } from '../../../analysis/api.ts'
import { hostName, Schedule } from '../../../analysis/api.ts'

export function describeRendezvous(lesson: Lesson): void {
  const chart = new Schedule(lesson.setup.hosts.map(({ name }) => name))
  for (const record of lesson.records('occamWaits', 'occamOutput', 'crash'))
    if (record.type !== 'occamWaits') chart.end(record, record.host)
    else if (record.direction === 'output') chart.begin(record, record.host, 'blocked', 'timer')
  const source = chart.figure('How long each output is blocked', 32)
  lesson.figure('outputs', (now) => ({ ...source(now), rowHeight: 26 }))
  const outputs = new Map<string, { index: number; entity: number }>()
  for (const record of lesson.records('occamWaits', 'occamOutput')) {
    const channel = `${record.entity} ${record.partner}`
    if (record.type === 'occamWaits') {
      if (record.direction === 'output') outputs.set(channel, record)
      continue
    }
    lesson.span(outputs.get(channel) ?? record, record, record.entity, 'blocked in output', {
      tone: 'pending',
    })
    outputs.delete(channel)
  }
  for (const output of outputs.values())
    lesson.span(output, undefined, output.entity, 'blocked in output', { tone: 'pending' })
}

type Direction = 'input' | 'output'
const TONES = {
  'not started': 'muted',
  ready: 'reply',
  blocked: 'timer',
  done: 'strong',
  crashed: 'loss',
} as const
type State = keyof typeof TONES
/** Clockwise round a rectangle, with a Transputer's input and output side by side. */
const PLACES: readonly Place[] = [
  [0, 0],
  [1, 0],
  [2, 0],
  [3, 0],
  [3, 1],
  [2, 1],
  [1, 1],
  [0, 1],
]
const CORNERS = PLACES.filter(([x]) => x % 3 === 0)

export function describeRing(lesson: Lesson, order: string): void {
  const hosts = lesson.processes('occam-node').map((process) => hostName(lesson.trace, process))
  const steps = ['  next ! mine -- output', '  previous ? theirs -- input']
  lesson.figure('code', () => ({
    type: 'code',
    title: `The program of every Transputer${order === 'one-reversed' ? ' but the first' : ''}`,
    lines: [order === 'par' ? 'PAR' : 'SEQ', ...steps],
  }))
  lesson.figure('ring', () => ({
    type: 'graph',
    layout: 'ring',
    title: 'Each channel leads to the next Transputer',
    nodes: hosts.map((id, i) => {
      const at = hosts.length === CORNERS.length ? CORNERS[i] : undefined
      return { id, ...(at && { at }) }
    }),
    edges: hosts.map((from, i) => ({
      from,
      to: hosts[(i + 1) % hosts.length] ?? from,
      label: 'channel',
      tone: 'request',
    })),
  }))
}

export function addWaitForGraph(
  lesson: Lesson,
  hosts: readonly string[],
  order: string,
  isDeadlocked: (now: Now) => boolean,
): void {
  const records = lesson.records('occamWaits', 'occamInput', 'occamOutput')
  const crashes = lesson
    .records('crash', 'processDestroyed')
    .filter((record) => record.type === 'crash' || record.reason === 'destroyed')
  lesson.figure('wait-for', (now) => {
    const gone = new Set(now.past(crashes).map(({ host }) => host))
    const states = new Map<string, State>()
    for (const record of now.past(records, 8 * hosts.length)) {
      if (record.type !== 'occamWaits')
        states.set(`${record.host} ${record.type === 'occamInput' ? 'input' : 'output'}`, 'done')
      else
        states.set(
          `${record.host} ${record.direction}`,
          record.direction === 'input' ? 'ready' : 'blocked',
        )
    }
    const isStuck = gone.size === 0 && isDeadlocked(now)
    const stateOf = (id: string): State => states.get(id) ?? 'not started'
    const nodes: Graph['nodes'][number][] = []
    const edges: Edge[] = []
    const wait = (from: string, to: string, label: string, tone: Tone): number =>
      edges.push({ from, to, label, tone: isStuck ? 'loss' : tone })
    for (const [i, host] of hosts.entries())
      for (const direction of ['input', 'output'] satisfies Direction[]) {
        const [id, other] = [
          `${host} ${direction}`,
          `${host} ${direction === 'input' ? 'output' : 'input'}`,
        ]
        const state = stateOf(id)
        const at = 2 * hosts.length === PLACES.length ? PLACES[nodes.length] : undefined
        const previous = hosts.at(i - 1) ?? host
        const isInVain = state === 'ready' && gone.has(previous)
        const note = gone.has(host) ? 'crashed' : isInVain ? 'blocked' : state
        nodes.push({ id, note, tone: isStuck ? 'loss' : TONES[note], ...(at && { at }) })
        if (gone.has(host)) continue
        if (isInVain) wait(id, `${previous} output`, '', 'request')
        if (state === 'blocked') wait(id, `${hosts[(i + 1) % hosts.length]} input`, '', 'request')
        if (
          state === 'not started' &&
          order !== 'par' &&
          ['blocked', 'ready'].includes(stateOf(other))
        )
          wait(id, other, 'SEQ', 'plain')
      }
    return {
      type: 'graph',
      layout: 'ring',
      title: `Wait-for graph${isStuck ? ': deadlock' : ''}`,
      nodes,
      edges,
    }
  })
}
