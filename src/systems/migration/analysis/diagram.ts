/** Migration in the Lesson view: where the program runs, and what is left to copy. */

import type {
  ByCode,
  Chip,
  FigureSource,
  GanttBar,
  Lesson,
  LessonRecord,
  Now,
  Tone,
} from '../../../analysis/api.ts'
import { EntityType, hostName, Schedule, servesCalls } from '../../../analysis/api.ts'
import { hostsOf } from '../../execution/analysis/load-table.ts'
import { describeWork } from './migration-work.ts'
import { describeMemories, offerMigration, showTeam } from './stage-state.ts'
import { describeTeam } from './team-figure.ts'

const roundName = ({ round }: LessonRecord<'roundBegun'>): string =>
  round === 0 ? 'final copy' : `round ${round}`
const HANDOVER_REPLIES: ByCode<string> = { ok: 'RUNNING', refused: 'NOT TAKEN' }

function describeProgram(lesson: Lesson): void {
  const hosts = hostsOf(lesson, 'mover', 'taker')
  const schedule = new Schedule([...hosts, 'Copying'])
  const frozen = new Set<string>()
  let source: string | undefined
  const set = (record: LessonRecord, text: string, tone: Tone): void => {
    lesson.status(record, record.host, text, tone)
    showTeam(lesson, record.index, record.host, tone)
    if (tone === 'muted') schedule.end(record, record.host)
    else schedule.begin(record, record.host, text, tone)
    if (tone === 'muted' && frozen.has(record.host)) lesson.row(record, record.host, 'Count', [])
    frozen[tone === 'timer' ? 'add' : 'delete'](record.host)
  }
  for (const record of lesson.records(
    'environmentMade',
    'guestFrozen',
    'guestThawed',
    'moveInDoubt',
    'migrationEnded',
    'roundBegun',
    'roundEnded',
    'crash',
    'reboot',
    'processDestroyed',
  )) {
    const { type, host } = record
    if (!hosts.includes(host)) continue
    // An aborted migration thaws the program even if it was never frozen.
    if (type === 'guestThawed' && !record.hasMoved && !frozen.has(host)) continue
    if (type === 'processDestroyed') {
      if (
        record.reason === 'destroyed' &&
        !frozen.has(host) &&
        lesson.processes('counting').includes(record.entity)
      )
        set(record, 'terminated', 'muted')
    } else if (type === 'environmentMade' || type === 'guestThawed')
      set(record, 'running', 'strong')
    else if (type === 'guestFrozen') set(record, 'frozen', 'timer')
    else if (type === 'moveInDoubt' && record.attempts === 0) set(record, 'in doubt', 'timer')
    else if (type === 'reboot') set(record, 'no program', 'muted')
    else if (type === 'roundBegun') {
      source = host
      schedule.begin(record, 'Copying', roundName(record), 'request')
      // If the destination crashes, the source goes on trying until its transfer times out.
    } else if (host === source) schedule.end(record, 'Copying')
    if (type === 'migrationEnded' && frozen.has(host)) {
      set(record, record.outcome === 'moved' ? 'copy deleted' : 'copy discarded', 'muted')
      lesson.mark(record, host, 'delete copy')
    }
    if (type === 'moveInDoubt' && record.attempts === 0)
      lesson.mark(record, host, 'in doubt', 'timer')
    if (type === 'guestFrozen' || type === 'guestThawed')
      lesson.mark(record, host, type === 'guestFrozen' ? 'freeze' : 'resume', 'strong')
  }
  describeTimeline(lesson, schedule)
}

/** A request that takes longer than this is drawn as a wait. */
const WAIT_NS = 25e6

