/** A run's frames as pcapng: one packet for each transmission that its sender completed. */

import { strToU8 } from 'fflate'
import { readStrip } from '../../analysis/inspector/byte-strip.ts'
import { concatenate } from '../../base/concatenate.ts'
import { columnWord } from '../../simulation/trace/columns.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { networkOfFrame, networksOf } from '../../simulation/trace/networks.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { fieldsComment } from './dissector.ts'

const Block = { section: 0x0a0d0d0a, interface: 1, packet: 6 } as const
const Option = { comment: 1, interfaceName: 2, application: 4, timeResolution: 9 } as const
const BYTE_ORDER = 0x1a2b3c4d
const LINKTYPE_ETHERNET = 1
/** IEEE's EtherType for local experiments, for every frame that is not V's. */
const OTHER_TYPE = [0x88, 0xb5]
const NO_ADDRESS = [0, 0, 0, 0, 0, 0]
const HEADER_BYTES = 14
const WORD = 0x1_0000_0000
const MISHAPS: ReadonlyMap<number, string> = new Map([
  [Kind.lost, 'lost'],
  [Kind.damaged, 'damaged'],
  [Kind.overrun, 'dropped (no buffer)'],
])
const MISHAPS_MAX = 8

/** Parts of the file, in order: `new Blob([...pcapng(trace, setup)])`. */
export function* pcapng(trace: Trace, setup: RunSetup): Generator<Uint8Array<ArrayBuffer>> {
  const { id, revision } = setup.scenario
  // Version 1.0, section length not given.
  yield block(Block.section, [
    words(BYTE_ORDER, 1, -1, -1),
    option(Option.comment, `Simulated: ${id}, revision ${revision}`),
    option(Option.application, 'One Machine'),
  ])
  const networks = networksOf(setup)
  for (const { name, label } of networks)
    yield block(Block.interface, [
      words(LINKTYPE_ETHERNET, 0),
      option(Option.interfaceName, setup.networks ? `${name}: ${label}` : label),
      option(Option.timeResolution, Uint8Array.of(9)),
    ])
  const addresses = new Map(
    setup.hosts.map(({ entity, address }) => [
      entity,
      mac((address.match(/[0-9a-f]{2}/gi) ?? []).map((hex) => Number.parseInt(hex, 16))),
    ]),
  )
  const hostAt = new Map(
    setup.hosts.map(({ entity, name }) => [addresses.get(entity)?.join(), name]),
  )
  for (let index = 0; index < trace.length; index++) {
    if (trace.kind(index) === Kind.messageSent) yield* protocolPackets(trace, index, addresses)
    if (trace.kind(index) !== Kind.transmitOpen) continue
    const close = trace.closeOf(index)
    if (close === NONE || trace.b(close) !== 0) continue
    const frame = trace.parentOf(trace.entity(index))
    const records = trace.recordsOf(frame)
    const queued =
      records.findLast((each) => each < index && trace.kind(each) === Kind.frameQueued) ?? NONE
    const [from, to] = [trace.b(index), addressee(trace, records)]
    const header = (): Uint8Array =>
      concatenate([addresses.get(to) ?? NO_ADDRESS, addresses.get(from) ?? NO_ADDRESS, OTHER_TYPE])
    const recorded = ethernetFrame(trace, setup, queued, header)
    const data = recorded ?? header()
    const length = recorded?.length ?? HEADER_BYTES + trace.a(queued)
    const time = trace.time(index)
    const mishaps = records
      .filter((each) => each > index && MISHAPS.has(trace.kind(each)))
      .slice(0, MISHAPS_MAX)
      .map(
        (each) =>
          `${MISHAPS.get(trace.kind(each))} at ${columnWord(trace, each, 'a') || 'all receivers'}`,
      )
    yield block(Block.packet, [
      words(
        setup.networks ? networks.indexOf(networkOfFrame(trace, setup, frame)) : 0,
        Math.floor(time / WORD),
        time % WORD,
        data.length,
        length,
      ),
      padded(data),
      option(Option.comment, [trace.nameOf(frame), ...mishaps].join('; ')),
      option(
        Option.comment,
        fieldsComment([
          ['packet', trace.localName(frame).replace(/\.\d+$/, '')],
          ['sender', trace.nameOf(from)],
          ['receiver', hostAt.get(data.subarray(0, 6).join()) ?? ''],
          ...contents(trace, setup, queued),
          ['fault', mishaps.join(', ')],
        ]),
      ),
    ])
  }
}

