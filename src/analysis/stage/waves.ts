import { EntityType } from '../../trace/entities.ts'
import { Kind, PACKET_NAMES, PacketType } from '../../trace/kinds.ts'
import { type EntityId, NONE } from '../../trace/record.ts'
import type { CableSetup } from '../../trace/setup.ts'
import type { Trace } from '../../trace/trace.ts'
import { copyOf, frameName, frameShort, goesBack, groupName, isAnswer } from '../names.ts'
import { metresWords } from '../numbers.ts'
import { runOf } from '../strips.ts'
import { bandsOf } from './bands.ts'
import { duration } from './durations.ts'
import { groupAskedBy } from './sent-to.ts'
import type { StageSignal } from './signals.ts'
import type { Band, StageRun, StageWave, WaveHue } from './stage-model.ts'

/** The type number of the packet in a frame, or 0 if it carries none. */
export function packetTypeOf(trace: Trace, frame: EntityId): number {
  for (const record of trace.recordsOf(frame))
    if (trace.kind(record) === Kind.packetOut)
      return PACKET_NAMES.indexOf(trace.field(record, 'packetOut', 'packetType'))
  return 0
}

export function hueOf(packetType: number): WaveHue {
  if (packetType === 0) return 'other'
  return isAnswer(packetType) ? 'reply' : 'request'
}

/** Whether a load source generated the frame, in which case it belongs to no exchange. */
function isOfStation(trace: Trace, frame: EntityId): boolean {
  return trace.typeOf(trace.parentOf(frame)) === EntityType.host
}

/** The packet's name, such as `SEND`, or the frame's, such as `frame 3`, if it carries no packet. */
export function packetName(trace: Trace, frame: EntityId): string {
  const name = PACKET_NAMES[packetTypeOf(trace, frame)]
  return name ? name : frameShort(trace, frame)
}

/** The waves of the signals that are still on the cable. */
export function wavesOf(run: StageRun, signals: readonly StageSignal[], time: number): StageWave[] {
  const { nsPerMetre } = run.setup.cable
  return signals.flatMap((signal) => {
    const bands = bandsOf(signal.strips, nsPerMetre, time)
    return bands.length > 0 ? [waveOf(run, signal, bands, time)] : []
  })
}

function waveOf(
  { trace, setup }: StageRun,
  signal: StageSignal,
  bands: readonly Band[],
  time: number,
): StageWave {
  const { to, sending } = signal
  const frame = trace.within(signal.attempt, EntityType.frame)
  const hostName = trace.localName(signal.host)
  const packetType = packetTypeOf(trace, frame)
  const group = groupAskedBy(trace, frame, packetType)
  return {
    ...signal,
    frame,
    hostName,
    hue: hueOf(packetType),
    packet: packetName(trace, frame),
    many: group !== NONE,
    bands,
    title: `${titleOf(trace, frame, packetType, hostName)}${group === NONE ? '' : ` to group ${groupName(trace, group)}`}`,
    detail: `${detailOf(signal, setup.cable, time)} ${
      sending
        ? `Its last bit leaves ${hostName} in ${duration(to - time)}.`
        : `Its last bit left ${hostName} ${duration(time - to)} ago.`
    }`,
  }
}

function titleOf(trace: Trace, frame: EntityId, packetType: number, hostName: string): string {
  if (isOfStation(trace, frame)) return frameName(trace, frame)
  const name = packetName(trace, frame)
  const process = trace.within(frame, EntityType.process)
  if (process === NONE) return `${name} from ${hostName}`
  const { copy } = copyOf(trace, frame)
  // A move has many packets, and the later ones are not retransmissions of the first.
  const word = packetType === PacketType.DATA ? 'packet' : 'copy'
  const which = copy > 1 ? `, ${word} ${copy}` : ''
  if (hueOf(packetType) === 'reply' || goesBack(trace, frame))
    return `${name} from ${hostName} to ${trace.nameOf(process)}${which}`
  return `${name} from ${trace.nameOf(process)}${which}`
}

function detailOf(signal: StageSignal, { metres, nsPerMetre }: CableSetup, time: number): string {
  const { source, from, strips } = signal
  const age = `Started ${duration(time - from)} ago`
  const left = { end: source, run: runOf(strips, -1, nsPerMetre, time) }
  const right = { end: metres - source, run: runOf(strips, 1, nsPerMetre, time) }
  const [near, far] = left.end < right.end ? [left, right] : [right, left]
  const words = ({ run }: typeof near): string => metresWords(Math.round(run))
  if (near.run >= near.end && far.run >= far.end) return `${age}; has reached both ends.`
  if (near.run === far.run) return `${age}, ${words(near)} each way.`
  if (near.run >= near.end) return `${age}, ${words(far)} one way, past the near end.`
  return `${age}, ${words(far)} one way, ${words(near)} the other.`
}