/** What a client notices of the migration. */
function serviceOf(lesson: Lesson, host: string): FigureSource {
  const schedule = new Schedule([host])
  let sent: LessonRecord | undefined
  let isServed = false
  // The lesson's client calls steadily, so one bar joins its calls. A user's call has a bar of its own.
  let isSteady = false
  for (const record of lesson.records('sendOpen', 'countHeard', 'reboot')) {
    if (record.host !== host) continue
    if (record.type === 'sendOpen') sent = record
    else if (record.type === 'reboot') {
      schedule.end(record, host)
      isServed = isSteady = false
    } else if (sent) {
      isSteady ||= !servesCalls(lesson.trace.nameOf(record.entity))
      if (record.count < 0) schedule.begin(sent, host, 'no reply', 'loss')
      else if (record.time - sent.time > WAIT_NS) {
        schedule.begin(sent, host, 'waits', 'pending')
        if (isSteady) schedule.begin(record, host, 'served', 'reply')
      } else if (!isServed) schedule.begin(sent, host, 'served', 'reply')
      isServed = isSteady && record.count >= 0
      if (!isSteady) schedule.end(record, host)
    }
  }
  return schedule.figure('', 60)
}

/** The chart spans at least this, so that its scale stays the same while a small program migrates. */
const LEAST_SPAN_NS = 2.3e9

/** A freeze is labelled with its length once the program has resumed. */
function describeTimeline(lesson: Lesson, schedule: Schedule): void {
  const source = schedule.figure('Where the program runs, to scale', 60)
  const thaws = lesson.records('guestThawed')
  const clients = hostsOf(lesson, 'steady-client').map((host) => serviceOf(lesson, host))
  const partitions = lesson.records('isolated', 'cableCut')
  lesson.figure('timeline', (now) => {
    const chart = source(now)
    if (chart.type !== 'gantt') return chart
    const timed = (bar: GanttBar): GanttBar => {
      const thaw = now.past(thaws).find(({ time }) => time > bar.from && time <= bar.to)
      if (bar.label !== 'frozen' || !thaw) return bar
      return { ...bar, label: `frozen ${Number(((thaw.time - bar.from) / 1e6).toPrecision(3))} ms` }
    }
    const served = clients
      .map((client) => client(now))
      .flatMap((each) => (each.type === 'gantt' ? each.rows : []))
    return {
      ...chart,
      to: Math.max(chart.to, LEAST_SPAN_NS),
      rows: [...served, ...chart.rows.map((row) => ({ ...row, bars: row.bars.map(timed) }))],
      markers: now
        .past(partitions, 1)
        .map(({ time }) => ({ at: time, label: 'partition', tone: 'loss' })),
    }
  })
}

/** A failed transfer ends at the fault that broke it, long before its receiver gives up. */
function breakOf(
  lesson: Lesson,
  { span, index }: LessonRecord<'moveClose'>,
  hosts: readonly string[],
): number {
  const fault = lesson
    .records('crash', 'isolated', 'cableCut')
    .find((each) => each.index > span && (each.type !== 'crash' || hosts.includes(each.host)))
  return Math.min(index, (fault?.index ?? index) + 1)
}

function describeCopying(lesson: Lesson): void {
  const sources = new Map<string, string>()
  const allocators = lesson.processes('room')
  const inRound = new Set<string>()
  for (const record of lesson.records('migrationBegun', 'roundBegun', 'roundEnded', 'moveClose')) {
    const { type, host, index } = record
    const source = sources.get(host)
    if (type === 'migrationBegun') {
      sources.set(hostName(lesson.trace, record.destination), host)
      lesson.status(record, record.destination, 'memory reserved', 'pending')
    } else if (type !== 'moveClose') inRound[type === 'roundBegun' ? 'add' : 'delete'](host)
    else if (source && allocators.includes(lesson.trace.within(record.entity, EntityType.process)))
      lesson.message(
        record.span,
        source,
        [
          record.result === 'done'
            ? { to: host, at: index }
            : { to: host, at: breakOf(lesson, record, [source, host]), lost: 'lost' },
        ],
        { name: inRound.has(source) ? 'PAGES' : 'KERNEL STATE', tone: 'group' },
      )
  }
  const [first] = lesson.records('migrationBegun')
  if (first) lesson.row(0, first.host, 'To copy', [`${first.pages} KB`])
  for (const record of pagesLeft(lesson))
    lesson.row(record, record.host, 'To copy', [`${record.after} KB`])
  for (const record of lesson.records('migrationEnded'))
    if (record.outcome !== 'moved') lesson.row(record, record.host, 'To copy', ['abandoned'])
  // The source goes on copying, or keeps the program frozen, until it notices that the destination has crashed.
  let source: string | undefined
  for (const record of lesson.records(
    'roundBegun',
    'guestFrozen',
    'guestThawed',
    'migrationEnded',
    'crash',
  )) {
    if (record.type === 'guestFrozen' || record.type === 'roundBegun') source = record.host
    if (record.type === 'guestFrozen') lesson.phase(record, 'Frozen')
    else if (record.type === 'roundBegun') {
      if (record.round > 0) lesson.phase(record, `Pre-copy round ${record.round}`)
    } else if (record.type === 'guestThawed' || record.host === source) lesson.phase(record, '')
  }
  for (const record of lesson.records('change:pagesWritten'))
    lesson.row(record, record.host, 'Dirty', [`${record.after} KB`])
}