/** A Python protocol's message is one packet for each receiver, and its fields are the payload. */
function* protocolPackets(
  trace: Trace,
  sent: RecordIndex,
  addresses: ReadonlyMap<EntityId, readonly number[]>,
): Generator<Uint8Array<ArrayBuffer>> {
  const { entity, time, message, fields } = trace.read(sent, 'messageSent')
  const records = trace.recordsOf(entity).map((each) => trace.read(each))
  const from = trace.parentOf(entity)
  const names = records.flatMap((each) =>
    each.type === 'messageAddressed' ? each.receivers.split(',') : [],
  )
  for (const name of names) {
    const to = trace.find(name)
    const ends = [to, from].map((host) => addresses.get(host) ?? NO_ADDRESS)
    const data = concatenate([...ends, OTHER_TYPE, strToU8(`${message}(${fields})`)])
    const isLost = records.some((each) => each.type === 'lost' && each.receiver === to)
    const fault = isLost ? `lost at ${name}` : ''
    yield block(Block.packet, [
      words(0, Math.floor(time / WORD), time % WORD, data.length, data.length),
      padded(data),
      option(Option.comment, [trace.nameOf(entity), fault].filter(Boolean).join('; ')),
      option(
        Option.comment,
        fieldsComment([
          ['packet', message.toUpperCase()],
          ['sender', trace.nameOf(from)],
          ['receiver', name],
          ['text', fields],
          ['fault', fault],
        ]),
      ),
    ])
  }
}

/** Without preamble and checksum, as a network card delivers it. */
function ethernetFrame(
  trace: Trace,
  setup: RunSetup,
  queued: RecordIndex,
  header: () => Uint8Array,
): Uint8Array | null {
  const bytes = trace.b(queued) < 0 ? undefined : trace.bytes(trace.b(queued))
  if (!bytes) return null
  const fields = setup.formats[bytes.format]?.fields ?? []
  const start = fields.find(({ part }) => part === 'sync')?.bytes ?? 0
  const width = fields.find(({ as }) => as === 'address')?.bytes ?? 0
  // Protocols other than V record only their own packet.
  if (width === 0) return concatenate([header(), bytes.data])
  const check = fields.find(({ part }) => part === 'check')?.bytes ?? 0
  const body = bytes.data.subarray(start, bytes.data.length - check)
  return concatenate([
    mac([...body.subarray(0, width)]),
    mac([...body.subarray(width, 2 * width)]),
    body.subarray(2 * width),
  ])
}

/** V's frames carry their address. A load generator's destination shows only when the frame arrives. */
function addressee(trace: Trace, records: readonly RecordIndex[]): EntityId {
  const addressed = records.find((each) => trace.kind(each) === Kind.frameAddressed)
  if (addressed !== undefined) return trace.read(addressed, 'frameAddressed').receiver
  const arrivals = records.filter(
    (each) => trace.kind(each) === Kind.accepted || MISHAPS.has(trace.kind(each)),
  )
  return arrivals.length === 1 ? trace.a(arrivals[0] ?? NONE) : NONE
}

/** The packet's fields as the inspector shows them. */
function contents(trace: Trace, setup: RunSetup, queued: RecordIndex): [string, string][] {
  const bytes = trace.b(queued) < 0 ? undefined : trace.bytes(trace.b(queued))
  const format = bytes && setup.formats[bytes.format]
  if (!bytes || !format) return []
  const { fields } = readStrip(format, bytes.data)
  const isV = fields.some(({ part }) => part === 'Ethernet')
  return [
    ['protocol', isV ? 'V' : format.name],
    ...fields
      .filter(({ part }) => part !== 'Ethernet')
      .map(({ name, value }): [string, string] => [name, value]),
  ]
}

/** Widens the 8-bit addresses of the 3 Mb/s Ethernet, on which 0 is the broadcast. */
function mac(address: readonly number[]): readonly number[] {
  if (address.length === 6) return address
  const station = address.at(-1) ?? 0
  return station === 0 ? new Array<number>(6).fill(0xff) : [2, 0, 0, 0, 0, station]
}

/** Little-endian, 32 bits each. */
const words = (...values: number[]): Uint8Array =>
  concatenate(values.map((n) => [n, n >>> 8, n >>> 16, n >>> 24]))
const padded = (bytes: Uint8Array): Uint8Array =>
  concatenate([bytes, new Uint8Array(-bytes.length & 3)])

function option(code: number, value: string | Uint8Array): Uint8Array {
  const bytes = typeof value === 'string' ? strToU8(value) : value
  return concatenate([words(code | (bytes.length << 16)), padded(bytes)])
}

function block(type: number, parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const body = concatenate(parts)
  const length = body.length + 16
  // The zero ends the options.
  return concatenate([words(type, length), body, words(0, length)])
}
