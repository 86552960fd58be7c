/** Stable storage in the Lesson view: each disk has a row with its copy and a lane with its accesses. */

import type {
  Chip,
  EntityId,
  Lesson,
  LessonRecord,
  RecordIndex,
  Tone,
} from '../../../analysis/api.ts'
import { countWhile, crashAfter, isRunByHand, NONE } from '../../../analysis/api.ts'
import { DiskHistory } from './disk-history.ts'
import { describeDiskStage } from './disk-stage.ts'
import { describeSandboxWork } from './sandbox-work.ts'
import { describeStableWork, GARBAGE } from './stable-work.ts'

const REPAIRS: Readonly<Record<string, string>> = {
  firstToSecond: 'copy 1 → 2',
  secondToFirst: 'copy 2 → 1',
  bothBad: 'no good copy',
}

export interface BlockChange {
  readonly record: LessonRecord<'change:blockState' | 'change:blockContent'>
  /** A block’s initial contents date from the start of the run. */
  readonly since: RecordIndex
  readonly label: string
  readonly text: string
  readonly isGood: boolean
}

/** What each named block holds, after every change. */
export function blockChanges(lesson: Lesson): BlockChange[] {
  const labels = new Map(lesson.records('blockNamed').map(({ entity, label }) => [entity, label]))
  const words = new Map(
    lesson.records('contentNamed').map(({ entity, hash, label }) => [`${entity} ${hash}`, label]),
  )
  const firstAccess = lesson.records('diskOpen')[0]?.index ?? 0
  const states = new Map<EntityId, string>()
  const contents = new Map<EntityId, string>()
  const failed = new Set<EntityId>()
  const records = lesson.records(
    'change:blockState',
    'change:blockContent',
    'diskLost',
    'diskReplaced',
  )
  return records.flatMap((record) => {
    const { entity, type } = record
    if (type === 'diskLost' || type === 'diskReplaced') {
      failed[type === 'diskLost' ? 'add' : 'delete'](entity)
      return []
    }
    if (type === 'change:blockState')
      states.set(entity, failed.has(lesson.trace.parentOf(entity)) ? 'lost' : record.after)
    else contents.set(entity, words.get(`${entity} ${record.after}`) ?? GARBAGE)
    const state = states.get(entity) ?? 'good'
    const isGood = state === 'good'
    return {
      record,
      since: record.index < firstAccess ? 0 : record.index,
      label: labels.get(entity) ?? '',
      isGood,
      text: isGood ? (contents.get(entity) ?? '') : state,
    }
  })
}

const FAULTS: Readonly<Record<string, string>> = {
  blockDecayed: 'decay',
  diskLost: 'disk failure',
  diskReplaced: 'new disk',
}
const READ = 'StableGet'

const hasChecksums = ({ setup }: Lesson): boolean => setup.parameters?.checksums !== 'off'

/** The first server's copies. */
function describeHistory(lesson: Lesson, lanes: ReadonlyMap<EntityId, string>): void {
  const { trace } = lesson
  const host = trace.parentOf([...lanes.keys()][0] ?? NONE)
  const disks = new Map([...lanes].filter(([disk]) => trace.parentOf(disk) === host))
  const history = new DiskHistory()
  let verb = 'write'
  for (const record of lesson.records(
    'stablePutOpen',
    'cleanupOpen',
    'diskOpen',
    'crash',
    'blockDecayed',
    'diskLost',
    'diskReplaced',
  )) {
    const { type, entity, index } = record
    const [fault, disk] = [FAULTS[type], disks.get(entity)]
    if (record.host !== trace.nameOf(host)) continue
    if (fault) history.addRow(index, fault)
    else if (type === 'crash') history.addCrash(index)
    else if (type !== 'diskOpen') verb = type === 'cleanupOpen' ? 'repair' : 'write'
    else if (record.access === 'write')
      history.addRow(index, `${verb} ${disk?.toLowerCase()}`, trace.closeOf(index), disk)
  }
  const copies: { index: RecordIndex; disk: string; chip: Chip }[] = []
  const readable = new Map<string, string | undefined>()
  for (const { record, since, text, isGood } of blockChanges(lesson)) {
    const disk = disks.get(trace.parentOf(record.entity))
    if (!disk) continue
    const damaged = hasChecksums(lesson) || text === 'lost' ? undefined : GARBAGE
    readable.set(disk, isGood ? text : damaged)
    const lost: Chip = { text: 'nothing', tone: 'loss' }
    const chip: Chip = isGood ? text : { text, tone: 'loss' }
    copies.push({ index: since || -1, disk, chip })
    history.set(since, disk, chip)
    history.set(since, READ, [...readable.values()].find(Boolean) ?? lost)
  }
  lesson.figure('copies', ({ past }) => ({
    type: 'slots',
    title: 'The two copies now',
    rows: [...disks.values()].map((label) => ({
      label,
      cells: [past(copies).findLast(({ disk }) => disk === label)?.chip ?? ''],
    })),
  }))
  const columns = [...disks.values(), READ]
  lesson.figure('history', history.figure('The copies, and what a read would return', columns))
  const update = lesson.records('stablePutOpen')[1]
  const value = lesson.records('contentNamed').find(({ hash }) => hash === update?.digest)?.label
  const title = value ? `The copies while S stores ${value}` : 'The copies'
  lesson.figure('update', history.figure(title, columns, update?.index))
}

