/** Lampson and Sturgis's stable storage: a page has a copy on each of two disks, written one after the other. */
import type { DiskAnswer, Step, Words } from '../../../../simulation/kernel/api.ts'
import { Because, DiskWriteAll, Emit, OpenSpan } from '../../../../simulation/kernel/api.ts'
import type { CleanupRule } from '../../records.ts'
import { CarefulGet, CarefulPut, holds } from './careful.ts'

export interface StableOptions {
  readonly copies: 'one-after-the-other' | 'concurrent'
  readonly readBack: boolean
  /** Whether Cleanup compares two copies that are both good. */
  readonly compares: boolean
  /** Attempts before Cleanup treats a block as bad; 0, no limit, is a mutant. */
  readonly reads?: number
  /** Says what a copy holds. With it, routine steps state their reasons too. */
  readonly nameOf?: (bytes: Uint8Array) => string
}

const FIRST = 1
const SECOND = 2

/** True if at least one copy was written. */
export function* StablePut(page: number, bytes: Uint8Array, options: StableOptions): Step<boolean> {
  const span = yield* OpenSpan('stablePutOpen', { page, digest: bytes }, 'put')
  const written =
    options.copies === 'concurrent' ? yield* DiskWriteAll(page, bytes, [FIRST, SECOND]) : []
  const first = yield* putCopy(page, bytes, FIRST, options, written[0])
  const second = yield* putCopy(page, bytes, SECOND, options, written[1])
  const done = first || second
  yield* Emit('stablePutClose', { outcome: done ? 'done' : 'lost' }, span)
  const order = options.copies === 'concurrent' ? 'both disks at once' : 'one disk after the other'
  if (options.nameOf)
    yield* done
      ? Because(
          `confirms the write of ${options.nameOf(bytes)}`,
          `it has written ${first && second ? order : 'the one disk that works'}, ${options.readBack ? 'checking each write' : 'without checking'}`,
        )
      : Because(`cannot store ${options.nameOf(bytes)}`, 'neither disk takes the write')
  return done
}

function* putCopy(
  page: number,
  bytes: Uint8Array,
  disk: number,
  { readBack }: StableOptions,
  written: DiskAnswer | undefined,
): Step<boolean> {
  if (!written) return yield* CarefulPut(page, bytes, disk, readBack)
  if (!readBack) return written.status === 'good'
  const back = yield* CarefulGet(page, disk)
  return back.bytes !== null && holds(back.bytes, bytes)
    ? true
    : yield* CarefulPut(page, bytes, disk, true)
}

/** The first good copy, or null. */
export function* StableGet(
  page: number,
  nameOf?: StableOptions['nameOf'],
): Step<Uint8Array | null> {
  const span = yield* OpenSpan('stableGetOpen', { page }, 'get')
  const first = yield* CarefulGet(page, FIRST)
  const { bytes } = first.bytes ? first : yield* CarefulGet(page, SECOND)
  const result = bytes ? 'done' : 'lost'
  yield* Emit('stableGetClose', { outcome: result, digest: bytes ?? 0 }, span)
  if (nameOf && !bytes) yield* Because('reports a read error', 'it can read neither copy')
  else if (nameOf && bytes)
    yield* Because(
      `returns ${nameOf(bytes)}`,
      first.bytes
        ? 'the copy on disk 1 is readable'
        : 'disk 2 holds that value and disk 1 is unreadable',
      // A read of another value is no repetition, so it must not be folded into an earlier one.
      `returns ${nameOf(bytes)}`,
    )
  return bytes
}

/** Repairs each page's copies. Runs after a crash and periodically. */
export function* Cleanup(pages: readonly number[], options: StableOptions): Step<void> {
  const span = yield* OpenSpan('cleanupOpen', { pages: pages.length }, 'cleanup')
  for (const page of pages) {
    const first = yield* CarefulGet(page, FIRST, options.reads)
    const second = yield* CarefulGet(page, SECOND, options.reads)
    const rule = ruleFor(first, second, options)
    yield* Emit('cleanupRule', { page, rule }, span)
    if (options.nameOf)
      yield* Because(
        ...cleanupWords(
          rule,
          [first, second].map(({ bytes }) => bytes && options.nameOf?.(bytes)),
        ),
      )
    if (rule === 'firstToSecond' && first.bytes)
      yield* CarefulPut(page, first.bytes, SECOND, options.readBack)
    if (rule === 'secondToFirst' && second.bytes)
      yield* CarefulPut(page, second.bytes, FIRST, options.readBack)
  }
  yield* Emit('cleanupClose', {}, span)
}

/** A good copy overwrites a bad one. Of two different good copies, the first is newer. */
function ruleFor(
  first: DiskAnswer,
  second: DiskAnswer,
  { compares }: StableOptions,
): keyof typeof CleanupRule {
  if (first.bytes && second.bytes)
    return !compares || holds(first.bytes, second.bytes) ? 'nothing' : 'firstToSecond'
  if (first.bytes) return 'firstToSecond'
  return second.bytes ? 'secondToFirst' : 'bothBad'
}

function cleanupWords(
  rule: keyof typeof CleanupRule,
  [first, second]: readonly (string | null | undefined)[],
): Words {
  if (rule === 'bothBad') return ['cannot repair the block', 'both copies are bad']
  if (rule === 'secondToFirst')
    return ['repairs disk 1 from disk 2', `only disk 2, with ${second}, is readable`, rule]
  if (rule === 'nothing')
    return [
      'repairs nothing',
      first === second
        ? `both disks hold ${first}`
        : `it does not compare the two readable copies, ${first} and ${second}`,
    ]
  if (!second) return ['repairs disk 2 from disk 1', `only disk 1, with ${first}, is readable`]
  return [
    'copies disk 1 to disk 2',
    `the copies differ (${first} and ${second}), and recovery takes disk 1’s as the newer`,
  ]
}
