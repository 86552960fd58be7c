/** The physical signals behind the stage's waves: where each has travelled and where their fronts have met. */
import { Kind } from '../../trace/kinds.ts'
import type { EntityId, RecordIndex } from '../../trace/record.ts'
import { countBelow } from '../../trace/search.ts'
import type { Trace } from '../../trace/trace.ts'
import { meetsOf, type Sent } from '../meets.ts'
import { metresWords } from '../numbers.ts'
import { acrossNs, heldNs, type Line, lineOf } from '../signal.ts'
import { stripsOf } from '../strips.ts'
import type { StageIndex } from './stage-index.ts'
import type { StageMeet, StageRun, StageWave } from './stage-model.ts'

export interface StageSignal extends Sent {
  readonly attempt: EntityId
  readonly open: RecordIndex
  readonly host: EntityId
  readonly source: number
  readonly sending: boolean
}

/** The cable with its partitions after the first `prefix` records, including those that have healed. */
export function lineAt({ trace, setup }: StageRun, index: StageIndex, prefix: number): Line {
  const partitions = index.partitions
    .filter(({ partition }) => partition < prefix)
    .map(({ metre, partition, healed }) => ({
      metre,
      from: trace.time(partition),
      to: healed < prefix ? trace.time(healed) : Number.POSITIVE_INFINITY,
    }))
  return lineOf(setup.cable, partitions)
}

/**
 * The signals still on the cable, oldest first. Earlier signals are included because they may have been in the way
 * when the fronts met.
 */
export function signalsAt(
  run: StageRun,
  index: StageIndex,
  line: Line,
  prefix: number,
  time: number,
): StageSignal[] {
  const { cable } = run.setup
  const longest = (index.longestBits + cable.jamBits) * cable.bitNs + acrossNs(cable)
  const signals: StageSignal[] = []
  for (let i = countBelow(index.transmits, prefix) - 1; i >= 0; i--) {
    const open = index.transmits[i] as RecordIndex
    if (run.trace.time(open) < time - 2 * longest) break
    const repeaterNs = heldNs(cable, index.idle[i] as number)
    signals.push(signalOf(run, line, { open, repeaterNs, prefix, time }))
  }
  return signals.reverse()
}

function signalOf(
  { trace, setup }: StageRun,
  line: Line,
  at: { open: RecordIndex; repeaterNs: number; prefix: number; time: number },
): StageSignal {
  const { open, repeaterNs, prefix, time } = at
  const { jamBits, bitNs } = setup.cable
  const attempt = trace.entity(open)
  const host = trace.field(open, 'transmitOpen', 'sender')
  const close = trace.closeOf(open)
  const from = trace.time(open)
  const jamFrom = jamBegin(trace, attempt, prefix)
  const planned = Number.isFinite(jamFrom)
    ? jamFrom + jamBits * bitNs
    : from + trace.field(open, 'transmitOpen', 'bits') * bitNs
  const sending = close >= prefix
  const to = sending ? Math.max(planned, time) : trace.time(close)
  const source = setup.hosts.find(({ entity }) => entity === host)?.metre ?? 0
  const strips = stripsOf({ source, from, to, jamFrom, repeaterNs }, line)
  return { attempt, open, host, source, from, to, sending, strips }
}

function jamBegin(trace: Trace, attempt: EntityId, prefix: number): number {
  for (const record of trace.recordsOf(attempt, 0, prefix))
    if (trace.kind(record) === Kind.jamOpen) return trace.time(record)
  return Number.POSITIVE_INFINITY
}

/** The points where the fronts of signals still on the cable have met. */
export function meetsAt(
  { trace, setup }: StageRun,
  signals: readonly StageSignal[],
  waves: readonly StageWave[],
  time: number,
): StageMeet[] {
  if (waves.length < 2) return []
  const { cable } = setup
  const seen = new Set(waves.map(({ open }) => open))
  return meetsOf(signals, cable.nsPerMetre, acrossNs(cable))
    .filter((meet) => meet.time <= time && seen.has(meet.left.open) && seen.has(meet.right.open))
    .map(({ left, right, metre, time }) => {
      const [one, other] = [left, right].map(({ host }) => trace.localName(host))
      return {
        key: `${left.open}-${right.open}`,
        metre,
        time,
        says: `Collision: the signals of ${one} and ${other} met at ${metresWords(Math.round(metre))}`,
      }
    })
}
