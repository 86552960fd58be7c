/**
 * The open operations of a protocol's run. Code may begin, describe and end them. A call about which it says nothing is
 * done when its method returns. If it has returned None and started a timer, the explanation goes on to follow that timer.
 */

import { joinWithAnd } from '../../base/words.ts'
import { PythonError } from '../python/errors.ts'
import type { Call } from '../trace/calls.ts'
import { type EntityId, NONE, type RecordIndex } from '../trace/record.ts'
import { done, type Fate, type Operation } from '../trace/work.ts'
import type { Machine } from './machine.ts'
import type { Delivery, Message } from './network.ts'

const OPEN_MAX = 1000
const GROUNDS_MAX = 40
const WAITS_MAX = 1000

/** The node for which something is said, and the record at which it is said. */
export interface Speaker {
  readonly machine: Machine
  readonly host: EntityId
  readonly record: RecordIndex
  readonly isObserver?: boolean
}

/** What a handler has done. */
export interface Handled extends Speaker {
  /** The name of its method. */
  readonly name: string
  readonly delivery: Delivery | null
  readonly asked: Call | undefined
  /** The keys of the timers that were pending before it. */
  readonly timers: ReadonlySet<string>
  readonly sent: Message[]
  /** The text of what the method of a call has returned, unless that is None. */
  result?: string | undefined
}

interface OpenOperation {
  /** Several if the user has asked for it again. */
  readonly all: Operation[]
  /** What the code calls it. */
  label: string
  /** When each cause of a wait was first stated. Later repetitions add nothing. */
  readonly since: Map<string, RecordIndex>
  /** Null if it is shared. */
  owner: Machine | null
  /** The keys of the timers that it waits for, until the code says what it waits for. */
  timers: string[] | null
  /** The code has said nothing about it, so it ends with its timers. */
  isPlainCall?: boolean
  /** The code words its progress, so what it awaits is no longer added to its waits. */
  isReported?: boolean
}

type Kind = Pick<Operation, 'plural' | 'isShared' | 'durable'>

const timerWords = (names: readonly string[]): string =>
  `its ${joinWithAnd([...new Set(names)].map((name) => `“${name.replaceAll('_', ' ')}”`))} timer`

const sentWords = ({ name, deliveries }: Message): string =>
  `${name.toUpperCase()} to ${joinWithAnd(deliveries.map(({ receiver }) => receiver.name))}`

/** How a call without a result has ended, in the names of the code. */
function endingOf({ name, delivery, asked, sent }: Handled, isOwn: boolean, subject: string): Fate {
  const unconfirmed = (result: string, words: string): Fate => ({
    ...done(result, `${subject} ${words}`),
    isUnconfirmed: true,
  })
  if (isOwn && sent[0])
    return {
      ...unconfirmed('', `returns after it sends ${sentWords(sent[0])}`),
      words: `sent ${sentWords(sent[0])}`,
    }
  if (isOwn) return done('', `${subject} is done`)
  if (asked) return unconfirmed(`ended by ${asked.text}`, `is ended by the call “${asked.text}”`)
  const timer = timerWords([name.slice('on_'.length)])
  if (!delivery) return unconfirmed(`${timer} fired`, `ends when ${timer} fires`)
  const { sender, name: message } = delivery.message
  return done('', `${subject} ends when ${message.toUpperCase()} arrives from ${sender.name}`)
}

/** Of several waits that are stated at one record, the last counts. */
function addWait({ all }: OpenOperation, at: RecordIndex, words: string): void {
  for (const each of all) {
    if (each.waits?.at(-1)?.words === words) continue
    const earlier = (each.waits ?? []).filter((wait) => wait.at < at).slice(0, WAITS_MAX - 1)
    Object.assign(each, { waits: [...earlier, { at, words }] })
  }
}

export class OperationLedger {
  private readonly operations: Operation[]
  private open: OpenOperation[] = []
  /** The user's call that the handler serves, until the code says something about it. */
  private asked: OpenOperation | null = null
  /** The operations that the user has asked for. */
  private readonly calls = new Set<Operation>()

  constructor(operations: Operation[]) {
    this.operations = operations
  }

  /** The handler is the method of an operation that the user has asked for. */
  ask(speaker: Speaker, { name, args, text }: Call): void {
    this.asked = this.add(speaker, text)
    Object.assign(this.asked, { label: [name, ...args].join(' '), isPlainCall: true })
    for (const each of this.asked.all) this.calls.add(each)
  }

  /** The code cannot reach a call that has returned. */
  private get reachable(): OpenOperation[] {
    return this.open.filter((each) => !each.isPlainCall || each === this.asked)
  }

  /** The node can no longer end what it began, unless that is durable. */
  crashed(machine: Machine): void {
    this.open = this.open.filter(({ owner, all }) => owner !== machine || all[0]?.durable)
  }

  begin(speaker: Speaker, label: string, key: string, kind: Kind): void {
    const asked = this.asked?.owner === speaker.machine ? this.asked : null
    const owner = kind.isShared ? null : speaker.machine
    if (this.reachable.length >= OPEN_MAX)
      throw new PythonError(`At most ${OPEN_MAX} operations can be open at once.`)
    // A further attempt belongs to the same operation, and a call that asks for it again shares its fate.
    const same = this.reachable.find((each) => each.label === key && each.owner === owner)
    const open = same ?? asked ?? this.add(speaker, label)
    Object.assign(open, { label: key, owner, isPlainCall: false })
    if (asked && asked !== open) {
      const fate = { result: open.all[0]?.result, sentence: open.all[0]?.sentence }
      open.all.push(...asked.all.map((each) => Object.assign(each, fate)))
      this.open.splice(this.open.indexOf(asked), 1)
    }
    for (const each of open.all) Object.assign(each, kind)
    if (asked) this.asked = null
  }

