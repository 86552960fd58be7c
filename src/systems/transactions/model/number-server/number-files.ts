/** Files that each hold one number, with a write-through or write-back cache and a one-sector journal. */
import {
  Because,
  count,
  DiskRead,
  DiskWrite,
  Emit,
  Show,
  type Step,
} from '../../../../simulation/kernel/api.ts'
import { type Label, readInode, readLabel } from '../../../files/model/file-server/inode.ts'
import {
  type Intention,
  intentionsBlock,
  inUse,
  isInUse,
  numberBlock,
  readIntentions,
  readNumber,
} from './number-blocks.ts'

export interface FileOptions {
  readonly writes: 'through' | 'back'
  /** Whether recovery reads every inode as well as the journal. */
  readonly recovery: 'scan' | 'replay'
}

interface Cached {
  readonly block: number
  number: number | null
  dirty: boolean
}

const LABEL = 0
const FIRST_INODE = 1

export class NumberFiles {
  private readonly options: FileOptions
  private readonly label: Label
  private readonly cache = new Map<number, Cached>()
  /** The last block accessed. */
  private arm = 0

  private constructor(label: Label, options: FileOptions) {
    this.label = label
    this.options = options
  }

  /** Runs recovery if the disk is dirty. Null without a disk. */
  static *mount(options: FileOptions): Step<NumberFiles | null> {
    const { bytes } = yield* DiskRead(LABEL)
    const label = bytes && readLabel(bytes)
    if (!bytes || !label) return null
    const files = new NumberFiles(label, options)
    const isClean = !isInUse(bytes)
    const blocks = isClean ? 0 : yield* files.recover()
    if (isClean) yield* DiskWrite(LABEL, inUse(bytes))
    yield* Emit('mounted', { blocks: 1 + blocks, isRecovery: !isClean })
    if (!isClean)
      yield* Because(
        options.recovery === 'replay'
          ? 'recovers without checking every file'
          : 'checks every file',
        options.recovery === 'replay'
          ? 'its journal shows which writes may be unfinished'
          : 'a crash may have left any of them inconsistent',
      )
    return files
  }

  /** Returns the number of blocks scanned. */
  private *recover(): Step<number> {
    const list = readIntentions((yield* this.readBlock(this.intentionsAt)) ?? new Uint8Array(4))
    if (list.length > 0 && (yield* this.apply(list))) {
      yield* Emit('intentionsReplayed', { items: list.length })
      yield* Because(
        `redoes ${count(list.length, 'write')}`,
        'its journal holds the committed transfer',
        'redoes',
      )
    }
    if (this.options.recovery === 'replay') return 1
    for (let file = 0; file < this.label.files; file++) yield* this.readBlock(FIRST_INODE + file)
    return 1 + this.label.files
  }

  private get intentionsAt(): number {
    return this.label.nextFree
  }

  private *readBlock(block: number): Step<Uint8Array | null> {
    this.arm = block
    return (yield* DiskRead(block)).bytes
  }

  private *writeBlock(block: number, bytes: Uint8Array): Step<boolean> {
    this.arm = block
    return (yield* DiskWrite(block, bytes)).status === 'good'
  }

  /** Undefined if the file is missing or unreadable. */
  private *find(file: number): Step<Cached | undefined> {
    const known = this.cache.get(file)
    if (known) return known
    if (!(file >= 0 && file < this.label.files)) return undefined
    const inode = yield* this.readBlock(FIRST_INODE + file)
    const block = inode ? readInode(inode)[0] : undefined
    const bytes = block === undefined ? null : yield* this.readBlock(block)
    if (block === undefined || !bytes) return undefined
    const found = { block, number: readNumber(bytes), dirty: false }
    this.cache.set(file, found)
    return found
  }

  /** Null if the file was never written. */
  *get(file: number): Step<number | null | undefined> {
    return (yield* this.find(file))?.number
  }

  /** Like `get`, but a cached copy cannot hide a damaged block. */
  *getFromDisk(file: number): Step<number | null | undefined> {
    const cached = this.cache.get(file)
    if (!cached) return yield* this.get(file)
    const bytes = yield* this.readBlock(cached.block)
    if (!bytes) return undefined
    return cached.dirty ? cached.number : readNumber(bytes)
  }

  *put(file: number, number: number): Step<boolean> {
    const its = yield* this.find(file)
    if (!its) return false
    const isThrough = this.options.writes === 'through'
    if (isThrough && !(yield* this.writeBlock(its.block, numberBlock(number)))) return false
    its.number = number
    if (isThrough) {
      yield* Because(
        `writes ${number} to disk`,
        'without a transaction, each write goes to the disk on its own',
      )
      return true
    }
    its.dirty = true
    yield* Emit('blockDirty', { block: its.block })
    yield* Because(
      `keeps ${number} in memory`,
      'a write-back cache writes to disk only at the next flush',
    )
    yield* this.showDirty()
    return true
  }

  /** Writes dirty blocks in elevator order. False if a write fails. */
  *flush(): Step<boolean> {
    for (;;) {
      const next = this.nextInSweep()
      if (!next) return true
      if (!(yield* this.writeBlock(next.block, numberBlock(next.number ?? 0)))) return false
      next.dirty = false
      yield* Emit('blockClean', { block: next.block })
      yield* Because(
        `writes the value ${next.number} to the disk`,
        'it stores each cached block separately, without regard to transfers',
      )
      yield* this.showDirty()
    }
  }

  private nextInSweep(): Cached | undefined {
    const dirty = [...this.cache.values()].filter((its) => its.dirty)
    dirty.sort((one, other) => one.block - other.block)
    return dirty.find(({ block }) => block >= this.arm) ?? dirty[0]
  }

  get dirty(): number {
    return [...this.cache.values()].filter(({ dirty }) => dirty).length
  }

  private *showDirty(): Step<void> {
    yield* Show('not on disk yet', this.dirty)
  }

  /** Writing the journal is the commit point. */
  *commit(transaction: number, list: readonly Intention[]): Step<boolean> {
    if (!(yield* this.writeBlock(this.intentionsAt, intentionsBlock(list)))) return false
    yield* Emit('intentionsKept', { transaction, items: list.length })
    yield* Because(
      'commits',
      `one atomic write has put all ${list.length} new values in its journal`,
    )
    return true
  }

  /** Applies the journal, then erases it. Idempotent. False if a write fails. */
  *apply(list: readonly Intention[]): Step<boolean> {
    for (const { file, number } of list) {
      const its = yield* this.find(file)
      if (!its || !(yield* this.writeBlock(its.block, numberBlock(number)))) return false
      its.number = number
    }
    return list.length === 0 || (yield* this.writeBlock(this.intentionsAt, intentionsBlock([])))
  }
}
