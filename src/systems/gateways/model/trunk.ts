/** Carries records between two gateways over one virtual circuit, which stays open between calls. */

import { concatenate } from '../../../base/concatenate.ts'
import {
  type Arguments,
  arg,
  CreateSemaphore,
  Delay,
  Fork,
  GetTime,
  type InterfaceInfo,
  Interfaces,
  Listen,
  NEVER,
  P,
  type Pid,
  type Program,
  type ReceivedFrame,
  ReceiveFrame,
  type Semaphore,
  type Step,
  V,
} from '../../../simulation/kernel/api.ts'
import { Channel } from '../../circuits/model/channel.ts'
import { CIRCUIT_FORMAT } from '../../circuits/model/extension.ts'
import { EMPTY, type Link, type LinkPacket } from '../../circuits/model/link.ts'

const WORDS = 5
const HEADER_BYTES = 4 * (WORDS + 1)
const DATA_BYTES = 1024
const SLACK_NS = 400e6

export const TRUNK_ARGS = {
  windowPackets: arg.number('the circuit’s receive window', 16),
  delayMs: arg.number('the one-way delay that the circuit’s timer allows for', 25),
  omit: arg.oneOf(
    ['nothing', 'reordering', 'keepalive'],
    'for mutation tests: a step to leave out',
    'nothing',
  ),
}

export interface TrunkOptions {
  readonly self: Pid
  readonly port: Pid
  readonly windowPackets: number
  readonly delayNs: number
  readonly omit: 'nothing' | 'reordering' | 'keepalive'
}

export function trunkOptions(
  args: Arguments<typeof TRUNK_ARGS>,
  self: Pid,
  port: Pid,
): TrunkOptions {
  return {
    self,
    port,
    windowPackets: Math.max(1, Math.floor(args.windowPackets)),
    delayNs: args.delayMs * 1e6,
    omit: args.omit,
  }
}

interface TrunkUser {
  received(link: Link, words: readonly number[], data: Uint8Array): Step
  /** While this holds, a silent peer is probed. */
  isWaiting?(): boolean
  broken?(link: Link): Step
}

export class Trunk {
  private readonly channel: Channel
  private readonly user: TrunkUser
  private readonly options: TrunkOptions
  private readonly timer: Semaphore
  private readonly retransmitNs: number
  private isTiming = false
  private input: { link?: Link; parts: Uint8Array[]; missing: number; words?: number[] } = {
    parts: [],
    missing: 0,
  }

  /** Uses the host's last interface. */
  static *create(options: TrunkOptions, user: TrunkUser): Step<Trunk> {
    const line = (yield* Interfaces()).at(-1) as InterfaceInfo
    yield* Listen({ protocols: [CIRCUIT_FORMAT.name], interfaces: [line.number] })
    return new Trunk(options, user, line, yield* CreateSemaphore('timer', 0))
  }

  private constructor(
    options: TrunkOptions,
    user: TrunkUser,
    line: InterfaceInfo,
    timer: Semaphore,
  ) {
    const retransmitNs = Math.round(2 * (options.delayNs + 8 * DATA_BYTES * line.bitNs) + SLACK_NS)
    this.retransmitNs = retransmitNs
    this.options = options
    this.user = user
    this.timer = timer
    this.channel = new Channel({
      ...options,
      kind: 'circuit',
      interface: line.number,
      dataBytes: DATA_BYTES,
      retransmitNs,
      retriesMax: 4,
      ackDelayNs: 0,
      get idleNs(): number {
        return user.isWaiting?.() && options.omit !== 'keepalive' ? retransmitNs : NEVER
      },
    })
  }

  *connect(): Step<Link> {
    const { link } = this.channel
    return link && !link.ended ? link : yield* this.channel.open()
  }

  *send(link: Link, words: readonly number[], data: Uint8Array = EMPTY): Step {
    const header = new DataView(new ArrayBuffer(HEADER_BYTES))
    for (const [i, word] of [data.length, ...words].entries()) header.setUint32(4 * i, word)
    link.write(concatenate([new Uint8Array(header.buffer), data]))
    yield* this.flush()
  }

  *run(): Program {
    const { channel, options } = this
    yield* Fork('timer', () => this.runTimer())
    for (;;) {
      const received = (yield* ReceiveFrame()) as ReceivedFrame
      const packet = received.payload as LinkPacket & { port: Pid }
      // A new OPEN means that the peer has lost the old circuit.
      if (packet.type === 'OPEN' && packet.port === options.self && !channel.link?.owns(packet))
        channel.link = null
      yield* channel.handle(received)
      if (channel.link) yield* this.read(channel.link)
      yield* this.flush()
    }
  }

  private *read(link: Link): Step {
    for (;;) {
      if (this.input.link !== link) this.input = { link, parts: [], missing: HEADER_BYTES }
      const { input } = this
      const part = link.read(input.missing) ?? EMPTY
      input.parts.push(part)
      input.missing -= part.length
      if (input.missing > 0) return
      const bytes = concatenate(input.parts)
      if (input.words) {
        this.input = { link, parts: [], missing: HEADER_BYTES }
        yield* this.user.received(link, input.words, bytes)
      } else {
        const view = new DataView(bytes.buffer)
        const words = Array.from({ length: WORDS }, (_, i) => view.getUint32(4 + 4 * i))
        this.input = { link, parts: [], missing: view.getUint32(0), words }
      }
    }
  }

  private *flush(): Step {
    const { link } = this.channel
    yield* this.channel.flush()
    if (link?.ended && this.user.broken) yield* this.user.broken(link)
    if (this.isTiming) return
    this.isTiming = true
    yield* V(this.timer)
  }

  /** No timer is shorter than `retransmitNs`, so sleeping at most that long misses none. */
  private *runTimer(): Program {
    for (;;) {
      const deadline = this.channel.link?.deadline ?? NEVER
      if (deadline === NEVER) {
        this.isTiming = false
        yield* P(this.timer)
        continue
      }
      yield* Delay(Math.max(0, Math.min(deadline - (yield* GetTime()), this.retransmitNs)))
      yield* this.flush()
    }
  }
}
