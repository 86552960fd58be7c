/**
 * A disk with an arm, a rotating platter and a queue of one-block requests. The platter's angle is a function of the
 * time, so access times are deterministic. A power failure tears the write in progress: the sectors that the head has
 * passed are new, the one under it is corrupt, and the rest are old.
 */
import { contentHash } from '../../engine/content-hash.ts'
import { exponential } from '../../engine/logarithm.ts'
import { type EventHandle, NO_EVENT, type Simulation } from '../../engine/simulation.ts'
import { EntityType } from '../../trace/entities.ts'
import { type BlockRole, DISK_STATES, type DiskState, Field } from '../../trace/fields.ts'
import { DiskEnd, Kind } from '../../trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import type { DiskPreset } from './disk-presets.ts'
import { NamedBlocks } from './named-blocks.ts'
import { Platter } from './platter.ts'

/** `bad`: the checksum is wrong. `absent`: there is no such block or disk. `lost`: the disk has failed. */
export type DiskAnswer =
  | { readonly status: 'good'; readonly bytes: Uint8Array }
  | { readonly status: 'bad' | 'absent' | 'lost'; readonly bytes: null }
/** Not called after a power failure, which also kills the requester. */
type Done = (answer: DiskAnswer) => void

export const ABSENT: DiskAnswer = { status: 'absent', bytes: null }
const BAD: DiskAnswer = { status: 'bad', bytes: null }
const LOST: DiskAnswer = { status: 'lost', bytes: null }

interface Request {
  readonly block: number
  /** What to write; null to read. */
  readonly bytes: Uint8Array | null
  readonly done: Done
  readonly queuedRecord: RecordIndex
  readonly cause: RecordIndex
}

/** Returns the index of the request to serve next. */
export type Scheduling = (waiting: readonly { readonly block: number }[]) => number
export const firstComeFirstServed: Scheduling = () => 0

export interface DiskOptions {
  readonly blockBytes: number
  /** `disk` by default; further disks are named like `disk2`. */
  readonly name?: string
  readonly schedule?: Scheduling
  /** The mean number of used blocks on this disk that decay in a day. */
  readonly decayPerDay?: number
  /** Whether reads verify the checksum. */
  readonly checksums?: 'checked' | 'ignored'
  /** With `finished`, the spindle's energy completes the current sector after a power failure. */
  readonly lastSector?: 'torn' | 'finished'
}

const DAY_NS = 86_400e9

export class Disk {
  readonly entity: EntityId
  readonly name: string
  readonly preset: DiskPreset
  readonly blockBytes: number
  readonly blocks: number
  /** One more than the highest block of the initial image. */
  installed = 0
  /** While it is set, it is called in the middle of each write, and must cut the power. */
  powerCut: (() => void) | null = null
  private readonly sim: Simulation
  private readonly schedule: Scheduling
  private readonly sectorsPerBlock: number
  private readonly lastSector: 'torn' | 'finished'
  private readonly named: NamedBlocks
  private platter: Platter
  private waiting: Request[] = []
  private current: Request | null = null
  private openRecord: RecordIndex = NONE
  private next: EventHandle = NO_EVENT
  private cylinder = 0
  private state: DiskState = 'idle'
  private isLost = false
  private readonly ignoresChecksums: boolean
  private spoiled: { readonly record: RecordIndex; readonly taken: () => void } | null = null
  /** When the current block's first bit reached the head, ns. */
  private transferFrom = 0

  constructor(sim: Simulation, host: EntityId, preset: DiskPreset, options: DiskOptions) {
    const { blockBytes, name = 'disk', decayPerDay = 0 } = options
    this.sim = sim
    this.name = name
    this.preset = preset
    this.blockBytes = blockBytes
    this.lastSector = options.lastSector ?? 'torn'
    this.schedule = options.schedule ?? firstComeFirstServed
    this.ignoresChecksums = options.checksums === 'ignored'
    this.sectorsPerBlock = Math.ceil(blockBytes / preset.sectorBytes)
    const sectors = preset.cylinders * preset.heads * preset.sectorsPerTrack
    this.blocks = Math.floor(sectors / this.sectorsPerBlock)
    this.platter = new Platter(blockBytes, true)
    this.entity = sim.entity(EntityType.disk, host, name)
    this.named = new NamedBlocks(sim, this.entity)
    if (decayPerDay > 0) this.awaitDecay(DAY_NS / decayPerDay)
  }

  read(block: number, done: Done): void {
    this.request(block, null, done)
  }

  /** The bytes are truncated or zero-padded to one block. */
  write(block: number, bytes: Uint8Array, done: Done): void {
    const whole = new Uint8Array(this.blockBytes)
    whole.set(bytes.subarray(0, this.blockBytes))
    this.request(block, whole, done)
  }

  /** Loads the disk's initial contents, in no simulated time. */
  install(image: ReadonlyMap<number, Uint8Array>): void {
    // One buffer for all blocks, because tens of thousands of small allocations are slow.
    const all = new Uint8Array(image.size * this.blockBytes)
    let from = 0
    for (const [block, bytes] of image) {
      const whole = all.subarray(from, from + this.blockBytes)
      whole.set(bytes.subarray(0, this.blockBytes))
      from += this.blockBytes
      if (!this.has(block)) continue
      this.platter.write(block, whole)
      this.installed = Math.max(this.installed, block + 1)
    }
  }

