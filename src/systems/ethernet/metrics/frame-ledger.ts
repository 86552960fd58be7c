/**
 * What became of each frame on the cable, kept once for all metrics that ask. Attempts of a frame are its children,
 * and a frame's sender is known when it first transmits.
 */
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { RecordOf } from '../../../simulation/trace/named-record.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

interface Waiting {
  readonly since: number
  readonly counts: boolean
  payloadBytes: number
  host: EntityId
  attempts: number
  deferred: boolean
  /** Of its latest attempt. */
  bits: number
  isLost: boolean
  delayNs: number
}

/** Two stations that have collided: the one for the first time with its frame, the other for the second. */
interface Contest {
  readonly fresh: EntityId
  readonly loser: EntityId
  /** Collisions of the other's frame so far. */
  readonly collisions: number
}

/** A logarithmic histogram with a resolution of about 5%. */
const BUCKETS_PER_DOUBLING = 16

export class FrameLedger {
  /** Frames sent whole and not lost afterwards. The bits, bytes and delays below are theirs. */
  delivered = 0
  lost = 0
  abandoned = 0
  refused = 0
  deferred = 0
  begun = 0
  attemptsMax = 0
  collisions = 0
  lateCollisions = 0
  silentLosses = 0
  fragments = 0
  fragmentBitsMin = Number.POSITIVE_INFINITY
  fragmentBitsMax = 0
  payloadBits = 0
  wholeBits = 0
  busyNs = 0
  delayNs = 0
  /** By the loser's collisions, 2 or 3. */
  readonly contests = [0, 0, 0, 0]
  readonly captures = [0, 0, 0, 0]
  /** Payload of the frames that each station has sent, bytes, and that of the shortest of all. */
  readonly bytesBy = new Map<EntityId, number>()
  bytesMin = Number.POSITIVE_INFINITY
  private readonly delays: number[] = []
  private readonly frames = new Map<EntityId, Waiting>()
  /** Sent whole, and still travelling. */
  private readonly travelling = new Map<EntityId, Waiting>()
  /** Attempts on the cable, few at any time: when each began, whose it is and how long it would be. */
  private readonly open = new Map<EntityId, { since: number; frame: EntityId; bits: number }>()
  private busySince = 0
  private met: { host: EntityId; attempt: number }[] = []
  /** Becomes active with the next transmission. */
  private contest: Contest | null = null
  private activeContest: Contest | null = null
  private readonly context: FoldContext
  private readonly gapBits: number
  private readonly lateNs: number

  constructor(context: FoldContext) {
    this.context = context
    const { gapBits = 0, slotBits = 512, bitNs = 100 } = context.setup.cable
    this.gapBits = gapBits
    this.lateNs = slotBits * bitNs
    context.on('frameQueued', (e) => this.queued(e))
    context.on('deferOpen', ({ entity }) => {
      const frame = this.frames.get(entity)
      if (frame && frame.attempts === 0) frame.deferred = true
    })
    context.on('transmitOpen', (e) => this.began(e))
    context.on('transmitClose', (e) => this.ended(e))
    context.on('collision', (e) => this.collided(e))
    context.on('frameDone', (e) => this.done(e))
    context.on('damaged', ({ time, reason }) => {
      const silent = reason === 'collision' || reason === 'ownTransmission'
      if (silent && this.counts(time)) this.silentLosses++
    })
    context.on(['lost', 'damaged'], ({ entity }) => this.lose(entity))
    context.on('tally', (record) => {
      if (record.accepted > 0) this.travelling.delete(context.parentOf(record.entity))
    })
    context.on('queueFull', ({ time }) => {
      if (this.counts(time)) this.refused++
    })
  }

  private counts(time: number): boolean {
    return time >= this.context.warmUpNs
  }

  private queued({ time, entity, bytes }: RecordOf<'frameQueued'>): void {
    const counts = this.counts(time)
    this.frames.set(entity, {
      since: time,
      counts,
      payloadBytes: bytes,
      host: -1,
      attempts: 0,
      deferred: false,
      bits: 0,
      isLost: false,
      delayNs: 0,
    })
  }

  private began({ time, entity, bits, sender }: RecordOf<'transmitOpen'>): void {
    const of = this.context.parentOf(entity)
    if (this.open.size === 0) {
      this.busySince = time
      this.met = []
      if (this.contest) this.count(this.contests, this.contest, 1)
      this.activeContest = this.contest
      this.contest = null
    }
    this.open.set(entity, { since: time, frame: of, bits })
    const frame = this.frames.get(of)
    if (!frame) return
    frame.host = sender
    frame.bits = bits
    frame.isLost = false
    frame.attempts++
    if (frame.attempts > this.attemptsMax) this.attemptsMax = frame.attempts
    if (frame.attempts > 1 || !frame.counts) return
    this.begun++
    if (frame.deferred) this.deferred++
  }

