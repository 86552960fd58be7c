/** What became of each save and read of the named file. */

import type {
  EntityId,
  Fate,
  Lesson,
  LessonRecord,
  RecordIndex,
  WorkDraft,
} from '../../../analysis/api.ts'
import {
  callsOf,
  crashAfter,
  done,
  failed,
  hostName,
  OpenOperations,
  wrong,
} from '../../../analysis/api.ts'

const READERS = ['name-reader', 'version-reader']
/** By the end of a save: the confirmed save that has already replaced the same version. */
function overwritesOf(lesson: Lesson): Map<RecordIndex, LessonRecord> {
  const bases = new Map(lesson.records('basedOn').map(({ version, base }) => [version, base]))
  const replaced = new Map<number, LessonRecord>()
  const overwrites = new Map<RecordIndex, LessonRecord>()
  for (const save of lesson.records('saveEnded')) {
    const base = bases.get(save.version)
    const other = base && replaced.get(base)
    if (other) overwrites.set(save.index, other)
    if (base) replaced.set(base, save)
  }
  return overwrites
}

/** The service's own aim: each committed version also reaches the other servers. It ends when its sender knows the outcome. */
function describeCopies(lesson: Lesson, work: WorkDraft): void {
  const starts = new Map<EntityId, RecordIndex>()
  for (const { request, reply, result, start, end, to } of callsOf(lesson).values()) {
    const { program, code, from } = request
    // After a restart, a server offers its versions again.
    if (program !== 'store-copier' || result === 'crashed' || reply?.text === 'it is there already')
      continue
    if (code === 'create version') starts.set(from, start)
    const host = hostName(lesson.trace, from)
    if (to === host || (reply?.code === 'ok' && code !== 'commit version')) continue
    const decision = work.statedBy(from, end)[0]?.at ?? end
    work.operation(starts.get(from) ?? start, decision, host, {
      label: `copy to ${to}`,
      plural: 'copies',
      ...(reply?.code === 'ok'
        ? done('confirmed', `${host} learns that ${to} has a copy of the new version`)
        : failed('not confirmed', `${host}’s copy of the new version to ${to} fails`)),
      restsOn: [decision],
    })
  }
}

function fateOfRead(
  { outcome, host }: LessonRecord<'versionRead'>,
  [save, ...others]: readonly (string | undefined)[],
): Fate {
  if (outcome === 'failed') return failed('fails', `${host} cannot read the file`)
  if (others.length > 0) return wrong('reads a mixture', `${host} reads a mixture of two saves`)
  return done(
    `reads ${save ?? 'unknown contents'}`,
    `${host} reads ${save ? `the contents of ${save}` : 'contents that nobody saved'}`,
  )
}

/** A saver whose last request has no reply does not know whether the server has executed it. */
export function unconfirmedFate({ trace }: Lesson, { entity, host, index }: LessonRecord): Fate {
  const last = trace.notes?.work.decisions.findLast((d) => d.process === entity && d.at <= index)
  return last?.act.startsWith('cannot tell')
    ? failed('outcome unknown', `${host} cannot tell whether it has saved the file`)
    : failed('not saved', `${host} cannot save the file`)
}

function fateOfSave(
  work: WorkDraft,
  { host, index }: LessonRecord,
  other: LessonRecord | undefined,
): Fate {
  if (!other) return done('saved', `${host} saves the file`)
  const act = `omits ${other.host}’s edit`
  const reason = 'the directory has accepted two saves that began from the same version'
  work.because(index, host, act, reason, { rule: 'omits an edit', restsOn: [other] })
  return { ...wrong(act, `${host}’s save overwrites ${other.host}’s edit`), restsOn: [other.index] }
}

/** A save takes effect when the server changes the name, even if the saver has crashed by then. */
function endUnconfirmed(lesson: Lesson, operations: OpenOperations, saver: EntityId): void {
  const begun = lesson.records('saveBegun').findLast(({ entity }) => entity === saver)
  if (!begun) return
  const { host, index } = begun
  const crash = crashAfter(lesson, host, index)
  const isNamed = lesson.packets.some(
    ({ exchange, request, code, sent }) =>
      sent > index &&
      lesson.trace.parentOf(exchange) === saver &&
      code === 'ok' &&
      (request === 'link' || request === 'swap names'),
  )
  const sentence = `${host} crashes before it learns that its save took effect`
  if (crash && isNamed) operations.end(crash, done('saved, but not confirmed', sentence), saver)
}

const KINDS = [
  'saveBegun',
  'savePart',
  'saveEnded',
  'versionPart',
  'versionReading',
  'versionRead',
  'sendOpen',
  'note',
] as const

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const operations = new OpenOperations(work)
  const overwrites = overwritesOf(lesson)
  describeCopies(lesson, work)
  const contents = new Map<number, string>()
  const saves = new Map<string, Set<unknown>>()
  const seen = new Map<EntityId, Set<string | undefined>>()
  const saving = new Set<EntityId>()
  const readers = new Set(lesson.processes(...READERS))
  const editors = new Set(lesson.processes('editor'))
  /** The record of each saver's latest failure, which an editor may follow with another attempt. */
  const unsaved = new Map<EntityId, LessonRecord>()
  for (const record of lesson.records(...KINDS)) {
    const { type, host, entity } = record
    const caller = lesson.trace.parentOf(entity)
    if (type === 'sendOpen') {
      if (readers.has(caller)) operations.begin(record, 'read', 'reads', caller)
      else if (editors.has(caller)) operations.begin(record, 'save', 'saves', caller)
    } else if (type === 'savePart') {
      const own = (saves.get(host) ?? new Set()).add(operations.get(entity))
      saves.set(host, own)
      contents.set(record.digest, `${host}’s save ${own.size}`)
    } else if (type === 'saveBegun') {
      unsaved.delete(entity)
      saving.add(entity)
      operations.begin(record, 'save', 'saves')
    } else if (type === 'saveEnded') {
      saving.delete(entity)
      if (record.version !== 0)
        operations.end(record, fateOfSave(work, record, overwrites.get(record.index)))
      else if (editors.has(entity) && record.save > 1) unsaved.set(entity, record)
      else operations.end(record, unconfirmedFate(lesson, record))
    } else if (type === 'versionReading') seen.set(entity, new Set())
    else if (type === 'versionPart') seen.get(entity)?.add(contents.get(record.digest))
    else if (type === 'versionRead') {
      operations.end(record, fateOfRead(record, [...(seen.get(entity) ?? [])]))
      seen.delete(entity)
      // Outside a save or a transfer, a user writes a note only when it cannot open the file.
    } else if (unsaved.has(entity)) unsaved.set(entity, record)
    else if (!seen.has(entity) && !saving.has(entity))
      operations.end(record, failed('fails to open the file', `${host} cannot open the file`))
  }
  // An editor that has not exited is still trying.
  for (const { entity, reason } of lesson.records('processDestroyed')) {
    const record = reason === 'exit' && unsaved.get(entity)
    if (record) operations.end(record, unconfirmedFate(lesson, record))
  }
  for (const saver of saving) endUnconfirmed(lesson, operations, saver)
  operations.leaveWaiting('a server')
}
