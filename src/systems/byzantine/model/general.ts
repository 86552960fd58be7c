/** Runs an agreement algorithm in synchronous rounds. Each general sends in its own time slot. */

import type { Arguments, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Emit,
  GetTime,
  Random,
  ReceiveDatagram,
  Transmit,
} from '../../../simulation/kernel/api.ts'
import type { OrderValue } from '../records.ts'
import { ORDERS } from '../records.ts'
import {
  type Algorithm,
  COMMANDER,
  isAuthentic,
  type Order,
  oralMessages,
  sign,
  signedMessages,
} from './algorithms.ts'

export const GENERAL_ARGS = {
  generals: arg.processes('all generals, the commander first'),
  algorithm: arg.oneOf(['om', 'sm'], 'oral or signed messages'),
  m: arg.number('traitors to tolerate'),
  order: arg.oneOf(['attack', 'retreat'], 'the commander’s order'),
  commander: arg.oneOf(['loyal', 'traitor'], 'the commander’s loyalty', 'loyal'),
  traitors: arg.number('how many lieutenants are traitors', 0),
  traitorsAt: arg.oneOf(['last', 'first'], 'which lieutenants are the traitors', 'last'),
  tie: arg.oneOf(
    ['retreat', 'attack', 'commander'],
    'what equal votes mean with oral messages',
    'retreat',
  ),
  strategy: arg.oneOf(
    ['split', 'silent', 'random', 'conspiring', 'late'],
    'what traitors send',
    'split',
  ),
  verification: arg.flag('whether signatures are checked', 'on'),
  timeout: arg.flag('whether round 1 can end without an order', 'on'),
}

const MESSAGE_NS = 1e6
const GUARD_NS = 2e6

export class General {
  private readonly args: Arguments<typeof GENERAL_ARGS>
  private readonly self: Pid
  private readonly generals: readonly Pid[]
  private readonly number: number
  private readonly others: readonly number[]
  private readonly isSigned: boolean

  private readonly algorithm: Algorithm
  private readonly seen = new Set<string>()
  private readonly heardFrom = new Set<number>()
  private round = 1
  private sent = 0

  constructor(args: Arguments<typeof GENERAL_ARGS>, self: Pid) {
    this.args = args
    this.self = self
    this.generals = args.generals
    this.number = this.generals.indexOf(self) + 1
    this.others = this.generals.map((_, i) => i + 1).filter((each) => each !== this.number)
    this.isSigned = args.algorithm === 'sm'

    this.algorithm = this.isSigned ? signedMessages() : oralMessages(this.others, args.m, args.tie)
  }

  *run(): Program {
    const { number, args } = this
    const [n, m] = [this.generals.length, args.m]
    if (number === 0 || n > 16 || m > 3)
      throw new Error(
        '“generals” must list at most 16 processes, this one included, and m must be at most 3.',
      )
    yield* Emit('generalStarted', {
      general: number,
      loyalty: this.isTraitor(number) ? 'traitor' : 'loyal',
    })
    let end = (yield* GetTime()) + GUARD_NS
    yield* Emit('orderRound', { round: 1 })
    if (number === COMMANDER) {
      yield* this.relay([{ value: args.order, path: [], signatures: [] }], end)
      return yield* Emit('generalDecided', { order: args.order })
    }
    end += n * MESSAGE_NS + GUARD_NS
    yield* this.receiveUntil(end)
    while (!args.timeout && this.seen.size === 0) yield* this.receive(Number.POSITIVE_INFINITY)
    let perSender = 1
    for (this.round = 2; this.round <= m + 1; this.round++) {
      yield* Emit('orderRound', { round: this.round })
      perSender = (this.isSigned ? 2 : perSender) * Math.max(0, n - this.round)
      const slotNs = perSender * MESSAGE_NS
      yield* this.relay(
        this.algorithm.relays(this.round - 1),
        end + GUARD_NS + (number - 2) * slotNs,
      )
      end += (n - 1) * slotNs + 2 * GUARD_NS
      yield* this.receiveUntil(end)
    }
    const order = this.algorithm.decide()
    yield* Emit('generalDecided', { order })
    const silent = (m > 0 ? this.others : [COMMANDER])
      .filter((each) => !this.heardFrom.has(each))
      .map((each) => this.generals[each - 1] as Pid)
    if (!this.isTraitor(number))
      yield* Because(`decides ${order.toUpperCase()}`, () => this.algorithm.reason()).waitsFor(
        ...silent,
      )
  }