/** A crash before the head reaches the block leaves the copy as it was. */
function markIfUnwritten(lesson: Lesson, write: LessonRecord, lane: string): void {
  const { trace } = lesson
  const close = trace.closeOf(write.index)
  const crash = lesson
    .records('crash')
    .find(({ host, index }) => host === write.host && index > write.index)
  if (!crash || close === NONE || close < crash.index) return
  // A tear is recorded after the end of its write, at the same instant.
  const isChanged = lesson
    .records('change:blockState', 'change:blockContent')
    .some(
      ({ entity, index, time }) =>
        trace.parentOf(entity) === write.entity && index > write.index && time <= crash.time,
    )
  if (!isChanged) lesson.mark(close, lane, 'not written', 'loss')
}

/** The instant at which the head reaches the block of an access, if it does. */
function transferOf(lesson: Lesson, open: LessonRecord): LessonRecord | undefined {
  const states = lesson.records('change:diskState')
  const first = countWhile(states, ({ index }) => index < open.index)
  const end = countWhile(states, ({ index }) => index < lesson.trace.closeOf(open.index))
  return states
    .slice(first, end)
    .find(({ entity, after }) => entity === open.entity && after === 'transferring')
}

interface Access {
  readonly lane: string
  readonly open: LessonRecord<'diskOpen'>
  /** The label of a read's bar in the chart. */
  readonly brief: string
  readonly tone: Tone
}

/** The chart has room for this many disk accesses: an update, a crash and a repair. */
const ACCESSES_SHOWN = 10.2

/** The accesses since the update began, on an axis that is the same in every run. */
function describeChart(
  lesson: Lesson,
  lanes: readonly string[],
  accesses: readonly Access[],
): void {
  const { trace } = lesson
  const endOf = ({ index }: LessonRecord): number =>
    trace.time(Math.min(trace.closeOf(index), trace.length - 1))
  const [first] = lesson.records('diskOpen')
  const length = first ? ACCESSES_SHOWN * (endOf(first) - first.time) : 1
  const origin = lesson.records('stablePutOpen')[1]?.time ?? 0
  const outages = lesson.records('crash', 'reboot')
  const tears = lesson.records('change:blockState').filter(({ after }) => after === 'torn')
  lesson.figure('accesses', ({ time, past }) => {
    const isTorn = (open: LessonRecord): boolean =>
      past(tears).some(
        (tear) => trace.parentOf(tear.entity) === open.entity && tear.time === endOf(open),
      )
    const from = time < origin ? 0 : Math.max(origin, time - length)
    const barsOf = (name: string) =>
      accesses
        .filter(({ lane, open }) => lane === name && from <= open.time && open.time < time)
        .flatMap(({ open, brief, tone }) => {
          const [begins, ends] = [open.time, endOf(open)]
          if (open.access !== 'write') {
            // A label that does not fit in its bar would stand beside it, perhaps where S is down.
            const isCut = outages.some((each) => each.type === 'crash' && each.time === ends)
            return { from: begins, to: ends, label: isCut ? '' : brief, tone }
          }
          // A write changes the block only after the disk has found it.
          const found = transferOf(lesson, open)?.time
          const search = {
            from: begins,
            to: found ?? ends,
            label: 'seek',
            alias: 'write',
            tone: 'request' as const,
          }
          if (found === undefined || found >= time) return search
          const last = isTorn(open)
            ? { label: 'torn', tone: 'loss' as const }
            : { label: 'write', tone }
          return [search, { from: found, to: ends, ...last }]
        })
    return {
      type: 'gantt',
      title: 'Disk accesses (writes are solid, and numbers are values read)',
      origin: Math.min(origin, from),
      from,
      to: Math.max(time, from + length),
      rows: lanes.map((label) => ({ label, bars: barsOf(label) })),
      markers: past(outages)
        .filter((each) => each.time >= from)
        .map(({ type, time: at }) =>
          type === 'crash'
            ? { at, label: 'crash', tone: 'loss' }
            : { at, label: 'Cleanup', tone: 'reply' },
        ),
    }
  })
}