  private ended({ time, entity, bits, outcome }: RecordOf<'transmitClose'>): void {
    const attempt = this.open.get(entity)
    if (!attempt) return
    this.open.delete(entity)
    if (this.open.size === 0) this.busyNs += this.busyIn(time)
    if (!this.counts(time)) return
    if (outcome === 'jammed') {
      this.fragments++
      if (bits < this.fragmentBitsMin) this.fragmentBitsMin = bits
      if (bits > this.fragmentBitsMax) this.fragmentBitsMax = bits
    }
  }

  private busyIn(until: number): number {
    return Math.max(0, until - Math.max(this.busySince, this.context.warmUpNs))
  }

  private collided({ time, entity, attempt: number }: RecordOf<'collision'>): void {
    const attempt = this.open.get(entity)
    if (!attempt) return
    const host = this.frames.get(attempt.frame)?.host ?? -1
    if (this.counts(time)) {
      this.collisions++
      if (time - attempt.since > this.lateNs) this.lateCollisions++
    }
    this.met.push({ host, attempt: number })
    const [one, other] = this.met
    this.contest = null
    this.activeContest = null
    if (!one || !other || this.met.length !== 2 || !this.counts(time)) return
    const [fresh, loser] = one.attempt === 1 ? [one, other] : [other, one]
    if (fresh.attempt === 1 && (loser.attempt === 2 || loser.attempt === 3))
      this.contest = { fresh: fresh.host, loser: loser.host, collisions: loser.attempt }
  }

  private done({ time, entity, outcome }: RecordOf<'frameDone'>): void {
    const frame = this.frames.get(entity)
    this.frames.delete(entity)
    if (!frame) return
    if (this.activeContest) this.decide(this.activeContest, frame.host)
    if (!this.counts(time)) return
    if (outcome === 'abandoned') this.abandoned++
    if (outcome !== 'sent') return
    if (frame.payloadBytes < this.bytesMin) this.bytesMin = frame.payloadBytes
    frame.delayNs = time - frame.since
    this.credit(frame, 1)
    this.travelling.set(entity, frame)
    if (frame.isLost) this.lose(entity)
  }

  private credit({ host, payloadBytes, bits, delayNs }: Waiting, sign: 1 | -1): void {
    this.delivered += sign
    this.wholeBits += sign * (bits + this.gapBits)
    this.payloadBits += sign * 8 * payloadBytes
    this.bytesBy.set(host, (this.bytesBy.get(host) ?? 0) + sign * payloadBytes)
    this.delayNs += sign * delayNs
    const bucket = bucketOf(delayNs)
    this.delays[bucket] = (this.delays[bucket] ?? 0) + sign
  }

  /** A frame can be lost before or after its sender has finished. */
  private lose(entity: EntityId): void {
    const waiting = this.frames.get(entity)
    if (waiting) waiting.isLost = true
    const frame = this.travelling.get(entity)
    if (!frame) return
    this.travelling.delete(entity)
    this.credit(frame, -1)
    this.lost++
  }

  /** A third station that comes first decides nothing. */
  private decide(contest: Contest, winner: EntityId): void {
    if (winner === contest.fresh) this.count(this.captures, contest, 1)
    else if (winner !== contest.loser) this.count(this.contests, contest, -1)
    this.activeContest = null
  }

  private count(list: number[], { collisions }: Contest, by: number): void {
    list[collisions] = (list[collisions] as number) + by
  }

  /** The time in ns during which any station was sending, up to the run's end. */
  busyUntil(endNs: number): number {
    return this.busyNs + (this.open.size > 0 ? this.busyIn(endNs) : 0)
  }

  /** A delay percentile in ns; null if too many frames were dropped or lost. */
  delayBelow(percent: number): number | null {
    let left = ((this.delivered + this.lost + this.abandoned) * percent) / 100
    for (let bucket = 0; bucket < this.delays.length; bucket++) {
      left -= this.delays[bucket] ?? 0
      if (left <= 0 && this.delivered > 0) return lengthOf(bucket)
    }
    return null
  }
}

/** Doublings above 1 ns in sixteenths of their own length. */
function bucketOf(ns: number): number {
  let base = 1
  let bucket = 0
  while (base * 2 <= ns) {
    base *= 2
    bucket += BUCKETS_PER_DOUBLING
  }
  return bucket + Math.floor(((ns - base) / base) * BUCKETS_PER_DOUBLING)
}

function lengthOf(bucket: number): number {
  let base = 1
  let left = bucket
  for (; left >= BUCKETS_PER_DOUBLING; left -= BUCKETS_PER_DOUBLING) base *= 2
  return base + (base * (left + 0.5)) / BUCKETS_PER_DOUBLING
}

const ledgers = new WeakMap<FoldContext, FrameLedger>()

/** The run's ledger: one, however many metrics read it. */
export function ledgerOf(context: FoldContext): FrameLedger {
  let ledger = ledgers.get(context)
  if (!ledger) {
    ledger = new FrameLedger(context)
    ledgers.set(context, ledger)
  }
  return ledger
}
