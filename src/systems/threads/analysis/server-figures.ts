/** The threaded server's critical section as code, and its use of the processor. */
import type { Chip, Code, GanttBar, Lesson, Tone } from '../../../analysis/api.ts'
import { hostName } from '../../../analysis/api.ts'
import { type ActivitySpan, threadName } from './activities.ts'

const UPDATE = ['  slot = next', '  cache[slot] = block', '  next = slot + 1']
const SLOTS_SHOWN = 2
/** Shorter gaps are context switches and message handling. */
const SHORT_NS = 1e6

function serverOf(lesson: Lesson): string | undefined {
  const [server] = lesson.processes('threaded-server')
  return server === undefined ? undefined : hostName(lesson.trace, server)
}

export function describeSection(lesson: Lesson, spans: readonly ActivitySpan[]): void {
  const mutex = lesson.records('change:value').filter(({ name }) => name === 'mutex')
  const isGuarded = mutex.length > 0
  const lines = isGuarded ? ['P(mutex)', ...UPDATE, 'V(mutex)'] : ['', ...UPDATE, '']
  const [chosen, filled] = [lesson.records('slotChosen'), lesson.records('slotFilled')]
  const crashes = lesson.records('crash').filter(({ host }) => host === chosen[0]?.host)
  const omissions = lesson.records('releaseOmitted')
  const inside = serverOf(lesson)
  lesson.figure('code', (now) => {
    const since = now.past(crashes, 1)[0]?.index ?? 0
    const writes = now.past(filled, 32).filter(({ index }) => index > since)
    const next = (writes.at(-1)?.slot ?? -1) + 1
    const markers = now
      .past(spans, 200)
      .filter(({ index, endIndex }) => index > since && endIndex >= now.prefix)
      .sort((a, b) => a.thread - b.thread)
      .flatMap(({ name, label }): NonNullable<Code['markers']> => {
        if (label === 'P(mutex)') return [{ id: name, line: 0, label: name, tone: 'pending' }]
        if (label !== 'update' && label !== 'preempted') return []
        const tone = label === 'update' ? 'request' : 'pending'
        return [{ id: name, line: 2, label: name, tone }]
      })
    const slots = Array.from({ length: SLOTS_SHOWN }, (_, i): Chip => {
      const slot = Math.max(0, next - SLOTS_SHOWN) + i
      const own = writes.filter((each) => each.slot === slot).map(({ block }) => `b${block}`)
      if (own.length > 1)
        return { text: `slot ${slot}: ${own.at(-1)} (${own.at(-2)} is lost)`, tone: 'loss' }
      return { text: `slot ${slot}: ${own[0] ?? 'empty'}`, tone: own[0] ? 'reply' : 'muted' }
    })
    const omission = now.past(omissions, 1).filter(({ index }) => index > since)
    const skipped = omission.map(() => ({
      line: 4,
      label: 'omitted',
      tone: 'loss' as const,
    }))
    const count = isGuarded
      ? [`mutex = ${Math.max(0, Number(now.past(mutex, 1)[0]?.after ?? 1))}`]
      : []
    return {
      type: 'code',
      title: 'Putting a block in the cache',
      inside,
      lines,
      markers: [...markers, ...skipped],
      longestMarker: 'thread 1',
      variables: [...slots, `next = ${next}`, ...count],
    }
  })
}

/** Empty rows fill the table up to this length, so that it keeps its size. */
const STEPS_SHOWN = 10