  private request(block: number, bytes: Uint8Array | null, done: Done): void {
    if (!this.has(block)) return done(ABSENT)
    if (this.isLost) return done(LOST)
    const { sim } = this
    const queuedRecord = sim.emit(Kind.diskQueued, this.entity, block, bytes ? 1 : 0)
    this.waiting.push({ block, bytes, done, queuedRecord, cause: sim.cause })
    this.queueChanged(this.waiting.length - 1)
    if (!this.current) this.serve()
  }

  private has(block: number): boolean {
    return Number.isInteger(block) && block >= 0 && block < this.blocks
  }

  private serve(): void {
    const [request] = this.waiting.splice(this.schedule(this.waiting), 1)
    if (!request) return this.become('idle')
    const { sim } = this
    this.queueChanged(this.waiting.length + 1)
    this.current = request
    const { cause } = sim
    sim.cause = request.cause
    this.openRecord = sim.emit(
      Kind.diskOpen,
      this.entity,
      request.block,
      request.bytes ? 1 : 0,
      request.queuedRecord,
    )
    const { accessNs, controllerNs } = this.preset
    this.become('seeking')
    if (accessNs !== null)
      this.next = sim.after(accessNs - this.transferNs, this.beginTransfer, undefined)
    else {
      const seekNs = this.seekNs(request.block)
      this.next = sim.after(controllerNs + seekNs, this.seekDone, undefined)
    }
    sim.cause = cause
  }

  private seekNs(block: number): number {
    const distance = Math.abs(this.cylinderOf(block) - this.cylinder)
    return distance === 0 ? 0 : this.preset.settleNs + distance * this.preset.nsPerCylinder
  }

  private cylinderOf(block: number): number {
    const { heads, sectorsPerTrack } = this.preset
    return Math.floor((block * this.sectorsPerBlock) / (heads * sectorsPerTrack))
  }

  private get sectorNs(): number {
    return Math.round(this.preset.rotationNs / this.preset.sectorsPerTrack)
  }

  /** The time that a block spends under the head. It cannot exceed a constant access time. */
  private get transferNs(): number {
    const transfer = this.sectorsPerBlock * this.sectorNs
    return Math.min(transfer, this.preset.accessNs ?? transfer)
  }

  private readonly seekDone = (): void => {
    const { block } = this.current as Request
    const { rotationNs, sectorsPerTrack } = this.preset
    this.cylinder = this.cylinderOf(block)
    const start = ((block * this.sectorsPerBlock) % sectorsPerTrack) * this.sectorNs
    const under = this.sim.now % rotationNs
    this.become('rotating')
    this.next = this.sim.after(
      (start - under + rotationNs) % rotationNs,
      this.beginTransfer,
      undefined,
    )
  }

  private readonly beginTransfer = (): void => {
    this.transferFrom = this.sim.now
    this.become('transferring')
    // Between two sectors, a crash would leave no sector corrupt.
    const part = (Math.floor(this.sectorsPerBlock / 2) + 0.5) / this.sectorsPerBlock
    this.next =
      this.powerCut && this.current?.bytes
        ? this.sim.after(Math.round(part * this.transferNs), this.powerCut, undefined)
        : this.sim.after(this.transferNs, this.transferred, undefined)
  }

  private readonly transferred = (): void => {
    const { block, bytes, done } = this.current as Request
    this.cylinder = this.cylinderOf(block)
    if (bytes) this.writeBlock(block, bytes)
    else this.closeRequest(this.isReadable(block) ? DiskEnd.done : DiskEnd.badChecksum)
    // A write always reports success. Damage shows only when the block is read.
    if (bytes || this.isReadable(block))
      done({ status: 'good', bytes: (bytes ?? this.platter.bytesOf(block)).slice() })
    else done(BAD)
    if (!this.current && !this.isLost) this.serve()
  }

  private isReadable(block: number): boolean {
    return this.ignoresChecksums || this.platter.isGood(block)
  }

  /** An injected fault tears the write half-way. */
  private writeBlock(block: number, bytes: Uint8Array): void {
    const { spoiled } = this
    this.spoiled = null
    if (!spoiled) {
      this.platter.write(block, bytes)
      return this.closeRequest(DiskEnd.done)
    }
    spoiled.taken()
    const half = Math.floor(this.blockBytes / 2)
    this.platter.tear(block, bytes, half, true)
    this.sim.emit(Kind.blockTorn, this.entity, block, half, spoiled.record)
    this.closeRequest(DiskEnd.torn)
  }

  /** Makes the next completed write tear its block silently. */
  spoilNextWrite(record: RecordIndex, taken: () => void): void {
    this.spoiled = { record, taken }
  }

  private closeRequest(how: number): void {
    const { block } = this.current as Request
    this.current = null
    const hash = this.platter.hashOf(block)
    this.sim.emit(Kind.diskClose, this.entity, how, hash, NONE, this.openRecord)
    this.named.update(block, this.platter)
  }

