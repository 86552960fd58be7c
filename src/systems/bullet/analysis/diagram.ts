/** Immutable files and directories in the Lesson view. Versions are numbered in order of their first commit. */

import type {
  Arrival,
  ByCode,
  Chip,
  EntityId,
  Lesson,
  LessonRecord,
  MessageFields,
} from '../../../analysis/api.ts'
import { pushTo } from '../../../analysis/api.ts'
import { FIRST_BLOCKS } from '../records.ts'
import {
  directoryFigure,
  partsFigure,
  type VersionLabel,
  versionsAcross,
  versionsFigure,
} from './figures.ts'
import { describeBlocks, describeParts } from './stage-state.ts'
import { describeWork, unconfirmedFate } from './version-work.ts'

const ROLES = {
  'immutable-store': 'file server',
  directory: 'directory',
  'version-writer': 'writer',
  editor: 'editor',
  'version-reader': 'reader',
  'name-reader': 'reader',
}
const PROGRAMS = [
  ...Object.keys(ROLES),
  'store-copier',
  'store-keeper',
  'store-sweeper',
  'directory-courier',
]

function refusalOf(text: string): string {
  if (text === 'it has changed') return 'CONFLICT'
  return text.startsWith('no such') ? 'NOT FOUND' : 'REFUSED'
}

function swapLabels(lesson: Lesson, label: VersionLabel) {
  const edits = lesson.records('basedOn')
  const isUnconditional = Object.values(lesson.setup.programs ?? {}).some(
    ({ program, args }) => program === 'directory' && args.compares === 'off',
  )
  return (editor: EntityId, sent: number): MessageFields => {
    const edit = edits.findLast(({ entity, index }) => entity === editor && index < sent)
    if (edit && isUnconditional) return { name: 'SET', value: label(edit.version) }
    return { name: 'SWAP', value: edit?.base ? `${label(edit.base)}→${label(edit.version)}` : '' }
  }
}

/** A reply to READ says which contents it carries, in the words of the figure of parts. */
function partLabels(lesson: Lesson) {
  const saveOf = new Map(lesson.records('savePart').map(({ save, digest }) => [digest, save]))
  const seen = lesson.records('versionPart', 'versionRead')
  return (arrivals: readonly Arrival<EntityId>[]): string => {
    const arrival = arrivals.find(({ lost }) => !lost)
    const part =
      arrival && seen.find(({ entity, index }) => entity === arrival.to && index >= arrival.at)
    if (part?.type !== 'versionPart') return 'DATA'
    return saveOf.get(part.digest) === 1 ? 'old' : 'new'
  }
}

function nameMessages(lesson: Lesson, label: VersionLabel): void {
  const hasDirectory = lesson.processes('directory').length > 0
  const lossy = new Set(
    lesson.packets
      .filter(({ arrivals }) => arrivals.length === 0 || arrivals.some(({ lost }) => lost))
      .map(({ exchange }) => exchange),
  )
  const [swapOf, partOf] = [swapLabels(lesson, label), partLabels(lesson)]
  lesson.nameMessages((packet) => {
    const { from, arrivals, sent, program, type, request, code, value, text } = packet
    const { isReply, isRetransmission, entity, exchange } = packet
    if (!PROGRAMS.includes(program)) return undefined
    if (entity === exchange || (type !== 'SEND' && type !== 'REPLY')) return null
    // A client also retransmits while the server merely waits for its disk.
    if (isRetransmission && !lossy.has(exchange)) return null
    // Beside a directory, the details of storing a file are a distraction.
    if (
      hasDirectory &&
      (program === 'store-copier' || request === 'create version' || request === 'write part')
    )
      return null
    const version = label(value)
    const part = hasDirectory ? '' : ` #${Number.parseInt(text, 10) + 1}`
    if (isReply) {
      if (code !== 'ok') return { name: refusalOf(text), tone: 'loss' }
      const labels: ByCode<string> = {
        'look up name': version,
        'read part': hasDirectory ? 'DATA' : partOf(arrivals),
        intention: 'ACK',
        'swap names': 'OK',
        'commit version': 'OK',
        link: 'OK',
        validate: 'CHECKSUM',
      }
      return labels[request] ?? null
    }
    const about = (name: string, its = ''): MessageFields => ({ name, value: version + its })
    const labels: ByCode<string | MessageFields> = {
      'create version': 'CREATE',
      'write part': program === 'store-copier' ? about('COPY') : about('WRITE', part),
      'commit version': about('COMMIT'),
      'read part': about('READ', part),
      validate: 'VALIDATE',
      'destroy version': about('DELETE'),
      'look up name': 'LOOKUP',
      link: about('LINK'),
      'swap names': swapOf(from, sent),
      intention: 'INTENTION',
      'join partner': 'JOIN',
    }
    return labels[request] ?? null
  })
}

