/** Values of any size in the write-ahead log, split into records that fit a block. */
import type { Step } from '../../../../simulation/kernel/api.ts'
import type { Log } from '../../../storage/model/log/log.ts'
import type { LogRecord } from '../../../storage/model/log/log-block.ts'
import type { RepairableLog } from '../../../storage/model/log/repairable-log.ts'
import { recordInWords } from '../../../transactions/model/commitment/transaction.ts'
import { marshal, unmarshal } from '../encoding.ts'

const FIRST = 100
const CONTINUED = 101
/** Fits the smallest usual block, 512 bytes. */
const RECORD_CHARACTERS = 480

/** The most blocks that a value takes. */
export const blocksFor = (value: unknown): number =>
  Math.ceil(marshal(value).length / RECORD_CHARACTERS)

export function* writeValue(
  log: Log,
  transaction: number,
  value: unknown,
  how: 'append' | 'force',
): Step<boolean> {
  const text = marshal(value)
  for (let at = 0; at < text.length; at += RECORD_CHARACTERS) {
    const end = at + RECORD_CHARACTERS
    const record = { type: at === 0 ? FIRST : CONTINUED, transaction, text: text.slice(at, end) }
    if ((yield* log[end < text.length ? 'append' : how](record)) === 0) return false
  }
  return true
}

/** Skips a value that a crash or a damaged block cut short. */
export function readValues<T>({ runs }: RepairableLog): { tid: number; value: T }[] {
  const found = runs.flatMap((run) => {
    const values: { tid: number; text: string }[] = []
    for (const { type, transaction, text } of run) {
      const last = values.at(-1)
      if (type === FIRST) values.push({ tid: transaction, text })
      else if (type === CONTINUED && last) last.text += text
    }
    return values
  })
  return found.flatMap(({ tid, text }) => {
    const value = unmarshal<T>(text)
    return value === null ? [] : [{ tid, value }]
  })
}

export const describeLogRecord = (record: LogRecord): string =>
  record.type < FIRST ? recordInWords(record) : 'file data'