  /** Reads a block in no simulated time, for start-up and for the trace. */
  contentOf(block: number): Uint8Array {
    return this.platter.bytesOf(block)
  }

  /** Labels a block. Its state is traced from then on. */
  nameBlock(block: number, label: string, role: BlockRole): void {
    if (this.has(block)) this.named.add(block, label, role, this.platter)
  }

  /** Gives the text that the trace shows when a labelled block holds these bytes, zero-padded. */
  nameContent(block: number, bytes: Uint8Array, text: string): void {
    const whole = new Uint8Array(this.blockBytes)
    whole.set(bytes.subarray(0, this.blockBytes))
    this.named.explain(block, contentHash(whole), text)
  }

  /** Interrupts the current request and drops the queued ones. The platter keeps its contents. */
  powerOff(): void {
    const { sim } = this
    sim.cancel(this.next)
    const cause = sim.cause
    if (this.current) this.interrupt(this.current)
    sim.cause = cause
    this.dropWaiting()
    this.become('off')
  }

  private interrupt({ block, bytes }: Request): void {
    const elapsed = this.sim.now - this.transferFrom
    if (!bytes || this.state !== 'transferring' || elapsed === 0)
      return this.closeRequest(DiskEnd.powerLost)
    const { sectorBytes } = this.preset
    const under = (elapsed * this.sectorsPerBlock) / this.transferNs
    const sectors = this.lastSector === 'finished' ? Math.ceil(under) : under
    if (sectors >= this.sectorsPerBlock) {
      this.platter.write(block, bytes)
      return this.closeRequest(DiskEnd.powerLost)
    }
    const passed = Math.min(this.blockBytes - 1, Math.floor(sectors * sectorBytes))
    this.platter.tear(block, bytes, passed, !Number.isInteger(sectors))
    this.sim.emit(Kind.blockTorn, this.entity, block, passed)
    this.closeRequest(this.platter.isGood(block) ? DiskEnd.powerLost : DiskEnd.torn)
  }

  private dropWaiting(): void {
    const { sim } = this
    const cause = sim.cause
    for (const { block, bytes } of this.waiting) {
      sim.cause = cause
      sim.emit(Kind.diskDropped, this.entity, block, bytes ? 1 : 0)
    }
    sim.cause = cause
    const before = this.waiting.length
    this.waiting = []
    this.queueChanged(before)
  }

  /** The processor has failed but the power is on, so the current request completes and the queued ones are dropped. */
  hostStopped(): void {
    this.dropWaiting()
  }

  powerOn(): void {
    if (this.state === 'off') this.become('idle')
  }

  /** Corrupts a block. Returns false if there is no such block or the disk has failed. */
  decay(block: number): boolean {
    if (!this.has(block) || this.isLost) return false
    this.platter.decay(block, block)
    const hash = this.platter.hashOf(block)
    this.sim.emit(Kind.blockDecayed, this.entity, block, hash)
    this.named.update(block, this.platter)
    return true
  }

  private awaitDecay(meanNs: number): void {
    const chance = this.sim.random(`decay/${this.sim.entities.nameOf(this.entity)}`)
    const again = (): void => {
      const gap = Math.max(1, Math.round(exponential(chance.bits(), meanNs)))
      this.sim.background(gap, decays, undefined)
    }
    const decays = (): void => {
      const { used } = this.platter
      const which = chance.below(Math.max(1, used.length))
      const block = used[which]
      if (block !== undefined) this.decay(block)
      again()
    }
    again()
  }

  /** Fails the disk and loses its contents. Returns false if it had already failed. */
  lose(): boolean {
    if (this.isLost) return false
    const { sim } = this
    this.isLost = true
    const record = sim.emit(Kind.diskLost, this.entity)
    sim.change(this.entity, Field.diskHealth, 0, 1)
    sim.cancel(this.next)
    const unanswered = [...(this.current ? [this.current] : []), ...this.waiting]
    if (this.current) this.closeRequest(DiskEnd.diskLost)
    this.named.lose()
    const before = this.waiting.length
    this.waiting = []
    this.queueChanged(before)
    if (this.state !== 'off') this.become('idle')
    for (const { done } of unanswered) {
      sim.cause = record
      done(LOST)
    }
    return true
  }

  /** Installs an unformatted replacement, whose blocks are bad until they are written. */
  replace(): void {
    if (!this.isLost) this.lose()
    this.isLost = false
    this.platter = new Platter(this.blockBytes, false)
    this.cylinder = 0
    this.sim.emit(Kind.diskReplaced, this.entity)
    this.sim.change(this.entity, Field.diskHealth, 1, 0)
    this.named.updateAll(this.platter)
  }

  private queueChanged(before: number): void {
    this.sim.change(this.entity, Field.diskQueue, before, this.waiting.length)
  }

  private become(state: DiskState): void {
    const index = (of: DiskState) => DISK_STATES.indexOf(of)
    this.sim.change(this.entity, Field.diskState, index(this.state), index(state))
    this.state = state
  }
}
