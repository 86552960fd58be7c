/** What only the stage draws: a directory's blocks, and the parts of each copy of a file. */
import type { Chip, Lesson } from '../../../analysis/api.ts'
import { directoryAfter, directoryRecords, type VersionLabel } from './figures.ts'

const ON_STAGE = { stageOnly: true, durable: true }

export function describeBlocks(lesson: Lesson, label: VersionLabel): void {
  for (const server of new Set(lesson.records('directoryMode').map(({ host }) => host))) {
    const records = directoryRecords(lesson, server)
    for (const [count, at] of [0, ...records].entries()) {
      const { memory, commit, directory } = directoryAfter(records.slice(0, count), label)
      lesson.row(at, server, 'Memory', [memory], ON_STAGE)
      lesson.row(at, server, 'Commit block', [commit], ON_STAGE)
      lesson.row(at, server, 'Directory block', [directory], ON_STAGE)
    }
  }
}

interface Copy {
  readonly parts: Chip[]
  isOnDisk: boolean
}

/** A server has a row for each version, and a reader one for its latest read. */
export function describeParts(lesson: Lesson, label: VersionLabel): void {
  const saveOf = new Map(lesson.records('savePart').map(({ save, digest }) => [digest, save]))
  const servers = new Set(lesson.records('storeMounted').map(({ host }) => host))
  const hosts = new Map<string, Map<string, Copy>>()
  for (const reader of lesson.processes('version-reader'))
    lesson.row(0, reader, 'Parts read', [], ON_STAGE)
  for (const record of lesson.records(
    'versionPart',
    'versionReading',
    'versionCommitted',
    'versionOnDisk',
    'versionGone',
    'crash',
    'diskReplaced',
  )) {
    const { type, host } = record
    const copies = hosts.get(host) ?? new Map<string, Copy>()
    hosts.set(host, copies)
    if (type === 'crash' || type === 'diskReplaced') {
      for (const copy of copies.values())
        if (type === 'diskReplaced' || !copy.isOnDisk) copy.parts.length = 0
    } else {
      const row = servers.has(host) ? `Parts of ${label(record.version)}` : 'Parts read'
      const copy = copies.get(row) ?? { parts: [], isOnDisk: false }
      copies.set(row, copy)
      if (type === 'versionPart')
        copy.parts[record.part] =
          saveOf.get(record.digest) === 1 ? 'old' : { text: 'new', tone: 'group' }
      else if (type === 'versionReading' || type === 'versionGone') copy.parts.length = 0
      else copy.isOnDisk = type === 'versionOnDisk' || record.isOnDisk
    }
    for (const [row, { parts }] of copies)
      lesson.row(
        record,
        host,
        row,
        Array.from(parts, (part) => part ?? ''),
        ON_STAGE,
      )
  }
}