function describeAccesses(lesson: Lesson, lanes: ReadonlyMap<EntityId, string>): void {
  const { trace } = lesson
  const words = new Map(lesson.records('contentNamed').map(({ hash, label }) => [hash, label]))
  // The first boot's Cleanup finds nothing to repair. The Sandbox draws it, so that both disks have a lane from the start.
  const start = isRunByHand(lesson)
    ? 0
    : (lesson.records('stablePutOpen', 'intervention')[0]?.index ?? 0)
  const accesses: Access[] = []
  const written = new Set<EntityId>()
  const putting = new Map<string, string | undefined>()
  for (const record of lesson.records(
    'diskOpen',
    'stablePutOpen',
    'stableGetOpen',
    'cleanupOpen',
  )) {
    const { type, entity, host, index } = record
    if (index < start) continue
    if (type === 'diskOpen') {
      const close = trace.closeOf(index)
      const end = close === NONE ? undefined : trace.read(close, 'diskClose')
      const value = (end && words.get(end.hash)) ?? ''
      const lane = lanes.get(entity) ?? host
      const isReadBack = written.delete(entity)
      // An access that a crash cuts short is closed after that crash, which its bar must not outlast.
      const crash = isRunByHand(lesson) ? crashAfter(lesson, host, index) : undefined
      const add = (label: string, tone: Tone, brief = label): void => {
        const last = Math.min(close, crash?.index ?? NONE)
        // The user who aims a crash must see that a write changes nothing while the disk seeks.
        const seeks = isRunByHand(lesson) && record.access === 'write'
        const begins = seeks ? transferOf(lesson, record) : record
        if (seeks) lesson.span(record, begins ?? last, lane, 'seek', { tone: 'request' })
        if (begins) lesson.span(begins, last, lane, label, { tone })
        accesses.push({ lane, open: record, brief, tone })
      }
      if (record.access === 'write') {
        written.add(entity)
        add(`write ${putting.get(host) ?? value}`, 'strong')
        markIfUnwritten(lesson, record, lane)
      } else if (end?.outcome === 'badChecksum') add('bad read', 'loss', 'bad')
      else if (isReadBack) add('verify', 'plain')
      else add(`read ${value}`, 'plain', value || undefined)
      continue
    }
    putting.set(host, type === 'stablePutOpen' ? words.get(record.digest) : undefined)
    written.clear()
    const label =
      type === 'stablePutOpen'
        ? `StablePut ${words.get(record.digest) ?? ''}`
        : type === 'cleanupOpen'
          ? 'Cleanup'
          : 'StableGet'
    lesson.phase(record, label)
    lesson.status(record, host, label, 'pending')
  }
  describeChart(lesson, [...lanes.values()], accesses)
}

const OLD: Chip = { text: 'old', tone: 'plain' }
const NEW: Chip = { text: 'new', tone: 'request' }
const MATCHES: Chip = { text: 'matches', tone: 'reply' }
const WRONG: Chip = { text: 'wrong', tone: 'loss' }
const UNSETTLED: Chip = { text: '…', tone: 'pending' }