/** The interleaving, as textbooks print it: a column for each thread and a row for each action. */
export function describeInterleaving(lesson: Lesson, spans: readonly ActivitySpan[]): void {
  const isGuarded = lesson.records('change:value').some(({ name }) => name === 'mutex')
  const actions: { index: number; name: string; chip: Chip }[] = []
  for (const { index, name, label } of spans) {
    if (label === 'preempted') actions.push({ index, name, chip: { text: label, tone: 'muted' } })
    if (label === 'P(mutex)')
      actions.push({ index, name, chip: { text: 'P blocks', tone: 'timer' } })
  }
  const used = new Set<number>()
  for (const record of lesson.records(
    'sectionEntered',
    'slotChosen',
    'slotFilled',
    'mutexReleased',
    'releaseOmitted',
    'crash',
  )) {
    const add = (text: string, tone: Tone): number =>
      actions.push({ index: record.index, name: threadName(record.name), chip: { text, tone } })
    if (record.type === 'sectionEntered' && isGuarded) add('P passes', 'strong')
    else if (record.type === 'slotChosen') add(`picks slot ${record.slot}`, 'request')
    else if (record.type === 'mutexReleased') add('V', 'strong')
    else if (record.type === 'releaseOmitted') add('omits V', 'loss')
    else if (record.type === 'crash' && record.host === lesson.records('slotChosen')[0]?.host)
      used.clear()
    else if (record.type === 'slotFilled') {
      if (used.has(record.slot)) add('overwrites it', 'loss')
      else add(`fills slot ${record.slot}`, 'reply')
      used.add(record.slot)
    }
  }
  actions.sort((a, b) => a.index - b.index)
  const columns = [...new Set(spans.map(({ name }) => name))]
  const inside = serverOf(lesson)
  lesson.figure('interleaving', (now) => {
    const past = now.past(actions)
    const first = Math.max(0, past.length - STEPS_SHOWN)
    return {
      type: 'table',
      title: 'What the threads do, in order',
      inside,
      columns,
      rows: Array.from({ length: STEPS_SHOWN }, (_, i) => {
        const action = past[first + i]
        return {
          label: String(first + i + 1),
          cells: columns.map((column) => (column === action?.name ? action.chip : '')),
        }
      }),
    }
  })
}

/** How many requests wait for a thread. */
function queueBars(lesson: Lesson): GanttBar[] {
  const waiting = new Set<number>()
  const changes = lesson.records('queued', 'received', 'crash').map(({ type, entity, time }) => {
    if (type === 'queued') waiting.add(entity)
    else if (type === 'received') waiting.delete(entity)
    else waiting.clear()
    return { from: time, count: waiting.size }
  })
  return changes
    .map(({ from, count }, i) => ({ from, count, to: changes[i + 1]?.from ?? Infinity }))
    .filter(({ from, to, count }) => count > 0 && to - from > SHORT_NS)
    .map(({ from, to, count }) => ({ from, to, label: `${count} queued`, tone: 'timer' }))
}

export function describeProcessor(lesson: Lesson, spans: readonly ActivitySpan[]): void {
  const names = [...new Set(spans.map(({ name }) => name))]
  const queue = queueBars(lesson)
  const wakeUps = lesson.records('change:state').filter(({ after }) => after === 'ready')
  const threadBars = (span: ActivitySpan): GanttBar[] => {
    if (span.tone === 'strong') return [{ ...span, label: '' }]
    const label = span.label.replace('disk', 'waits for disk')
    const woken =
      wakeUps.find(({ entity, index }) => entity === span.thread && index > span.index)?.time ??
      Infinity
    if (!(span.to - woken > SHORT_NS)) return [{ ...span, label }]
    return [
      { ...span, label, to: woken },
      { from: woken, to: span.to, label: 'ready', tone: 'plain' },
    ]
  }
  const inside = serverOf(lesson)
  lesson.figure('threads', (now) => {
    const recent = now.past(spans, 40)
    const from = recent[0] === spans[0] ? 0 : (recent[0]?.from ?? 0)
    const processor: GanttBar[] = []
    let busyUntil = recent[0]?.from ?? 0
    for (const { from: start, to } of recent.filter(({ tone }) => tone === 'strong')) {
      if (start - busyUntil > SHORT_NS)
        processor.push({ from: busyUntil, to: start, label: 'idle', tone: 'muted' })
      processor.push({ from: start, to, label: '', tone: 'strong' })
      busyUntil = Math.max(busyUntil, to)
    }
    if (now.time - busyUntil > SHORT_NS)
      processor.push({ from: busyUntil, to: now.time, label: 'idle', tone: 'muted' })
    const barsOf = (name: string): GanttBar[] =>
      recent.filter((span) => span.name === name).flatMap(threadBars)
    return {
      type: 'gantt',
      rowHeight: 26,
      title: 'The server over time (solid: running)',
      inside,
      from,
      to: Math.max(now.until, now.time),
      rows: [
        { label: 'requests', bars: queue },
        { label: 'processor', bars: processor },
        ...names.map((label) => ({ label, bars: barsOf(label) })),
      ],
    }
  })
}
