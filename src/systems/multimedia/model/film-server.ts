/** A file server for constant-rate streams: admission control and disk scheduling. */
import {
  type Arguments,
  arg,
  Because,
  DISK_PRESETS,
  type DiskPreset,
  DiskRead,
  defineProgram,
  Emit,
  type FramePort,
  IfLost,
  logicalHostOf,
  openPort,
  type Pid,
  type PortPacket,
  Random,
  type Step,
} from '../../../simulation/kernel/api.ts'
import { FILM } from './extension.ts'

/** What the server believes about its disk. */
const RATED = DISK_PRESETS.media as DiskPreset
const DISK_BLOCK_KB = 16
const PER_CYLINDER =
  (RATED.heads * RATED.sectorsPerTrack * RATED.sectorBytes) / 1024 / DISK_BLOCK_KB
const BULK_DEPTH = 8

export const FILM_ARGS = {
  streamKbps: arg.number('rate of a stream', 1500),
  blockKB: arg.number('data read per request, from 16 to 512', 64),
  blocks: arg.number('length of a film', 6),
}

/** How long one block plays. */
export function periodNs(args: Arguments<typeof FILM_ARGS>): number {
  return Math.round((args.blockKB * 8192e6) / Math.max(1, args.streamKbps))
}

interface Read {
  readonly client: Pid
  readonly block: number
  readonly deadline: number
  readonly address: number
}

class FilmServer {
  readonly queue: Read[] = []
  /** The last block that each viewer asked for; it stays buffered once it has been read. */
  private readonly streams = new Map<Pid, { readonly film: number; asked: number; read: number }>()
  private readonly args: Arguments<typeof SERVER_ARGS>
  private readonly port: FramePort
  private readonly extent: number
  private head = 0
  private direction = 1

  constructor(args: Arguments<typeof SERVER_ARGS>, port: FramePort) {
    this.args = args
    this.port = port
    this.extent = Math.min(PER_CYLINDER, Math.max(1, Math.ceil(args.blockKB / DISK_BLOCK_KB)))
  }

  /** Worst case: a full seek, a full rotation and the transfer for each stream and one bulk read, then the network. */
  private reservation(streams: number): number {
    const bytes = this.extent * DISK_BLOCK_KB * 1024
    const seek = RATED.settleNs + RATED.cylinders * RATED.nsPerCylinder
    const read = seek + RATED.rotationNs * (1 + bytes / RATED.sectorBytes / RATED.sectorsPerTrack)
    const network = 1e6 + 9 * bytes * (this.port.interfaces[0]?.bitNs ?? 0)
    return (streams + Number(this.args.bulk)) * read + network
  }

  *handle({ type, from, sequence, value }: PortPacket): Step {
    const stream = this.streams.get(from)
    if (type === 'OPEN') {
      const needed = this.reservation(this.streams.size + 1)
      if (!stream && (needed <= periodNs(this.args) || !this.args.admission)) {
        this.streams.set(from, { film: this.streams.size, asked: 0, read: 0 })
        yield* Emit('filmAdmitted', { viewer: from, reservedUs: Math.round(needed / 1000) })
      }
      if (!stream) {
        const budget = `all streams together need the disk for up to ${Math.round(needed / 1e6)} ms of each ${Math.round(periodNs(this.args) / 1e6)} ms period`
        yield* Because(
          `${this.streams.has(from) ? 'admits' : 'refuses'} a stream`,
          this.args.admission ? budget : 'admission control is off',
        )
      }
      yield* this.port.send(from, this.streams.has(from) ? 'ADMIT' : 'REFUSE', 0, {
        offset: logicalHostOf(from),
      })
    } else if (stream && sequence > stream.asked) {
      stream.asked = sequence
      yield* this.enqueue(from, sequence, value, stream.film)
    } else if (stream?.read === sequence) yield* this.transmit(from, sequence)
  }

  /** A block never straddles two cylinders. */
  *enqueue(client: Pid, block: number, deadline: number, film: number): Step {
    const slots = Math.floor(PER_CYLINDER / this.extent)
    const all = slots * RATED.cylinders
    const slot =
      this.args.placement === 'scattered'
        ? yield* Random(all)
        : (film * this.args.blocks + block) % all
    this.queue.push({
      client,
      block,
      deadline,
      address: Math.floor(slot / slots) * PER_CYLINDER + (slot % slots) * this.extent,
    })
  }

  private next(): Read {
    const scheduler = this.args.scheduler
    const ahead = ({ address }: Read): number => (address - this.head) * this.direction
    if (this.queue.every((read) => ahead(read) < 0)) this.direction *= -1
    const ranks = this.queue.map((read) => {
      if (scheduler === 'elevator') return ahead(read) < 0 ? Infinity : ahead(read)
      return scheduler === 'edf' ? read.deadline : 0
    })
    return this.queue.splice(ranks.indexOf(Math.min(...ranks)), 1)[0] as Read
  }

  *serve(): Step {
    const { client, block, address } = this.next()
    this.head = address
    yield* Emit('filmReadBegan', { viewer: client, block })
    let good = true
    for (let i = 0; i < this.extent && good; i++)
      good = (yield* DiskRead(address + i)).status === 'good'
    yield* Emit('filmReadEnded', { isSuccess: good })
    const stream = this.streams.get(client)
    if (!stream || !good) return
    stream.read = block
    yield* this.transmit(client, block)
  }

  private *transmit(client: Pid, block: number): Step {
    const bytes = (this.port.interfaces[0]?.payloadMaxBytes ?? 0) > 4200 ? 4096 : 1024
    const value = (this.extent * DISK_BLOCK_KB * 1024) / bytes
    for (let offset = 0; offset < value; offset++)
      yield* this.port.send(client, 'DATA', block, { offset, bytes, value, owner: client })
  }
}

const SERVER_ARGS = {
  ...FILM_ARGS,
  admission: arg.flag('whether streams that might not fit are refused', 'on'),
  scheduler: arg.oneOf(['edf', 'fifo', 'elevator'], 'order of disk requests', 'edf'),
  placement: arg.oneOf(['scattered', 'contiguous'], 'where the blocks of a film lie', 'scattered'),
  bulk: arg.flag('a local reader that keeps eight requests queued', 'off'),
}

export const filmServer = defineProgram({
  name: 'film-server',
  args: SERVER_ARGS,
  *create(args, self) {
    const port = yield* openPort(FILM, self, 'block')
    const server = new FilmServer(args, port)
    yield* IfLost(() => [
      'stops serving its streams',
      'its process and its table of viewers are gone',
    ])
    const bulkReads = args.bulk ? BULK_DEPTH * args.blocks : 0
    for (let issued = 0; ;) {
      while (
        issued < bulkReads &&
        server.queue.filter(({ client }) => client === self).length < BULK_DEPTH
      )
        yield* server.enqueue(self, ++issued, Infinity, 100)
      const packet = yield* port.receive(server.queue.length > 0 ? 0 : Infinity)
      yield* packet ? server.handle(packet) : server.serve()
    }
  },
})