const CELLS_MAX = 256
const DIRTY = { text: '×', tone: 'timer' } as const
const COPIED = { text: '✓', tone: 'request' } as const
const UNSENT = { text: '', tone: 'muted' } as const

/** The pages left in each round. The count is also set to 0 when a copy is abandoned, which is not progress. */
function pagesLeft(lesson: Lesson): LessonRecord<'change:value'>[] {
  const copies = lesson.records('moveClose', 'roundEnded')
  return lesson.records('change:value').filter(({ name, index, after }) => {
    if (name !== 'KB to copy') return false
    const last = after === 0 ? copies.findLast((each) => each.index < index) : undefined
    return !(last?.type === 'moveClose' && last.result !== 'done')
  })
}

/** What has ended the latest migration early, if anything has: a crash of the destination, or a failure. */
function setbackOf(lesson: Lesson): (now: Now) => string | undefined {
  const records = lesson.records('migrationBegun', 'crash', 'migrationEnded')
  return (now) => {
    let destination: string | undefined
    let setback: string | undefined
    for (const each of now.past(records))
      if (each.type === 'migrationBegun') {
        destination = hostName(lesson.trace, each.destination)
        setback = undefined
      } else if (each.type === 'crash' && each.host === destination)
        setback ??= `${destination} has lost its copy`
      else if (each.type === 'migrationEnded' && each.outcome !== 'moved')
        setback ??= 'The copy is abandoned'
    return setback
  }
}

function describeRounds(lesson: Lesson): void {
  const [rounds, crashes] = [lesson.records('roundBegun'), lesson.records('crash')]
  const [left, setbackAt] = [pagesLeft(lesson), setbackOf(lesson)]
  const ends = lesson.records('roundEnded')
  lesson.figure('rounds', (now) => ({
    type: 'bars',
    title: 'Memory copied in each round',
    unit: 'KB',
    rows: now.past(rounds).map((round) => {
      const isStopped = setbackAt(now) || now.past(crashes).some(({ host }) => host === round.host)
      const hasEnded = now.past(ends).some(({ index }) => index > round.index)
      const missing = isStopped && !hasEnded ? (now.past(left, 1)[0]?.after ?? 0) : 0
      return {
        label: missing > 0 ? `${roundName(round)}, unfinished` : roundName(round),
        parts: [
          {
            value: Math.max(0, round.pages - missing),
            tone: round.round === 0 ? 'timer' : 'request',
          },
        ],
      }
    }),
  }))
}

function describeProgress(lesson: Lesson): void {
  const histories = {
    'to copy in this round': pagesLeft(lesson),
    dirty: lesson.records('change:pagesWritten'),
  }
  lesson.figure('memory-left', (now) => ({
    type: 'plot',
    title: 'Memory that is left to copy',
    x: { label: 'time (s)' },
    y: { label: 'KB' },
    series: Object.entries(histories).map(([label, history]) => ({
      label,
      stepped: true,
      points: now
        .past<(typeof history)[number]>(history)
        .map(({ time, after }) => [time / 1e9, after]),
    })),
  }))
}

