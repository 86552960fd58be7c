import { EntityType } from '../../trace/entities.ts'
import { Field, PROCESS_STATES, type ProcessState, SEND_SEEN } from '../../trace/fields.ts'
import { Kind } from '../../trace/kinds.ts'
import { type EntityId, NONE } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import { servedBy } from '../served.ts'
import type { Moment } from './moment.ts'
import { pipeAt, type StagePipe } from './pipes.ts'
import type { ChipState, StageProcess } from './stage-model.ts'

/**
 * The chip and label for each kernel state. A kernel knows only that a process awaits a reply. Whether the destination
 * has Received the Send is known only in the global view.
 */
const CHIPS: Record<ProcessState, readonly [ChipState, string]> = {
  none: ['waiting', 'not started'],
  ready: ['ready', 'ready'],
  running: ['running', 'running'],
  receiving: ['receive', 'receive-blocked'],
  'awaiting-reply': ['send', 'send-blocked'],
  delaying: ['waiting', 'sleeping'],
  'get-reply': ['reply', 'waits for replies'],
  moving: ['send', 'moving data'],
  frozen: ['suspended', 'frozen'],
  suspended: ['suspended', 'suspended'],
  dead: ['dead', 'ended'],
  blocked: ['waiting', 'blocked'],
  'on-disk': ['waiting', 'waits for its disk'],
}

export function processAt(moment: Moment, entity: EntityId, powered: boolean): StageProcess {
  return new ProcessNow(moment, entity, powered)
}

/** With hundreds of hosts only the process states are drawn, so the rest is computed on demand. */
class ProcessNow implements StageProcess {
  readonly entity: EntityId
  readonly state: ChipState
  readonly word: string
  private readonly moment: Moment
  private readonly powered: boolean

  constructor(moment: Moment, entity: EntityId, powered: boolean) {
    this.moment = moment
    this.entity = entity
    this.powered = powered
    const kernelState = this.kernelState
    const seen = SEND_SEEN[this.valueOf(Field.sendSeen) ?? 0]
    let [state, word] = CHIPS[kernelState]
    if (kernelState === 'awaiting-reply' && seen === 'reply-blocked')
      [state, word] = ['reply', 'reply-blocked']
    if (!powered && state !== 'waiting') [state, word] = ['dead', 'lost']
    this.state = state
    this.word = word
  }

  get name(): string {
    return this.trace.localName(this.entity)
  }
  get queue(): number {
    return this.lives ? (this.valueOf(Field.queueLength) ?? 0) : 0
  }
  get serves(): string {
    return this.powered ? clientOf(this.trace, this.entity, this.moment.prefix) : ''
  }
  get pipe(): StagePipe | null {
    const { index, prefix } = this.moment
    return pipeAt(this.trace, index, this.entity, prefix, this.lives)
  }
  get token(): boolean {
    return this.lives && this.valueOf(Field.tokenHeld) === 1
  }
  get asks(): string {
    const isAsking = this.powered && isBlocked(this.kernelState)
    return isAsking ? askedBy(this.trace, this.entity, this.moment.prefix) : ''
  }

  private get trace(): Trace {
    return this.moment.run.trace
  }
  private get kernelState(): ProcessState {
    return PROCESS_STATES[this.valueOf(Field.state) ?? 0] ?? 'none'
  }
  private get lives(): boolean {
    return this.powered && this.state !== 'dead'
  }
  private valueOf(field: number): number | undefined {
    return this.trace.value(this.entity, field, this.moment.prefix)
  }
}

function isBlocked(state: ProcessState): boolean {
  return state === 'awaiting-reply' || state === 'get-reply' || state === 'moving'
}

/** The name of the destination of the Send on which a process is blocked. */
function askedBy(trace: Trace, entity: EntityId, prefix: number): string {
  const exchange = trace.value(entity, Field.awaits, prefix)
  if (exchange === undefined || exchange < 0) return ''
  for (const record of trace.recordsOf(exchange, 0, prefix))
    if (trace.kind(record) === Kind.sendOpen) {
      const destination = trace.field(record, 'sendOpen', 'destination')
      return destination < 0 ? '' : trace.nameOf(destination)
    }
  return ''
}

function clientOf(trace: Trace, entity: EntityId, prefix: number): string {
  const exchange = servedBy(trace, entity, prefix)
  if (exchange === NONE) return ''
  const client = trace.within(exchange, EntityType.process)
  return client === NONE ? '' : trace.nameOf(client)
}

/** Processes that the document declares (`cast`) are always shown. Others are shown while they are alive. */
export function isSeen(trace: Trace, entity: EntityId, prefix: number, cast: boolean): boolean {
  if (cast) return true
  const state = PROCESS_STATES[trace.value(entity, Field.state, prefix) ?? 0]
  return state !== 'none' && state !== 'dead'
}
