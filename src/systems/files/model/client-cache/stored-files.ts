/** Files of one page on the server's disk. With a spare copy of that page, a file survives a torn write. */
import { Because, contentHash, Result, type Step } from '../../../../simulation/kernel/api.ts'
import type { Files, Refusal } from '../file-server/files.ts'
import { versionIn } from './versions.ts'

export const MAIN_PAGE = 0
const SPARE_PAGE = 1

/** Reads a file, and repairs it from its spare copy if it is damaged and has one. */
export function* readFile(files: Files, file: number): Step<Uint8Array | Refusal> {
  const bytes = yield* files.read(file, MAIN_PAGE)
  if (bytes !== Result.unreadable) return bytes
  const spare = yield* files.read(file, SPARE_PAGE)
  if (typeof spare === 'number') return bytes
  yield* Because(
    `restores v${versionIn(spare)} from its spare copy`,
    'the file’s block is damaged',
    'restores',
  )
  return (yield* files.write(file, MAIN_PAGE, spare)) ?? spare
}

/** Makes the spare copy equal to the file. Only one of the two is written at a time, so a crash damages at most one. */
export function* updateSpare(files: Files, file: number): Step<void> {
  const bytes = yield* files.read(file, MAIN_PAGE)
  if (typeof bytes === 'number') return
  const spare = yield* files.read(file, SPARE_PAGE)
  if (typeof spare === 'number' || contentHash(spare) !== contentHash(bytes))
    yield* files.write(file, SPARE_PAGE, bytes)
}
