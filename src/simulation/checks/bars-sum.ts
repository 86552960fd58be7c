import type { Checker, FoldContext, Verdict } from '../trace/fold.ts'
import type { RecordOf } from '../trace/named-record.ts'
import type { EntityId } from '../trace/record.ts'
import { isSend } from './sends.ts'

const PRESET = 'survey'
const PROTOCOL_STAGES: ReadonlySet<string> = new Set([
  'Send',
  'Reply',
  'copy message',
  'protocol out',
  'protocol in',
  'to interface',
  'from interface',
])
const OFF_PATH_STAGES: ReadonlySet<string> = new Set(['after Send', 'after Reply'])

interface Bars {
  hardware: number
  scheduling: number
  protocol: number
  compute: number
  waiting: number
}

/** An uncontended exchange; `spoiled` once contention is detected. */
interface Alone {
  readonly exchange: EntityId
  readonly since: number
  readonly client: EntityId
  readonly server: EntityId
  readonly bars: Bars
  sends: number
  replies: number
  received: boolean
  replied: boolean
  delayingSince: number
  spoiled: boolean
}

interface Burst {
  open: boolean
  since: number
  stage: string
  process: number
}

/** Costs are measured where they are charged. Contended exchanges are skipped. */
export const barsSum: Checker = {
  id: 'bars-sum',
  label: 'latency components add up',
  says: 'Hardware, scheduling, protocol, the server’s own work and its sleep add up to the time of the exchange, to the nanosecond.',
  start(context, verdict) {
    if (!context.setup.costs.some(({ preset }) => preset === PRESET)) return undefined
    new BarsSum(context, verdict)
  },
}

class BarsSum {
  private readonly context: FoldContext
  private readonly verdict: Verdict
  private readonly open = new Map<EntityId, EntityId>()
  /** The last burst of each processor: one object for a processor, since there are millions of bursts. */
  private readonly bursts = new Map<EntityId, Burst>()
  private readonly queuedAt = new Map<EntityId, number>()
  private alone: Alone | null = null

  constructor(context: FoldContext, verdict: Verdict) {
    this.context = context
    this.verdict = verdict
    this.observeExchanges()
    this.observeWork()
    this.observeFrames()
  }

  // The exchange ------------------------------------------------------------------------------------
  private observeExchanges(): void {
    const { context } = this
    context.on('sendOpen', (record) => this.begin(record))
    context.on('sendClose', (record) => {
      this.open.delete(record.entity)
      if (this.alone?.exchange === record.entity) this.judge(this.alone, record)
    })
    context.on('processDestroyed', ({ entity }) => {
      this.spoil()
      for (const [exchange, process] of this.open) {
        if (process === entity) this.open.delete(exchange)
      }
    })
    context.on('received', ({ entity, receiver }) => {
      const { alone } = this
      if (!alone) return
      if (entity !== alone.exchange || receiver !== alone.server || alone.received) this.spoil()
      alone.received = true
    })
    context.on('replied', ({ entity }) => {
      if (this.alone?.exchange === entity) this.alone.replied = true
    })
  }

  private begin({ entity, time, destination }: RecordOf<'sendOpen'>): void {
    const client = this.context.parentOf(entity)
    const quiet = this.open.size === 0 && this.idle()
    this.open.set(entity, client)
    this.spoil()
    this.alone = null
    if (!quiet || destination < 0 || !isSend(this.context, entity)) return
    this.alone = {
      exchange: entity,
      since: time,
      client,
      server: destination,
      bars: { hardware: 0, scheduling: 0, protocol: 0, compute: 0, waiting: 0 },
      sends: 0,
      replies: 0,
      received: false,
      replied: false,
      delayingSince: -1,
      spoiled: false,
    }
  }

  /** No processor has work that could delay an exchange. */
  private idle(): boolean {
    for (const { open, stage } of this.bursts.values())
      if (open && !OFF_PATH_STAGES.has(stage)) return false
    return true
  }

  private spoil(): void {
    if (this.alone) this.alone.spoiled = true
  }

  private judge(alone: Alone, { time, result, index }: RecordOf<'sendClose'>): void {
    this.alone = null
    const { sends, replies, spoiled, bars } = alone
    if (spoiled || result !== 'replied' || sends > 1 || sends !== replies) return
    this.verdict.exercised()
    const took = time - alone.since
    const { hardware, scheduling, protocol, compute, waiting } = bars
    const sum = hardware + scheduling + protocol + compute + waiting
    if (sum === took) return
    this.verdict.broken(
      `${this.context.nameOf(alone.exchange)} took ${took} ns, but its parts add up to ${sum} ns: hardware ${hardware}, scheduling ${scheduling}, protocol ${protocol}, work ${compute}, sleep ${waiting}.`,
      index,
    )
  }

  // Processors --------------------------------------------------------------------------------------
  private observeWork(): void {
    const { context } = this
    context.on('burstOpen', ({ entity, time, owner, stage }) => {
      const burst = this.bursts.get(entity)
      if (!burst) this.bursts.set(entity, { open: true, since: time, stage, process: owner })
      else {
        burst.open = true
        burst.since = time
        burst.stage = stage
        burst.process = owner
      }
    })
    context.on('burstClose', ({ entity, time }) => {
      const burst = this.bursts.get(entity)
      if (!burst?.open) return
      burst.open = false
      if (this.alone) this.charge(this.alone, burst, time)
    })
    context.on('change:queueLength', ({ after }) => {
      if (after > 0) this.spoil()
    })
    context.on('change:state', (record) => {
      if (this.alone) this.moved(this.alone, record)
    })
  }

  private charge(alone: Alone, { since, stage, process }: Burst, time: number): void {
    const { bars } = alone
    if (OFF_PATH_STAGES.has(stage)) return
    if (process >= 0) {
      if (process !== alone.server || alone.replied) this.spoil()
      bars.compute += time - since
    } else if (stage === 'switch') bars.scheduling += time - since
    else if (PROTOCOL_STAGES.has(stage)) bars.protocol += time - since
    else this.spoil()
  }

  private moved(alone: Alone, { entity, before, after, time }: RecordOf<'change:state'>): void {
    if (entity === alone.client) return
    if (entity !== alone.server) return this.spoil()
    if (alone.replied) {
      if (after !== 'receiving') this.spoil()
    } else if (!alone.received) {
      const wakes =
        (before === 'receiving' && after === 'ready') || (before === 'ready' && after === 'running')
      if (!wakes) this.spoil()
    } else if (after === 'delaying') alone.delayingSince = time
    else if (before === 'delaying') alone.bars.waiting += time - alone.delayingSince
  }

  // Frames ------------------------------------------------------------------------------------------
  private observeFrames(): void {
    const { context } = this
    context.on('packetOut', ({ entity, packetType }) => {
      const { alone } = this
      if (!alone) return
      const own = context.parentOf(entity) === alone.exchange
      if (own && packetType === 'SEND') alone.sends++
      else if (own && packetType === 'REPLY') alone.replies++
      else this.spoil()
    })
    context.on('frameQueued', ({ entity, time }) => {
      if (this.alone) this.queuedAt.set(entity, time)
    })
    context.on('handed', ({ entity, time }) => {
      const { alone } = this
      if (!alone) return
      const queued = this.queuedAt.get(entity)
      this.queuedAt.delete(entity)
      if (queued === undefined || context.parentOf(entity) !== alone.exchange) this.spoil()
      else alone.bars.hardware += time - queued
    })
  }
}
