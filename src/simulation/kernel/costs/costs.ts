/**
 * Processor costs, as one table of stages for each preset. No source says which work is off the critical path, so it is
 * calibrated here against both elapsed and processor times.
 *
 * The SUN presets combine V's published figures (Cheriton and Zwaenepoel 1983): half a local exchange for each process,
 * the network penalty P(n) for each packet, and a protocol residue of 0.58 ms for each exchange. The extra cost of data
 * transfer is fitted to a 1 KB MoveTo and a 512-byte page access at 10 MHz.
 */
import type { CostRow } from '../../trace/setup.ts'

/** Where a cost comes from, and its provenance code (see analysis/wording/provenance.ts). */
export interface Origin {
  readonly source: string
  readonly tag: string
}
export interface Stage extends Origin {
  readonly name: string
  readonly nanos: number
  readonly nanosPerByte: number
  readonly onPath: boolean
}

export interface ProcessorPreset {
  readonly name: string
  readonly label: string
  /** The traps of Send and Reply, and copying a message between address spaces. */
  readonly send: Stage
  readonly reply: Stage
  readonly copyMessage: Stage
  /** A context switch. */
  readonly switch: Stage
  readonly protocolOut: Stage
  readonly protocolIn: Stage
  readonly toInterface: Stage
  readonly fromInterface: Stage
  /** Processor work that overlaps with the rest of the exchange. */
  readonly afterSend: Stage
  readonly afterReply: Stage
  /** The trap of a MoveTo or MoveFrom, and the sending kernel's work for each of its packets. */
  readonly move: Stage
  readonly movePacket: Stage
  /** Handling a segment that is piggybacked on a Send or Reply. */
  readonly segment: Stage
  /** Copying between two address spaces on one host. */
  readonly copyBytes: Stage
  /** Per-byte work off the critical path for a move, at the caller's kernel and at the other one. */
  readonly afterMove: Stage
  readonly afterMoved: Stage
  /** Per-byte work off the critical path for a piggybacked segment, at the client and at the server. */
  readonly afterSegment: Stage
  readonly afterSegmentReply: Stage
  /** Whether the processor busy-waits while each packet of a move is transmitted. */
  readonly busyWaits: boolean
  /** Hardware latency at each end, which uses no processor time. */
  readonly interface: Stage
  /** The size of a header and a message on the wire. */
  readonly packetBytes: number
}

export function stage(
  name: string,
  micros: number,
  onPath: boolean,
  source: string,
  tag: string,
  nanosPerByte = 0,
): Stage {
  return { name, nanos: Math.round(micros * 1000), nanosPerByte, onPath, source, tag }
}

/** The link overhead of a 3 Mb frame. P(n) includes it, but the wire model already charges it, so it is subtracted. */
const LINK_OVERHEAD_MICROS = 49 * 0.34

interface SunFigures {
  readonly name: string
  readonly label: string
  /** Local Send-Receive-Reply, µs. */
  readonly localMicros: number
  /** P(n) = slope · n + fixed, in µs for n bytes. */
  readonly slope: number
  readonly fixed: number
  readonly clientCpuMicros: number
  readonly serverCpuMicros: number
}

const RESIDUE_MICROS = 580
/** The most data that one packet carries in addition to its header and message. */
export const SEGMENT_BYTES_MAX = 1024

/** Times at 10 MHz from Tables 5-2 and 6-1, µs. Other clocks scale with their local exchange time. */
const LOCAL_10 = 770
const MOVE_LOCAL_10 = 950
const MOVE_REMOTE_10 = 8000
const PAGE_LOCAL_10 = 1310
const WIRE_MICROS_PER_BYTE = 8 * 0.34
const PACKET_BYTES = 64

function sun(figures: SunFigures): ProcessorPreset {
  const perByte = ((figures.slope - WIRE_MICROS_PER_BYTE) / 2) * 1000
  const interfaceFixed = (figures.fixed - LINK_OVERHEAD_MICROS) / 2
  const interfaceMicros = interfaceFixed + (perByte * PACKET_BYTES) / 1000
  const onPath = figures.localMicros / 2 + RESIDUE_MICROS / 2 + 2 * interfaceMicros
  const quarter = RESIDUE_MICROS / 4
  const local = 'half of a local exchange, divided between trap, copy and switch'
  const residue = 'protocol residue of an exchange, a quarter of 0.58 ms'
  const penalty = 'network penalty P(n) less the wire, half at each end'
  return {
    name: figures.name,
    label: figures.label,
    interface: stage('interface, each end', 0, true, penalty, 'F †'),
    packetBytes: PACKET_BYTES,
    send: stage('Send', figures.localMicros * 0.22, true, local, 'F †'),
    reply: stage('Reply', figures.localMicros * 0.22, true, local, 'F †'),
    copyMessage: stage('copy message', figures.localMicros * 0.03, true, local, 'F †'),
    switch: stage('switch', figures.localMicros * 0.25, true, local, 'F †'),
    protocolOut: stage('protocol out', quarter, true, residue, 'D †'),
    protocolIn: stage('protocol in', quarter, true, residue, 'D †'),
    toInterface: stage('to interface', interfaceFixed, true, penalty, 'F †', perByte),
    fromInterface: stage('from interface', interfaceFixed, true, penalty, 'F †', perByte),
    afterSend: stage(
      'after Send',
      figures.clientCpuMicros - onPath,
      false,
      'client processor time less what is on the path',
      'F †',
    ),
    afterReply: stage(
      'after Reply',
      figures.serverCpuMicros - onPath,
      false,
      'server processor time less what is on the path',
      'F †',
    ),
    ...moving(figures.localMicros),
  }
}

