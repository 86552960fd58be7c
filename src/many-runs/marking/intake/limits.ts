/** How much one job reads. Each limit is applied while reading, so that a refusal takes little time and memory. */
import { Refusal } from '../../../scenario/document/refusal.ts'

export const STUDENTS_MAX = 5000
export const FILE_BYTES_MAX = 32_000_000
export const TOO_LARGE = 'The list is larger than 32 MB. Split it into several files.'
export const TOO_MANY_ROWS = 'The list has more than 5,000 rows. Split it into several files.'
export const FILES_MAX = 20_000
export const TOO_MANY_FILES = 'There are more than 20,000 files. Mark them in several parts.'

const UNPACKED = [
  64_000_000,
  'The archive unpacks to more than 64 MB. Mark it in several parts.',
] as const
const LIMITS = {
  packedBytes: UNPACKED,
  unpackedBytes: UNPACKED,
  files: [FILES_MAX, TOO_MANY_FILES],
  /** Excel may export a million empty rows. */
  lines: [2_000_000, TOO_MANY_ROWS],
  /** A wrapped link takes many rows. */
  filledLines: [40 * STUDENTS_MAX, TOO_MANY_ROWS],
  cells: [2_000_000, 'The list has more than 2,000,000 cells. Remove the other columns.'],
  /** A workbook stores a text once, however many cells show it. */
  characters: [2 * FILE_BYTES_MAX, TOO_LARGE],
} as const

/** Ends the whole job, whereas a damaged file affects only its student. */
export class OverLimit extends Refusal {
  constructor(sentence: string) {
    super('', sentence)
  }
}

export class Budget {
  private readonly used = new Map<string, number>()

  spend(kind: keyof typeof LIMITS, amount = 1): void {
    const total = (this.used.get(kind) ?? 0) + amount
    const [limit, sentence] = LIMITS[kind]
    if (total > limit) throw new OverLimit(sentence)
    this.used.set(kind, total)
  }
}
