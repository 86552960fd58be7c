import { hostName, type Lesson, type Now, type Tone } from '../../../analysis/api.ts'
import { type ChannelWait, WaitForGraph } from '../../../simulation/trace/wait-for.ts'
import { describeWork } from './channel-work.ts'
import { addWaitForGraph, describeRendezvous, describeRing } from './channels.ts'
import { describeStage } from './stage.ts'

/** A larger ring has no room for separate input and output nodes. */
const MOST_DETAILED = 4

/** The results, arranged like the Transputers of the torus. */
function describeProduct(lesson: Lesson): void {
  const { hosts } = lesson.setup
  const side = Math.floor(Math.sqrt(hosts.length))
  const results = lesson.records('occamFinished')
  lesson.figure('product', (now) => ({
    type: 'graph',
    layout: 'torus',
    columns: side,
    title: `The square of the matrix that holds 1 to ${side * side}, row by row`,
    nodes: hosts.map(({ name }) => {
      const result = now.past(results).find(({ host }) => host === name)
      return { id: name, note: result ? `result ${result.result}` : 'working' }
    }),
    edges: hosts.flatMap(({ name: from }, i) =>
      [i - (i % side) + ((i + 1) % side), (i + side) % hosts.length].map((to) => ({
        from,
        to: hosts[to]?.name ?? from,
      })),
    ),
  }))
}

interface WaitState {
  readonly index: number
  readonly waits: readonly ChannelWait[]
  /** The processes that are deadlocked. */
  readonly cycle: readonly number[]
}

/** Shows what each Transputer waits for, and returns the wait-for graph after each change. */
function describeWaits(lesson: Lesson, isSequential: boolean): WaitState[] {
  const graph = new WaitForGraph()
  const records = lesson.records('occamWaits', 'occamInput', 'occamOutput', 'processDestroyed')
  const lastStep = records.findLast(({ type }) => type !== 'processDestroyed')?.index ?? 0
  /** A cycle is a deadlock only after the last step on any channel. A later crash may break it. */
  const stateAt = (index: number): WaitState => ({
    index,
    waits: graph.waits,
    cycle: index < lastStep ? [] : graph.inCycle(),
  })
  return records.map((record) => {
    if (record.type === 'processDestroyed') {
      graph.remove(record.entity)
      return stateAt(record.index)
    }
    graph.apply(record)
    const { waits } = graph
    const own = new Set(
      waits
        .filter(({ from }) => from === record.entity)
        .map(({ output }) => (output ? 'output' : 'input')),
    )
    lesson.status(
      record,
      record.host,
      own.size > 0 ? `waits to ${[...own].join(', ')}` : 'running',
      own.size > 0 ? 'pending' : 'plain',
    )
    // In a SEQ, only a buffer process can input while the output is blocked.
    const verb = isSequential && own.has('output') ? 'buffers' : 'inputs'
    if (record.type === 'occamInput')
      lesson.mark(record, record.host, `${verb} value ${record.value}`, 'strong')
    return stateAt(record.index)
  })
}

function describeDeadlock(lesson: Lesson, history: readonly WaitState[]): void {
  const say = (at: number, process: number, text: string): void => {
    lesson.status(at, process, text, 'loss')
    lesson.row(at, process, 'deadlock', [{ text, tone: 'loss' }], { stageOnly: true })
  }
  for (const [i, { index, waits, cycle }] of history.entries()) {
    const before = history[i - 1]?.cycle ?? []
    for (const process of cycle)
      if (!before.includes(process)) say(index + 1, process, 'deadlocked')
    for (const process of before)
      if (!cycle.includes(process) && waits.some(({ from }) => from === process))
        say(index, process, 'blocked forever')
  }
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  describeProduct(lesson)
  const name = (process: number): string => hostName(lesson.trace, process)
  const nodes = lesson.processes('occam-node')
  const { shape, order } = lesson.setup.programs?.[lesson.trace.nameOf(nodes[0] ?? 0)]?.args ?? {}
  const isRing = shape === 'ring'
  for (const [i, node] of isRing ? nodes.entries() : []) {
    const steps = order === 'one-reversed' && i === 0 ? ['input', 'output'] : ['output', 'input']
    lesson.row(0, node, order === 'par' ? 'PAR' : 'SEQ', steps, { durable: true })
  }

  const history = describeWaits(lesson, isRing && order !== 'par')
  for (const record of lesson.records('occamFinished'))
    lesson.status(record, record.host, isRing ? 'done' : `result ${record.result}`, 'strong')
  describeDeadlock(lesson, history)
  const cycleAt = (now: Now): readonly number[] => now.past(history, 1)[0]?.cycle ?? []
  describeRendezvous(lesson)
  if (isRing) describeRing(lesson, String(order))
  if (isRing && nodes.length === MOST_DETAILED)
    describeStage(lesson, nodes.map(name), String(order))
  if (isRing && nodes.length <= MOST_DETAILED)
    return addWaitForGraph(lesson, nodes.map(name), String(order), (now) => cycleAt(now).length > 0)
  lesson.figure('wait-for', (now) => {
    const tone = (process: number): Tone => (cycleAt(now).includes(process) ? 'loss' : 'plain')
    return {
      type: 'graph',
      layout: 'ring',
      title: 'Wait-for graph',
      nodes: nodes.map((process) => ({ id: name(process), tone: tone(process) })),
      edges: (now.past(history, 1)[0]?.waits ?? [])
        .filter(({ to }) => nodes.includes(to))
        .map(({ from, to, output }) => ({
          from: name(from),
          to: name(to),
          label: output ? 'output' : 'input',
          tone: tone(from),
        })),
    }
  })
}