function describeStores(lesson: Lesson, label: VersionLabel): void {
  for (const store of lesson.processes('immutable-store'))
    lesson.row(0, store, 'Files', [], { durable: true })
  for (const directory of lesson.processes('directory'))
    lesson.row(0, directory, 'Name', [], { durable: true })
  const stores = new Map<string, Map<number, boolean>>()
  for (const record of lesson.records(
    'storeMounted',
    'versionCommitted',
    'versionFound',
    'versionOnDisk',
    'versionGone',
    'crash',
    'diskReplaced',
  )) {
    const { type, host } = record
    if (type === 'storeMounted' && !stores.has(host)) stores.set(host, new Map())
    const files = stores.get(host)
    if (!files) continue
    if (type === 'crash') {
      for (const [version, onDisk] of files) if (!onDisk) files.delete(version)
    } else if (type === 'diskReplaced') files.clear()
    else if (type === 'versionGone') files.delete(record.version)
    else if (type !== 'storeMounted')
      files.set(record.version, type !== 'versionCommitted' || record.isOnDisk)
    const chips = [...files].map(
      ([version, onDisk]): Chip =>
        onDisk ? label(version) : { text: `${label(version)} in RAM`, tone: 'pending' },
    )
    lesson.row(record, host, 'Files', chips, { durable: true })
    const unsaved = [...files].flatMap(([version, onDisk]): Chip[] =>
      onDisk ? [] : [{ text: label(version), tone: 'timer' }],
    )
    lesson.row(record, host, 'Only in RAM', unsaved, { stageOnly: true })
    const saved = [...files].flatMap(([version, onDisk]) => (onDisk ? label(version) : []))
    lesson.row(record, host, 'On disk', saved.length > 0 ? saved : ['none'], {
      stageOnly: true,
      durable: true,
    })
  }
  for (const record of lesson.records('nameLinked')) {
    if (record.entry !== 1) continue
    lesson.row(
      record,
      record.host,
      'Name',
      [{ text: `→ ${label(record.version)}`, tone: 'strong' }],
      {
        durable: true,
      },
    )
    lesson.mark(record, record.host, `name → ${label(record.version)}`, 'strong')
  }
}

function describeDirectories(lesson: Lesson, label: VersionLabel): void {
  for (const record of lesson.records('rolledForward'))
    lesson.mark(record, record.host, record.isRecovery ? 'redo' : 'directory block')
  const servers = new Set(lesson.records('directoryMode').map(({ host }) => host))
  for (const { host, block, index } of lesson.records('blockTorn')) {
    if (!servers.has(host) || block !== FIRST_BLOCKS) continue
    // The mark stands before the bar of the crash, where the write was under way.
    const crash = lesson.records('crash').findLast((each) => each.index < index)
    lesson.mark(crash ?? index, host, 'torn directory block', 'loss')
  }
  const hasPartner = lesson.processes('directory').length > 1
  for (const record of hasPartner ? lesson.records('directoryMode') : []) {
    const text = { waits: 'awaits partner', oneCopy: 'serves alone', twoCopies: '' }[record.mode]
    lesson.status(record, record.host, text, 'pending')
  }
  for (const record of lesson.records('intentionKept'))
    if (record.isOwn) lesson.mark(record, record.host, 'commit block')
  const readers = lesson.processes('name-reader')
  // In a shared lane, the others' reads would seem to come from a crashed reader.
  const crashed = new Set(lesson.records('crash').map(({ entity }) => entity))
  const fold = !readers.some((reader) => crashed.has(lesson.trace.parentOf(reader)))
  if (readers.length > 1) lesson.group('Readers', readers, { fold })
  for (const record of lesson.records('basedOn'))
    if (record.base !== 0)
      lesson.row(record, record.host, 'Edit', [`${label(record.base)} → ${label(record.version)}`])
  lesson.figure('versions', versionsFigure(lesson, label))
  lesson.figure('edits', versionsAcross(lesson, label))
  lesson.figure('directory', directoryFigure(lesson, label))
}

