/** The state of a network interface: the signal at its tap, its activity and its buffer use. */
import { Field, NIC_STATES } from '../../trace/fields.ts'
import type { EntityId } from '../../trace/record.ts'
import type { HostSetup } from '../../trace/setup.ts'
import type { Trace } from '../../trace/trace.ts'
import { covers, isAt } from '../strips.ts'
import { addressedTo } from './destination.ts'
import type { Moment } from './moment.ts'
import type { InterfaceWord, StageInterface, StageWave } from './stage-model.ts'

export function interfaceAt(moment: Moment, host: HostSetup, on: boolean): StageInterface {
  return new InterfaceNow(moment, host, on)
}

/** With hundreds of hosts only the signal at each tap is drawn, so the rest is computed on demand. */
class InterfaceNow implements StageInterface {
  readonly entity: EntityId
  readonly total: number
  readonly hears: StageInterface['hears']
  private readonly moment: Moment
  private readonly host: HostSetup
  private readonly on: boolean
  /** The signals of other hosts at this tap. */
  private readonly others: readonly StageWave[]

  constructor(moment: Moment, host: HostSetup, on: boolean) {
    this.moment = moment
    this.host = host
    this.on = on
    this.entity = host.interface
    this.total = host.buffers
    const { waves, time, run } = moment
    const { nsPerMetre } = run.setup.cable
    this.others = waves.filter(
      (its) => its.host !== host.entity && isAt(its.strips, nsPerMetre, time, host.metre),
    )
    const own = waves.find((its) => its.host === host.entity && its.sending)
    const wave = own ?? this.others[0]
    const isGarbled = this.others.length + (own ? 1 : 0) > 1
    this.hears = !wave || !on ? null : isGarbled ? 'garbled' : wave.hue
  }

  get used(): number {
    return this.on ? this.valueOf(Field.buffersUsed) : 0
  }
  get queue(): number {
    return this.on ? this.valueOf(Field.transmitQueue) : 0
  }
  get word(): InterfaceWord {
    const { host, others, moment } = this
    const nic = this.on ? (NIC_STATES[this.valueOf(Field.nicState)] ?? 'quiet') : 'off'
    const isFull = this.used >= host.buffers
    return wordOf(nic, others.length, isForUs(moment.run.trace, others, host), isFull, host.buffers)
  }
  get filling(): number {
    const { moment, host, others } = this
    return this.on ? fillingAt(moment, host, others, (field) => this.valueOf(field)) : 0
  }

  private valueOf(field: number): number {
    return this.moment.run.trace.value(this.entity, field, this.moment.prefix) ?? 0
  }
}

function isForUs(trace: Trace, others: readonly StageWave[], { entity }: HostSetup): boolean {
  return others.length === 1 && addressedTo(trace, others[0] as StageWave, entity)
}

/** The fraction of a frame for this host that has passed its tap into a free buffer. */
function fillingAt(
  { run, time }: Moment,
  host: HostSetup,
  others: readonly StageWave[],
  fieldOf: (field: number) => number,
): number {
  const [first] = others
  if (!first || !isForUs(run.trace, others, host)) return 0
  const isQuiet = (NIC_STATES[fieldOf(Field.nicState)] ?? 'quiet') === 'quiet'
  if (!isQuiet || fieldOf(Field.buffersUsed) >= host.buffers) return 0
  const { nsPerMetre } = run.setup.cable
  const held = first.strips.find((its) => covers(its, nsPerMetre, time, host.metre))?.held ?? 0
  const begun = first.from + held + Math.abs(first.source - host.metre) * nsPerMetre
  return Math.min(1, Math.max(0.05, (time - begun) / Math.max(1, first.to - first.from)))
}

function wordOf(
  nic: (typeof NIC_STATES)[number],
  heard: number,
  forUs: boolean,
  noRoom: boolean,
  buffers: number,
): InterfaceWord {
  if (nic === 'backing-off') return 'backing off'
  if (nic !== 'quiet') return nic
  const full: InterfaceWord = buffers === 2 ? 'both full' : 'full'
  if (heard > 1) return 'garbled'
  if (heard === 1) {
    if (!forUs) return 'not for me'
    return noRoom ? full : 'receiving'
  }
  return noRoom ? full : 'quiet'
}
