/**
 * Costs of the Camelot measurements: 10 ms for a datagram between processes and 1.5 ms for a local message. These are
 * Duchamp's figures (RT/Mach, 1989), recalled and not checked. The division among the stages is ours.
 */
import type { Origin, ProcessorPreset } from './costs.ts'
import { presetFromBudget } from './survey-costs.ts'

const DATAGRAM_MICROS = 10_000
const LOCAL_MICROS = 1500
/** The wire time of 64 bytes and a preamble. */
const WIRE_MICROS = 57.6

const FITTED: Origin = {
  source: 'Camelot on the RT: datagram 10 ms, local message 1.5 ms; the division is ours',
  tag: '[MEM] †',
}

export const CAMELOT: ProcessorPreset = {
  ...presetFromBudget(
    {
      hardwareMicros: WIRE_MICROS,
      schedulingMicros: LOCAL_MICROS,
      protocolMicros: DATAGRAM_MICROS - WIRE_MICROS - LOCAL_MICROS,
    },
    WIRE_MICROS * 1000,
    () => FITTED,
  ),
  name: 'camelot',
  label: 'Costs: Camelot on the RT',
  packetBytes: 64,
}