function describeReads(lesson: Lesson, label: VersionLabel): void {
  const saveOf = new Map(lesson.records('savePart').map(({ save, digest }) => [digest, save]))
  type Progress = LessonRecord<'versionReading' | 'versionPart'>
  const reads = new Map<string, Progress[]>()
  const partsOf = (records: readonly Progress[]) =>
    records
      .slice(records.findLastIndex(({ type }) => type === 'versionReading') + 1)
      .filter((each) => each.type === 'versionPart')
  // Beside a directory the readers only observe, so only their failures are marked.
  const hasDirectory = lesson.processes('directory').length > 0
  const observers = lesson.processes('name-reader')
  for (const record of lesson.records('versionReading', 'versionPart', 'versionRead', 'note')) {
    if (record.type === 'note') {
      if (
        !observers.includes(record.entity) &&
        !record.line.startsWith('The name cannot be looked up')
      )
        continue
      lesson.mark(record, record.host, 'lookup failed', 'loss')
      lesson.status(record, record.host, 'lookup failed', 'loss')
      continue
    }
    const { type, host, version } = record
    if (type === 'versionRead') {
      const saves = new Set(partsOf(reads.get(host) ?? []).map((part) => saveOf.get(part.digest)))
      const failure =
        record.outcome === 'failed' ? 'read failed' : saves.size > 1 ? 'torn read' : ''
      const text =
        failure || `${record.outcome === 'ownCopy' ? 'cache hit' : 'has read'} ${label(version)}`
      lesson.status(record, host, text, failure ? 'loss' : 'plain')
      if (failure || !hasDirectory) lesson.mark(record, host, text, failure ? 'loss' : 'plain')
    } else if (type === 'versionReading' || reads.has(host)) pushTo(reads, host, record)
    if (type === 'versionReading') lesson.status(record, host, 'reading', 'pending')
  }
  lesson.figure('parts', partsFigure(lesson, label))
}

function describeClients(lesson: Lesson, label: VersionLabel): void {
  const writers = new Set(lesson.processes('version-writer'))
  for (const record of lesson.records('saveBegun', 'saveEnded')) {
    const { type, entity, host, save } = record
    if (type === 'saveEnded' && record.version === 0)
      lesson.mark(record, host, unconfirmedFate(lesson, record).result, 'loss')
    if (!writers.has(entity)) continue
    if (type === 'saveBegun') lesson.status(record, host, `save ${save} …`, 'pending')
    else if (record.version === 0) lesson.status(record, host, `save ${save} unconfirmed`, 'loss')
    else lesson.status(record, host, `has saved ${label(record.version)}`, 'plain')
  }
  const caches = new Map(
    lesson.processes('version-reader').map((reader) => [reader, new Set<string>()]),
  )
  for (const reader of caches.keys()) lesson.row(0, reader, 'Cache', [])
  for (const record of lesson.records('versionRead')) {
    const cache = caches.get(record.entity)
    if (cache && record.outcome === 'whole')
      lesson.row(record, record.host, 'Cache', [...cache.add(label(record.version))])
  }
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const committed = new Set(
    lesson.records('versionCommitted', 'basedOn').map(({ version }) => version),
  )
  const numbers = new Map([...committed].map((version, i) => [version, `v${i + 1}`]))
  const label: VersionLabel = (version) =>
    numbers.get(version) ?? (version === 0 ? 'nothing' : 'new')
  lesson.omit('variables', 'states', 'duplicates', 'timeouts')
  for (const [program, role] of Object.entries(ROLES))
    for (const process of lesson.processes(program)) lesson.role(process, role)
  describeClients(lesson, label)
  nameMessages(lesson, label)
  describeStores(lesson, label)
  describeDirectories(lesson, label)
  describeReads(lesson, label)
  describeBlocks(lesson, label)
  describeParts(lesson, label)
}
