/** The bounded buffer's code in the run's notation, and the monitor with its queues. */
import { type Code, type Figure, groupBy, type Lesson, type Now } from '../../../analysis/api.ts'
import { type ActivitySpan, threadName } from './activities.ts'
import { listingOf } from './notation-code.ts'
import { placesFigure, type Thread, tokenOf } from './thread-places.ts'

export interface BufferState {
  readonly index: number
  readonly items: readonly string[]
}

function monitorOf(open: readonly ActivitySpan[], { items }: BufferState): Figure {
  const who = (...labels: string[]): string =>
    open
      .filter(({ label }) => labels.includes(label))
      .map(({ name }) => name)
      .join(', ') || 'nobody'
  const hasUnderflow = items.length === 0 && open.some(({ label }) => label === 'take')
  return {
    type: 'graph',
    title: 'Where the threads are',
    outlines: [{ label: 'monitor', members: ['holds the lock', 'condition', 'buffer'] }],
    nodes: [
      { id: 'entry queue', at: [0.5, 0], note: who('needs lock'), tone: 'timer' },
      { id: 'holds the lock', at: [0, 1.2], note: who('put', 'take'), tone: 'request' },
      {
        id: 'condition',
        at: [1, 1.2],
        note: who('Wait(nonEmpty)', 'Wait(nonFull)'),
        tone: 'pending',
      },
      {
        id: 'outside',
        at: [0.25, 3.2],
        note: who('produce', 'consume'),
        tone: 'muted',
      },
      {
        id: 'buffer',
        at: [1, 2.1],
        note: hasUnderflow ? 'underflow' : items.join(', ') || 'empty',
        tone: hasUnderflow ? 'loss' : 'reply',
      },
    ],
    edges: [
      { from: 'entry queue', to: 'holds the lock', label: 'lock' },
      { from: 'holds the lock', to: 'condition', label: 'Wait' },
      { from: 'condition', to: 'entry queue', label: 'Signal' },
      { from: 'holds the lock', to: 'outside', label: 'unlock' },
      { from: 'holds the lock', to: 'buffer', label: 'uses', undirected: true, tone: 'muted' },
    ],
  }
}

/** The code beside the queues, which show its variables. */
function withTokens({ markers = [], ...code }: Figure & Code): Figure {
  const tokens = markers.map(({ line, label }) => {
    const { text, ...token } = tokenOf(label)
    return { ...token, line, label: text }
  })
  return { ...code, markers: tokens, longestMarker: 'Prod', variables: [] }
}

/** A preempted thread stays where it was. So does one that is aborted at the buffer, because it keeps the lock. */
function threadsOf(lesson: Lesson, spans: readonly ActivitySpan[]): (now: Now) => Thread[] {
  const own = groupBy(
    spans.filter(({ label }) => label !== 'preempted'),
    ({ thread }) => thread,
  )
  const births = lesson.records('processCreated').filter(({ entity }) => own.has(entity))
  const deaths = lesson.records('processDestroyed')
  const crashes = lesson.records('crash')
  return (now) =>
    now
      .past(births)
      .filter(({ index }) => index > (now.past(crashes, 1)[0]?.index ?? -1))
      .flatMap(({ entity, name, index }): (Thread & { index: number })[] => {
        const [span] = now.past(own.get(entity) ?? [], 1)
        const death = now.past(deaths).find((each) => each.entity === entity)
        if (!death) return [span ?? { index, name: threadName(name), label: '' }]
        const keepsLock = span?.endIndex === death.index && ['put', 'take'].includes(span.label)
        return keepsLock ? [{ ...span, tone: 'loss' }] : []
      })
      .sort((a, b) => a.index - b.index)
}

/** A signalled thread reacquires the lock inside Wait. */
function activityInCode(
  { thread, index, label }: ActivitySpan,
  recent: readonly ActivitySpan[],
): string {
  const before = recent.findLast((each) => each.thread === thread && each.index < index)
  return label === 'needs lock' && before?.label.startsWith('Wait') ? before.label : label
}

export function describeBuffer(
  lesson: Lesson,
  spans: readonly ActivitySpan[],
  buffers: readonly BufferState[],
): void {
  const [program = 0] = lesson.processes('parallel-sum')
  const { notation, waitingTest, capacity } =
    lesson.setup.programs?.[lesson.trace.nameOf(program)]?.args ?? {}
  const { title, lines } = listingOf(String(notation), waitingTest === 'if' ? 'IF' : 'WHILE')
  const counts = ['items', 'slots'].map((each) =>
    lesson.records('change:value').filter(({ name }) => name === each),
  )
  const openAt = (now: Now): ActivitySpan[] =>
    now.past(spans, 100).filter(({ endIndex }) => endIndex >= now.prefix)
  const powers = lesson.records('crash', 'reboot')
  const isDown = (now: Now): boolean => now.past(powers, 1)[0]?.type === 'crash'
  /** The latest states that no crash has erased. */
  const kept = <T extends { index: number }>(now: Now, states: readonly T[], last: number): T[] =>
    now.past(states, last).filter(({ index }) => index >= (now.past(powers, 1)[0]?.index ?? 0))
  const bufferAt = (now: Now): BufferState => kept(now, buffers, 1)[0] ?? { index: 0, items: [] }
  if (notation === 'modula')
    lesson.figure('monitor', (now) =>
      monitorOf(openAt(now), isDown(now) ? { index: 0, items: ['lost'] } : bufferAt(now)),
    )
  const codeAt = (now: Now): Figure & Code => {
    const markers = openAt(now).flatMap((span): NonNullable<Code['markers']> => {
      const { name } = span
      const label = activityInCode(span, now.past(spans, 100))
      const line = lines.findIndex(
        ([, ...at]) => at.includes(label) || at.includes(`${name.split(' ')[0]} ${label}`),
      )
      return line < 0
        ? []
        : [{ id: name, line, label: name, tone: span.tone === 'strong' ? 'request' : 'pending' }]
    })
    const { items } = bufferAt(now)
    return {
      type: 'code',
      title,
      lines: lines.map(([text]) => text),
      markers,
      variables: [
        ...(notation === 'modula' || isDown(now)
          ? []
          : [{ text: `buffer: ${items.join(', ') || 'empty'}`, tone: 'reply' as const }]),
        ...counts.flatMap((changes) =>
          kept(now, changes, 1).map(({ name }) => {
            const values = kept(now, changes, 3).map(({ after }) => after)
            return `${name}: ${values.join(' → ')}`
          }),
        ),
      ],
    }
  }
  lesson.figure('code', codeAt)
  lesson.figure('listing', (now) => withTokens(codeAt(now)))
  const threadsAt = threadsOf(lesson, spans)
  const values = groupBy(lesson.records('change:value'), ({ name }) => name)
  lesson.figure('places', (now) =>
    placesFigure({
      notation: String(notation),
      capacity: Number(capacity),
      threads: threadsAt(now),
      items: bufferAt(now).items,
      countOf: (name) => String(kept(now, values.get(name) ?? [], 1)[0]?.after ?? '–'),
    }),
  )
}