/** P(n) at 10 MHz of a full data packet and of its acknowledgement, µs. */
const MOVE_PENALTY_10 = 5.4 * (SEGMENT_BYTES_MAX + 2 * PACKET_BYTES) + 2 * 251
/**
 * Off-path processor time, µs: the published client and server times for a 1 KB MoveTo (3.17 and 4.95 ms) and a page
 * access (2.54 and 3.30 ms), less the work on the critical path.
 */
const OFF_PATH = { move: 2180, moved: 1100, segment: 340, segmentReply: 750 }

/** Derives the data transfer stages for a processor whose local exchange takes `localMicros`. */
function moving(localMicros: number): MoveStages {
  const of10 = localMicros / LOCAL_10
  const trap = LOCAL_10 * 0.22
  const perByte = (MOVE_LOCAL_10 - trap) / SEGMENT_BYTES_MAX
  const page = PAGE_LOCAL_10 - LOCAL_10 - 512 * perByte
  const packet =
    MOVE_REMOTE_10 - MOVE_PENALTY_10 - trap - 3 * (RESIDUE_MICROS / 4) - LOCAL_10 * 0.25
  const moved =
    'MoveTo of 1 KB, 8.00 ms, less P(n) of two packets, trap, three protocol stages, switch'
  const pageSource = 'local page access, 1.31 ms, less an exchange and the copy of 512 bytes'
  const cpu = (of: string) =>
    `processor time of ${of} less the critical path, per byte; scaled with the network’s bit time (our assumption)`
  const each = (micros: number, bytes: number) => (micros * 1000 * of10) / bytes
  return {
    move: stage('Move', trap * of10, true, 'as the trap of a Send', 'D †'),
    movePacket: stage('packet of a move', packet * of10, true, moved, 'F †'),
    segment: stage('segment', page * of10, true, pageSource, 'F †'),
    copyBytes: stage(
      'copy bytes',
      0,
      true,
      'local MoveTo of 1 KB, 0.95 ms, less the trap',
      'F †',
      perByte * 1000 * of10,
    ),
    afterMove: stage(
      'after packet',
      0,
      false,
      cpu('a server that moves 1 KB'),
      'F †',
      each(OFF_PATH.move, SEGMENT_BYTES_MAX),
    ),
    afterMoved: stage(
      'after packet in',
      0,
      false,
      cpu('its client'),
      'F †',
      each(OFF_PATH.moved, SEGMENT_BYTES_MAX),
    ),
    afterSegment: stage(
      'after page',
      0,
      false,
      cpu('a client that reads or writes a page'),
      'F †',
      each(OFF_PATH.segment, 512),
    ),
    afterSegmentReply: stage(
      'after page reply',
      0,
      false,
      cpu('its server'),
      'F †',
      each(OFF_PATH.segmentReply, 512),
    ),
    busyWaits: false,
  }
}

type MoveStages = Pick<
  ProcessorPreset,
  | 'move'
  | 'movePacket'
  | 'segment'
  | 'copyBytes'
  | 'afterMove'
  | 'afterMoved'
  | 'afterSegment'
  | 'afterSegmentReply'
  | 'busyWaits'
>

/**
 * The costs reported of Zwaenepoel 1985: copying takes 1.35 ms for a 1 KB packet and 0.17 ms for an acknowledgement,
 * there is no protocol work, and the processor busy-waits during transmission.
 */
function copyCostsOf1985(): ProcessorPreset {
  const base = sun({ ...SUN_10, name: 'sun85', label: 'SUN, copy costs of 1985' })
  const source = 'Zwaenepoel 1985: 1.35 ms a packet of 1 KB, 0.17 ms an acknowledgement'
  const perByte = (1350 - 170) / SEGMENT_BYTES_MAX
  const fixed = 170 - perByte * PACKET_BYTES
  const none = (name: string) => stage(name, 0, true, source, 'M †')
  const copy = (name: string) => stage(name, fixed, true, source, 'M †', perByte * 1000)
  return {
    ...base,
    toInterface: copy('to interface'),
    fromInterface: copy('from interface'),
    protocolOut: none('protocol out'),
    protocolIn: none('protocol in'),
    movePacket: none('packet of a move'),
    segment: none('segment'),
    copyBytes: none('copy bytes'),
    afterSend: none('after Send'),
    afterReply: none('after Reply'),
    afterMove: none('after packet'),
    afterMoved: none('after packet in'),
    afterSegment: none('after page'),
    afterSegmentReply: none('after page reply'),
    busyWaits: true,
  }
}