  /** The strategies number the lieutenants so that the traitors come last. */
  private rankOf(lieutenant: number): number {
    return this.args.traitorsAt === 'last' ? lieutenant : this.generals.length + 2 - lieutenant
  }

  private isTraitor(general: number): boolean {
    return general === COMMANDER
      ? this.args.commander === 'traitor'
      : this.rankOf(general) > this.generals.length - this.args.traitors
  }

  private *relay(orders: readonly Order[], start: number): Program {
    const strategy = this.isTraitor(this.number) ? this.args.strategy : 'loyal'
    if (strategy === 'silent') return
    const hasKey = (general: number): boolean =>
      general === this.number || (strategy === 'conspiring' && this.isTraitor(general))
    let count = 0
    for (const order of orders) {
      const path = [...order.path, this.number]
      for (const to of this.others.filter((each) => !path.includes(each))) {
        yield* this.receiveUntil(start + count++ * MESSAGE_NS)
        let value: OrderValue | null = order.value
        if (strategy === 'late') value = this.passSecretly(value, path, to)
        else if (strategy !== 'loyal') value = yield* this.lie(strategy, to)
        if (value === null) continue
        const signatures = this.isSigned ? sign({ ...order, value, path }, hasKey) : []
        const about = { of: this.self, what: 'order', number: ++this.sent }
        const words = [ORDERS.indexOf(value), path.length, ...path, ...signatures]
        yield* Emit('orderSent', { recipient: to, path: path.join() })
        if (value !== order.value)
          yield* Because(
            'sends a false order',
            'a traitor may tell each general something different',
            'lies',
          )
        yield* Transmit(this.generals[to - 1] as Pid, {
          type: 'COMMAND',
          words,
          text: '',
          filler: 0,
          about,
        })
      }
    }
  }

  /**
   * A traitorous commander orders an attack, but also signs a retreat. The traitors pass that among themselves for as
   * many rounds as they can, and then reveal it to one lieutenant. Null sends nothing.
   */
  private passSecretly(value: OrderValue, path: readonly number[], to: number): OrderValue | null {
    const staysSecret = path.length <= Math.min(this.args.m, this.args.traitors)
    const isNext =
      this.rankOf(to) === (staysSecret ? this.generals.length + 1 - path.length : COMMANDER + 1)
    if (this.number === COMMANDER) return isNext ? 'retreat' : 'attack'
    return isNext && value === 'retreat' ? value : null
  }

  /** Conspirators reinforce a traitorous commander's split, and contradict a loyal commander. */
  private *lie(strategy: string, to: number): Step<OrderValue> {
    const { order } = this.args
    const opposite = order === 'attack' ? 'retreat' : 'attack'
    if (strategy === 'random') return (yield* Random(2)) ? 'attack' : 'retreat'
    if (strategy === 'conspiring' && !this.isTraitor(COMMANDER)) return opposite
    const deceivedParity = this.number === COMMANDER || strategy === 'conspiring' ? 1 : 0
    return this.rankOf(to) % 2 === deceivedParity ? opposite : order
  }

  private *receiveUntil(time: number): Program {
    for (let now = yield* GetTime(); now < time; now = yield* GetTime())
      yield* this.receive(time - now)
  }

  private *receive(timeoutNs: number): Program {
    const { datagram } = yield* ReceiveDatagram(timeoutNs)
    if (!datagram) return
    const [code = 0, length = 0, ...rest] = datagram.content.words
    const value = ORDERS[code] ?? 'retreat'
    const order = { value, path: rest.slice(0, length), signatures: rest.slice(length) }
    const sender = this.generals.indexOf(datagram.from) + 1
    const key = datagram.content.words.join()
    if (this.seen.has(key) || order.path.at(-1) !== sender) return
    this.seen.add(key)
    this.heardFrom.add(sender)
    if (length < this.round)
      return yield* reject(sender, 'too late', 'the order arrives after its round has ended')
    if (this.isSigned && this.args.verification && !isAuthentic(order))
      return yield* reject(
        sender,
        'bad signature',
        'the order’s signatures do not match its contents',
      )
    this.algorithm.accept(order)
    yield* Emit('orderAccepted', { order: value, path: order.path.join() })
  }
}

function* reject(sender: number, reason: string, why: string): Step {
  yield* Emit('orderRejected', { sender, reason })
  yield* Because('rejects an order', why, reason)
}