  /** The user's calls at this node no longer share the fate of an operation, and go on under `key`. */
  detach({ machine: owner, host }: Speaker, label: string, key: string): void {
    const shared = this.open.find((each) => each.owner === null && each.label === label)
    const own = shared?.all.filter((each) => each.host === host && this.calls.has(each)) ?? []
    if (!shared || own.length === 0) return
    for (const each of own) {
      shared.all.splice(shared.all.indexOf(each), 1)
      Object.assign(each, { isShared: false, durable: false })
    }
    if (shared.all.length === 0) this.open.splice(this.open.indexOf(shared), 1)
    const earlier = this.open.find((each) => each.owner === owner && each.label === key)
    if (earlier) earlier.all.push(...own)
    else this.open.push({ all: own, label: key, owner, since: new Map(shared.since), timers: null })
  }

  /** Finding none is no error, because an answer may come twice, or after a restart. */
  private find({ machine, record }: Speaker, label: string | undefined): OpenOperation | undefined {
    const named = this.reachable.filter((each) => (label ?? each.label) === each.label)
    // An observer may speak for several nodes at the record at which only one of them begins an operation.
    const ownOrShared = named.filter(({ owner }) => owner === machine || owner === null)
    return (
      ownOrShared.findLast(({ all }) => all.at(-1)?.start === record) ??
      named.find(({ owner }) => owner === machine) ??
      named.find(({ owner }) => owner === null || label !== undefined)
    )
  }

  /** Changes what the Sandbox says of an operation, but neither its fate nor its causes. */
  report(speaker: Speaker, label: string | undefined, words: string): void {
    const found = this.find(speaker, label)
    if (!found) return
    found.isReported = true
    addWait(found, speaker.record, words)
  }

  describe(speaker: Speaker, label: string | undefined, fate: Fate, cause?: string): void {
    const found = this.find(speaker, label)
    if (!found) return
    if (found === this.asked) this.asked = null
    Object.assign(found, { timers: null, isPlainCall: false })
    this.update(found, speaker, fate, cause)
  }

  /** Gives the fates that need no code. */
  handlerEnds(handled: Handled): void {
    const { machine, record, sent, result } = handled
    const own = this.open.filter(({ owner, timers }) => owner === machine && timers)
    const awaited = own.flatMap(({ timers }) => timers ?? [])
    for (const open of own) {
      const isOwn = open.all[0]?.start === record
      const kept = open.timers?.filter((key) => machine.timers.has(key)) ?? []
      // The next phase of an operation sends a message, and replaces a timer.
      const goesOn = isOwn || (kept.length !== open.timers?.length && sent.length > 0)
      const started = [...machine.timers.values()].filter(
        ({ key, setNs }) =>
          !handled.timers.has(key) || (awaited.includes(key) && setNs === sent[0]?.sentNs),
      )
      open.timers = [...kept, ...(goesOn ? started.map(({ key }) => key) : [])]
      const names = open.timers.map((key) => machine.timers.get(key)?.name ?? key)
      const subject = `${machine.id.name}’s ${open.all[0]?.label}`
      if (open.isPlainCall && isOwn && result !== undefined)
        this.update(open, handled, { state: 'done', result })
      else if (names.length > 0) {
        const sentence = open.isPlainCall
          ? `${subject} has returned, but ${machine.id.name} still waits for ${timerWords(names)}`
          : `${subject} is not finished, and ${timerWords(names)} is running`
        if (open.isPlainCall) Object.assign(open.all[0] ?? {}, { hasReturned: true })
        const isTimeout =
          !handled.delivery && !handled.asked && names.includes(handled.name.slice(3))
        const fate: Fate = { state: 'waiting', result: timerWords(names), sentence }
        if (goesOn || isTimeout) this.update(open, handled, fate, `${fate.result} ${isTimeout}`)
      } else if (open.isPlainCall) this.update(open, handled, endingOf(handled, isOwn, subject))
      else {
        open.timers = null
        this.update(open, handled, { state: 'waiting', result: '', sentence: undefined })
      }
    }
    this.asked = null
  }

  private add({ machine: owner, host, record: start }: Speaker, label: string): OpenOperation {
    const operation: Operation = {
      ...{ host, label, plural: 'operations' },
      ...{ start, end: NONE, state: 'waiting', result: '' },
    }
    const open = { all: [operation], label, owner, since: new Map(), timers: [] }
    this.operations.push(operation)
    this.open.push(open)
    return open
  }

  /** A handler's reads tell what its remark rests on. An observer's rests on each event that has changed its words. */
  private update(
    open: OpenOperation,
    { record, isObserver }: Speaker,
    fate: Fate,
    cause = JSON.stringify(fate),
  ): void {
    const waits = fate.state === 'waiting'
    const since = open.since.get(cause) ?? record
    open.since.set(cause, since)
    const earlier = isObserver ? [...open.since.values()].slice(-GROUNDS_MAX) : []
    const restsOn = [...new Set(earlier.filter((each) => each !== since)), since]
    for (const each of open.all) Object.assign(each, fate, { end: waits ? NONE : record, restsOn })
    if (!waits) this.open.splice(this.open.indexOf(open), 1)
    else if (!open.isReported)
      addWait(open, record, fate.result ? `waits for ${fate.result}` : 'in progress')
  }
}