/** The trace counts pages but does not name them, so the cells are sorted by state. */
function describeMemory(lesson: Lesson): void {
  const migrations = lesson.records('migrationBegun')
  const rounds = lesson.records('roundBegun')
  const left = pagesLeft(lesson)
  const setbackAt = setbackOf(lesson)
  const dirty = lesson.records('change:pagesWritten')
  lesson.figure('memory', (now) => {
    const [migration] = now.past(migrations, 1)
    const total = migration?.pages ?? migrations[0]?.pages ?? 0
    const setback = setbackAt(now)
    const unit = Math.max(1, Math.ceil(total / CELLS_MAX))
    const [round] = now.past(rounds, 1)
    const [progress] = now.past(left, 1)
    const toCopy = round && progress && progress.index > round.index ? progress.after : round?.pages
    const length = Math.ceil(total / unit)
    const sent = setback ? 0 : length - Math.ceil((toCopy ?? total) / unit)
    const dirtied = Math.ceil((now.past(dirty, 1)[0]?.after ?? 0) / unit)
    return {
      type: 'grid',
      title: `${setback ?? 'The program’s memory, sorted by state'} (${unit} KB per cell)`,
      columns: 32,
      cells: Array.from({ length }, (_, i) => (i >= sent ? UNSENT : i < dirtied ? DIRTY : COPIED)),
      legend: [
        { ...DIRTY, text: '× dirty' },
        { ...COPIED, text: '✓ copied' },
        { ...UNSENT, text: 'still to copy' },
      ],
    }
  })
}

/** A count that has gone back is drawn with the one before it. */
const replyChip = ({ before, after }: LessonRecord<'change:value' | 'change:text'>): Chip =>
  Number(after) < Number(before) ? { text: `${before} → ${after}`, tone: 'loss' } : String(after)

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables', 'timeouts', 'duplicates')
  for (const [program, role] of Object.entries({
    'steady-client': 'client',
    mover: 'source',
    taker: 'destination',
    forwarder: 'workstation',
  }))
    for (const host of hostsOf(lesson, program)) lesson.role(host, role)
  for (const host of hostsOf(lesson, 'taker')) lesson.status(0, host, 'no program', 'muted')
  for (const host of hostsOf(lesson, 'mover')) lesson.status(0, host, 'running', 'strong')
  for (const record of lesson.records('change:value', 'change:text')) {
    const { name, host } = record
    const text = String(record.after)
    if (name === 'count') lesson.row(record, host, 'Count', [text])
    else if (name === 'heard' && record.type === 'change:text')
      lesson.mark(record, host, 'gives up', 'loss')
    else if (name === 'heard') lesson.row(record, host, 'Last reply', [replyChip(record)])
    else if (name === 'worker') lesson.status(record, host, 'I/O error', 'loss')
  }
  lesson.nameMessages(({ program, request, type, code, value }) => {
    if (program === 'room' || request === 'look up guest' || request === 'request ticket')
      return null
    if (type === 'HERE') return 'NEW LOCATION'
    if (type !== 'SEND' && type !== 'REPLY') return program === 'working' ? null : undefined
    if (program === 'steady-client')
      return type === 'SEND' ? 'ADD' : { name: 'COUNT', value: `${value}`, train: 'COUNT' }
    if (request === 'handover status' && type === 'SEND') return 'STATUS?'
    if (type === 'REPLY' && (request === 'take over' || request === 'handover status'))
      return HANDOVER_REPLIES[code] ?? 'UNKNOWN'
    return undefined
  })
  describeProgram(lesson)
  offerMigration(lesson)
  describeCopying(lesson)
  describeRounds(lesson)
  describeMemory(lesson)
  describeProgress(lesson)
  describeTeam(lesson)
  describeMemories(lesson, pagesLeft(lesson))
  for (const host of hostsOf(lesson, 'mover'))
    lesson.work((work) => describeWork(lesson, work, host))
}
