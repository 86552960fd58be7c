/** Reads and writes whole files page by page, with retries. */
import type { Pid, Segment, Step } from '../../../simulation/kernel/api.ts'
import { contentHash, Delay, GetTime } from '../../../simulation/kernel/api.ts'
import { resultWords } from '../../../simulation/trace/send-results.ts'
import { pageNumber, readPage, writePage } from '../../ipc/model/page-requests.ts'
import { addToChecksum, fillMade, sumOf } from './contents.ts'

export interface Paging {
  readonly server: Pid
  readonly pages: number
  readonly room: Segment
}

const TRIES = 40
const AGAIN_NS = 500_000_000
/** Long enough for a reboot. */
const SILENT_NS = 60_000_000_000
const NOTHING = sumOf('')
const NO_ANSWER = resultWords('noAnswer')

/** Returns the checksum, or null on failure. */
export function* readFile({ server, pages, room }: Paging, file: number): Step<number | null> {
  let sum = NOTHING
  for (let page = 0; page < pages; page++) {
    if (!(yield* tryWithRetries(() => readPage(server, pageNumber(file, page), room)))) return null
    sum = addToChecksum(sum, contentHash(room.bytes))
  }
  return sum
}

/** Generates contents from the seed `made`. Returns the checksum, or null on failure. */
export function* writeFile(
  { server, pages, room }: Paging,
  file: number,
  made: number,
): Step<number | null> {
  let sum = NOTHING
  for (let page = 0; page < pages; page++) {
    fillMade(room.bytes, made, page)
    if (!(yield* tryWithRetries(() => writePage(server, pageNumber(file, page), room)))) return null
    sum = addToChecksum(sum, contentHash(room.bytes))
  }
  return sum
}

/** Retries `once`, which returns null or an error. False if it gives up. */
export function* tryWithRetries(once: () => Step<string | null>): Step<boolean> {
  let silentSince: number | null = null
  for (let n = 1; n <= TRIES; n++) {
    const why = yield* once()
    if (why === null) return true
    const now = yield* GetTime()
    silentSince = why === NO_ANSWER ? (silentSince ?? now) : null
    if (silentSince !== null && now - silentSince >= SILENT_NS) return false
    yield* Delay(AGAIN_NS)
  }
  return false
}