/** Each copy's value, and its block and checksum for the stage. The model does not say where a block tears, so it is drawn half and half. */
function describeBlocks(lesson: Lesson, lanes: ReadonlyMap<EntityId, string>): void {
  const changes = blockChanges(lesson)
  const writes = lesson.records('diskOpen').filter(({ access }) => access === 'write')
  // Without checksums, Cleanup may copy a torn block, and the copy has the same bytes.
  const contents = new Map<EntityId, number>()
  const tornContents = new Set<number | undefined>()
  for (const { record, since, text, isGood } of changes) {
    const lane = lanes.get(lesson.trace.parentOf(record.entity))
    if (!lane) continue
    if (record.type === 'change:blockContent') contents.set(record.entity, record.after)
    const content = contents.get(record.entity)
    if (text === 'torn') tornContents.add(content)
    const isTorn = text === 'torn' || (text === GARBAGE && tornContents.has(content))
    const show = (at: RecordIndex, label: string, ...chips: Chip[]): void =>
      lesson.row(at, record.host, `${lane} ${label}`, chips, { durable: true, stageOnly: true })
    // Bytes are new if they hold the latest StablePut's value, so the next StablePut makes them old.
    const puts = lesson.records('stablePutOpen').filter(({ host }) => host === record.host)
    const next = changes.find(
      (each) => each.record.entity === record.entity && each.record.index > record.index,
    )
    const later = puts.filter(({ index }) => since < index && index < (next?.since ?? NONE))
    const isDamaged = !isGood || text === GARBAGE
    const showBytes = (at: RecordIndex): void => {
      const isNew =
        content !== undefined && puts.findLast(({ index }) => index <= at)?.digest === content
      const part: Chip = isDamaged ? { text: '?', tone: 'loss' } : isNew ? NEW : OLD
      show(at, 'block', ...(isTorn ? [NEW, NEW, OLD, OLD] : [part, part, part, part]))
    }
    const showValue = (at: RecordIndex, value: Chip, checksum: Chip): void => {
      lesson.row(at, record.host, lane, [value], { durable: true })
      show(at, 'checksum', hasChecksums(lesson) ? checksum : { text: 'none', tone: 'muted' })
    }
    const showCopy = (at: RecordIndex): void => {
      showValue(at, { text, tone: isDamaged ? 'loss' : 'plain' }, isGood ? MATCHES : WRONG)
      showBytes(at)
    }
    showCopy(since)
    for (const { index } of later) showBytes(index)
    // The model changes a block when its write ends, but the old contents are gone once the head has reached it.
    for (const write of writes.filter(({ entity }) => lanes.get(entity) === lane)) {
      const begins = transferOf(lesson, write)?.index ?? NONE
      if (begins < since || begins >= (next?.since ?? NONE)) continue
      showValue(begins, { text: 'writing', tone: 'pending' }, UNSETTLED)
      show(begins, 'block', NEW, NEW, UNSETTLED, UNSETTLED)
      // A write of the same contents changes nothing.
      const close = lesson.trace.closeOf(write.index)
      if (close !== NONE && lesson.trace.time(close) < (next?.record.time ?? Infinity))
        showCopy(close)
    }
  }
}

export function describeLesson(lesson: Lesson): void {
  const { trace } = lesson
  lesson.omit('variables', 'repeats')
  const servers = new Set(lesson.processes('stable-store').map((each) => trace.parentOf(each)))
  const lanes = new Map<EntityId, string>()
  for (const { entity, name, disks = [] } of lesson.setup.hosts)
    for (const [i, disk] of servers.has(entity) ? disks.entries() : [])
      lanes.set(disk.entity, `${servers.size > 1 ? `${name} disk` : 'Disk'} ${i + 1}`)
  for (const name of lanes.values())
    lesson.node(name, { lane: true, card: false, order: lesson.setup.hosts.length })
  describeAccesses(lesson, lanes)
  describeHistory(lesson, lanes)
  describeBlocks(lesson, lanes)
  for (const server of servers)
    lesson.work((work) => {
      describeStableWork(lesson, work, server)
      describeSandboxWork(lesson, work, server)
    })
  describeDiskStage(lesson, lanes)
  for (const { record, text, isGood } of blockChanges(lesson)) {
    const lane = lanes.get(trace.parentOf(record.entity))
    if (!lane) continue
    if (!isGood && record.type === 'change:blockState') lesson.mark(record, lane, text, 'loss')
  }
  for (const record of lesson.records('change:value', 'change:text'))
    if (record.name === 'account') lesson.row(record, record.host, 'Memory', [String(record.after)])
  for (const record of lesson.records('stablePutClose', 'stableGetClose', 'cleanupClose')) {
    lesson.status(record, record.host, 'idle', 'muted')
  }
  for (const end of lesson.records('stablePutClose', 'stableGetClose', 'cleanupClose', 'crash'))
    if (servers.has(trace.find(end.host))) lesson.phase(end, '')
  for (const record of lesson.records('cleanupRule')) {
    const label = REPAIRS[record.rule]
    if (label) lesson.mark(record, record.host, label, 'strong')
  }
}