const SUN_10: SunFigures = {
  name: 'sun10',
  label: 'SUN, 10 MHz',
  localMicros: LOCAL_10,
  slope: 5.4,
  fixed: 251,
  clientCpuMicros: 1440,
  serverCpuMicros: 1790,
}

export const SUN_PRESETS: Readonly<Record<string, ProcessorPreset>> = {
  sun10: sun(SUN_10),
  sun8: sun({
    name: 'sun8',
    label: 'SUN, 8 MHz',
    localMicros: 1000,
    slope: 6.4,
    fixed: 390,
    clientCpuMicros: 1790,
    serverCpuMicros: 2300,
  }),
  sun85: copyCostsOf1985(),
}

/** The size of an IP header, and the share that such headers add to an exchange (published: about 20 %). */
const IP_HEADER_BYTES = 20
const IP_OVERHEAD = 0.2

/** Adds IP-like headers. What the longer packets leave of the 20 % is charged to the protocol stages. */
export function withIpHeaders(preset: ProcessorPreset): ProcessorPreset {
  const perByte = preset.toInterface.nanosPerByte + preset.fromInterface.nanosPerByte
  const wire = WIRE_MICROS_PER_BYTE * 1000
  const packet =
    preset.toInterface.nanos + preset.fromInterface.nanos + (perByte + wire) * PACKET_BYTES
  const local = 2 * (preset.send.nanos + preset.copyMessage.nanos + preset.switch.nanos)
  const exchange = local + RESIDUE_MICROS * 1000 + 2 * packet
  const longer = 2 * IP_HEADER_BYTES * (perByte + wire)
  const each = Math.round((exchange * IP_OVERHEAD - longer) / 4)
  const withOverhead = (of: Stage): Stage => ({
    ...of,
    nanos: of.nanos + each,
    source: `${of.source}; with IP headers an exchange costs 20 % more`,
  })
  return {
    ...preset,
    label: `${preset.label}, headers like IP’s`,
    packetBytes: preset.packetBytes + IP_HEADER_BYTES,
    protocolOut: withOverhead(preset.protocolOut),
    protocolIn: withOverhead(preset.protocolIn),
    movePacket: withOverhead(preset.movePacket),
  }
}

/** Bit time of the network on which the SUN's processor times were measured, ns. */
const MEASURED_BIT_NS = 340

/**
 * The per-byte off-path cost is processor time that was measured while the data was on the 3 Mb/s wire and that
 * delayed nothing. We model it as servicing the interface during transmission, so it scales with the bit time.
 * Held constant, it would outlast a faster wire and become a bottleneck that no measurement shows.
 */
export function atBitTime(preset: ProcessorPreset, bitNs: number): ProcessorPreset {
  const scaled = (of: Stage): Stage => ({
    ...of,
    nanosPerByte: of.nanosPerByte * (bitNs / MEASURED_BIT_NS),
  })
  return {
    ...preset,
    afterMove: scaled(preset.afterMove),
    afterMoved: scaled(preset.afterMoved),
    afterSegment: scaled(preset.afterSegment),
    afterSegmentReply: scaled(preset.afterSegmentReply),
  }
}

export const PROCESSOR_NAMES: readonly string[] = [...Object.keys(SUN_PRESETS), 'survey']

export function costOf(of: Stage, bytes = 0): number {
  return of.nanos + Math.round(of.nanosPerByte * bytes)
}

export function costRows(preset: ProcessorPreset): CostRow[] {
  const stages = [
    preset.send,
    preset.reply,
    preset.copyMessage,
    preset.switch,
    preset.protocolOut,
    preset.protocolIn,
    preset.toInterface,
    preset.fromInterface,
    preset.afterSend,
    preset.afterReply,
    preset.move,
    preset.movePacket,
    preset.segment,
    preset.copyBytes,
    preset.afterMove,
    preset.afterMoved,
    preset.afterSegment,
    preset.afterSegmentReply,
    preset.interface,
  ]
  return stages
    .filter((row) => row.nanos > 0 || row.nanosPerByte > 0)
    .map((row) => ({
      stage: row.name,
      owner: row === preset.interface ? 'interface' : 'kernel',
      nanos: row.nanos,
      nanosPerByte: Math.round(row.nanosPerByte),
      onPath: row.onPath,
      preset: preset.name,
      source: row.source,
      tag: row.tag,
    }))
}
