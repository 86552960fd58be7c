/** The Gantt chart of the whole system: programs, open transactions, writes to the replicas, and faults. */

import type {
  EntityId,
  FigureSource,
  GanttBar,
  Lesson,
  LessonRecord,
  RecordIndex,
  Tone,
} from '../../../analysis/api.ts'
import { NONE } from '../../../analysis/api.ts'
import { overWholeBar } from '../../../analysis/lesson/whole-bar.ts'
import { whileServing } from './replica-chips.ts'
import { transactionsOf } from './transactions.ts'

export interface Activity {
  readonly host: string
  readonly label: string
  readonly from: RecordIndex
  to: RecordIndex
  readonly tone: Tone
  readonly process?: EntityId
  /** The same program before it was frozen for a migration. */
  readonly continues?: Activity
  /** How it is drawn once it has ended. A bar that is too narrow for the label has `word`, or else the label's last. */
  ending?: { readonly label: string; readonly word?: string; readonly tone: Tone }
}

interface Write {
  readonly index: RecordIndex
  readonly time: number
  readonly host: string
  readonly names: string[]
}

const NETWORK = 'Network'
const MARGIN_NS = 1e8
/** Every commit has a shorter wait, which is not drawn. */
const LONG_WAIT_NS = 3e8
const WRITES_SHOWN = 300
/** About how many characters fit across the chart. */
const CHART_CHARACTERS = 90

function workspacesOf(lesson: Lesson): Activity[] {
  const all: Activity[] = []
  const stacks = new Map<EntityId, Activity[]>()
  for (const record of lesson.records('workspaceOpened', 'workspaceClosed', 'processDestroyed')) {
    const { type, entity, host, index } = record
    const open = stacks.get(entity) ?? []
    if (type === 'workspaceOpened') {
      const name = transactionsOf(lesson.trace).find(({ from }) => from === index)?.name
      const label = name ? `transaction ${name}` : 'nested transaction'
      const activity: Activity = { host, label, from: index, to: NONE, tone: 'pending' }
      stacks.set(entity, [...open, activity])
      all.push(activity)
      continue
    }
    const isCommitted = type === 'workspaceClosed' && record.wasCommitted
    for (const activity of open.splice(type === 'workspaceClosed' ? -1 : 0)) {
      activity.to = index
      activity.ending = isCommitted
        ? { label: `${activity.label} ${overWholeBar('committed')}`, word: '✓', tone: 'reply' }
        : { label: `${activity.label} ${overWholeBar('aborted')}`, word: '✗', tone: 'loss' }
    }
  }
  return all
}

function outagesOf(lesson: Lesson): Activity[] {
  const repairs = lesson.records('reboot', 'cableHealed', 'isolationEnded')
  return lesson.records('crash', 'cableCut', 'isolated').map((fault) => {
    const { entity, host, index } = fault
    const isCrash = fault.type === 'crash'
    const repair = repairs.find(
      (each) =>
        each.index > index &&
        (isCrash
          ? each.host === host
          : fault.type === 'isolated'
            ? each.type === 'isolationEnded'
            : each.entity === entity && each.type === 'cableHealed' && each.metre === fault.metre),
    )
    return {
      host: isCrash ? host : NETWORK,
      label: isCrash ? 'crashed' : 'partitioned',
      from: index,
      to: repair?.index ?? NONE,
      tone: 'loss',
    }
  })
}

/** When a file server waits for a decision, or catches up after finding its log damaged. */
function waitsOf(lesson: Lesson): Activity[] {
  const all: Activity[] = []
  const open = new Map<string, Activity>()
  for (const record of lesson.records('voted', 'decided', 'replicaDamaged', 'replicaRejoined')) {
    const { type, host, name, index } = record
    const isBranch = type === 'voted' || type === 'decided'
    const key = isBranch ? `${host} ${name}` : host
    const waiting = open.get(key)
    if (type === 'decided' || type === 'replicaRejoined') {
      if (waiting) waiting.to = index
      open.delete(key)
    } else if (!waiting && (type === 'replicaDamaged' || record.vote === 'yes')) {
      const label = isBranch ? 'in doubt' : 'catching up'
      const activity: Activity = { host, label, from: index, to: NONE, tone: 'pending' }
      open.set(key, activity)
      all.push(activity)
    }
  }
  return all
}

