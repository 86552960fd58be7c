/** The state that the stage of client caches draws: each machine's version of the shared file, and its callback. */
import type { Chip, Lesson, Tone } from '../../../analysis/api.ts'

const ON_STAGE = { stageOnly: true }
const ON_DISK = { ...ON_STAGE, durable: true }
/** Successive versions differ in colour, so that an old copy stands out. */
const TONES: readonly Tone[] = ['timer', 'request', 'group']

export const versionChip = (version: number): Chip => ({
  text: `version ${version}`,
  tone: TONES[version % TONES.length] as Tone,
})

export function describeCacheStage(lesson: Lesson): void {
  for (const server of lesson.processes('cache-server')) {
    lesson.row(0, server, 'Place', ['file on disk'], ON_DISK)
    lesson.row(0, server, 'Version', [versionChip(0)], ON_DISK)
  }
  for (const user of lesson.processes('cache-user'))
    lesson.row(0, user, 'Place', ['no copy'], ON_STAGE)
  const copies = new Set<string>()
  for (const record of lesson.records(
    'fileCommitted',
    'fileOpened',
    'fileSaved',
    'believes',
    'crash',
  )) {
    const { host } = record
    if (record.type === 'crash') copies.delete(host)
    if (record.type === 'crash' || record.file !== 0) continue
    if (record.type === 'fileCommitted')
      lesson.row(record, host, 'Version', [versionChip(record.version)], ON_DISK)
    else if (record.type !== 'believes') {
      copies.add(host)
      lesson.row(record, host, 'Place', ['cached copy'], ON_STAGE)
      lesson.row(record, host, 'Version', [versionChip(record.version)], ON_STAGE)
    } else if (record.hasCallback)
      lesson.row(record, host, 'Promise', [{ text: 'callback', tone: 'reply' }], ON_STAGE)
    else {
      lesson.row(record, host, 'Promise', [], ON_STAGE)
      if (copies.has(host))
        lesson.row(record, host, 'Place', [{ text: 'not trusted', tone: 'loss' }], ON_STAGE)
    }
  }
}
