/**
 * Costs of Amoeba on the 68020, fitted to two published figures: a null call takes 1.4 ms, and throughput is 677 KB/s.
 * The division among the stages is ours.
 */
import { type Origin, type ProcessorPreset, stage } from './costs.ts'
import { presetFromBudget } from './survey-costs.ts'

/** One leg is half a null call. Its wire time is that of 64 bytes and a preamble. */
const LEG_MICROS = 700
const WIRE_MICROS = 57.6
const SCHEDULING_MICROS = 240
/** The cost at each end that gives 677 KB/s when added to the wire time. */
const NANOS_PER_BYTE = 338
/** A local call takes 0.8 ms with 4 bytes and 7.1 ms with 30,000 (recalled). */
const LOCAL_NANOS_PER_BYTE = (7_100_000 - 800_000) / 30_000

const FITTED: Origin = {
  source: 'Amoeba: null call 1.4 ms, 677 KB/s; the division among stages is ours',
  tag: '[ABS] †',
}

const base = presetFromBudget(
  {
    hardwareMicros: WIRE_MICROS,
    schedulingMicros: SCHEDULING_MICROS,
    protocolMicros: LEG_MICROS - WIRE_MICROS - SCHEDULING_MICROS,
  },
  WIRE_MICROS * 1000,
  () => FITTED,
)

export const AMOEBA: ProcessorPreset = {
  ...base,
  name: 'amoeba',
  label: 'Costs: Amoeba on the 68020',
  packetBytes: 64,
  copyBytes: stage(
    'copy bytes',
    0,
    true,
    'Amoeba: local call of 30,000 bytes, 7.1 ms, less a null call, 0.8 ms',
    '[MEM✓] †',
    LOCAL_NANOS_PER_BYTE,
  ),
  toInterface: { ...base.toInterface, nanosPerByte: NANOS_PER_BYTE },
  fromInterface: { ...base.fromInterface, nanosPerByte: NANOS_PER_BYTE },
}