/** The files of one commit reach a server's disk together, and share a mark. */
function writesOf(stored: readonly LessonRecord<'replicaStored'>[]): Write[] {
  const writes: Write[] = []
  for (const { index, time, host, path, version } of stored) {
    const name = `${/[^/]+\/?$/.exec(path)?.[0] ?? path}${version < 0 ? ' deleted' : ''}`
    const last = writes.at(-1)
    if (last?.host === host && last.time === time) last.names.push(name)
    else writes.push({ index, time, host, names: [name] })
  }
  return writes
}

type Fits = (label: string, ns: number) => boolean

/** A label that covered the next mark would seem to name it. */
function marksOf(writes: readonly Write[], fits: Fits): GanttBar[] {
  return writes.map(({ time, names }, i) => {
    const label = names.length > 1 ? `${names.length} files` : (names[0] ?? '')
    const room = (writes[i + 1]?.time ?? Number.POSITIVE_INFINITY) - time
    return { from: time, to: time, label: fits(label, room) ? label : '', tone: 'reply' }
  })
}

/** Overlapping bars go on separate tracks. */
function tracksOf(bars: readonly GanttBar[]): GanttBar[][] {
  const tracks: GanttBar[][] = []
  for (const bar of bars.toSorted((a, b) => a.from - b.from)) {
    const free = tracks.find((track) => (track.at(-1)?.to ?? 0) <= bar.from)
    if (free) free.push(bar)
    else tracks.push([bar])
  }
  return tracks
}

/** The chart starts with the latest command that began outside a transaction, while nothing else was running. */
export function activityFigure(
  lesson: Lesson,
  programs: readonly Activity[],
  servers: readonly string[],
): FigureSource {
  const { trace, setup } = lesson
  const timeOf = (index: RecordIndex): number =>
    index === NONE ? Number.POSITIVE_INFINITY : trace.time(index)
  const transactions = workspacesOf(lesson)
  const work = [...programs, ...transactions]
  const starts = lesson
    .records('commandBegun')
    .filter(({ index }) => !work.some(({ from, to }) => from < index && index < to))
  const waits = waitsOf(lesson).filter(({ from, to }) => timeOf(to) - timeOf(from) > LONG_WAIT_NS)
  const layers = [transactions, [...programs, ...outagesOf(lesson)]]
  const writes = writesOf(lesson.records('replicaStored').filter(whileServing(lesson)))
  return (now) => {
    const from = now.past(starts, 1)[0]?.time ?? 0
    const isVisible = (each: Activity): boolean => each.from < now.prefix && timeOf(each.to) > from
    const visible = [
      // On a server's one row, a crash must cover a wait.
      waits.filter((each) => timeOf(each.from) + LONG_WAIT_NS < now.time),
      ...layers,
    ].map((layer) => layer.filter(isVisible))
    const recent = now.past(writes, WRITES_SHOWN).filter(({ time }) => time >= from)
    const next = starts[now.past(starts).length]?.index ?? NONE
    // The axis has room for the whole command from its start, so that it keeps its scale.
    const lastEnd = Math.max(
      from,
      writes.findLast(({ index }) => index < next)?.time ?? 0,
      ...work.filter((each) => each.from < next).map(({ to }) => timeOf(to)),
    )
    const to = Math.min(lastEnd, timeOf(trace.length - 1)) + MARGIN_NS
    const fits: Fits = ({ length }, ns) => length + 2 <= (CHART_CHARACTERS * ns) / (to - from)
    const barOf = (activity: Activity): GanttBar => {
      const span = { from: timeOf(activity.from), to: timeOf(activity.to) }
      if (activity.to >= now.prefix) return { ...span, label: activity.label, tone: activity.tone }
      const { label, tone } = activity.ending ?? activity
      // Of a narrow bar, the outcome or else the command's name.
      const word = activity.ending?.word ?? label.split(' ').at(activity.ending ? -1 : 0) ?? ''
      return { ...span, label: fits(label, span.to - span.from) ? label : word, tone }
    }
    const rows = [...setup.hosts.map(({ name }) => name), NETWORK].flatMap((name) => {
      const isHere = ({ host }: Activity | Write): boolean => host === name
      const tracks = visible.flatMap((layer) => tracksOf(layer.filter(isHere).map(barOf)))
      // A machine that this command will use has its row from the start, so that rows stay in place.
      const isUsed = programs.some(
        (each) => isHere(each) && each.from >= now.prefix && each.from < next,
      )
      return servers.includes(name)
        ? [{ label: name, bars: [...tracks.flat(), ...marksOf(recent.filter(isHere), fits)] }]
        : (isUsed && tracks.length === 0 ? [[]] : tracks).map((bars) => ({ label: name, bars }))
    })
    return { type: 'gantt', title: 'Where programs run and files are written', from, to, rows }
  }
}
