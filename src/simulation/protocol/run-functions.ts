/** What handlers and invariants call during a run: the methods of Node, and the functions that read the run. */

import { joinWithAnd } from '../../base/words.ts'
import { LimitError, PythonError } from '../python/errors.ts'
import { state as execution } from '../python/limits.ts'
import type { LazyMethod } from '../python/objects.ts'
import { deepCopy, iterate, toNumber, truthy } from '../python/operations.ts'
import { strOf } from '../python/text.ts'
import {
  Builtin,
  Float,
  Instance,
  List,
  PyClass,
  PySet,
  Tuple,
  type Value,
} from '../python/values.ts'
import { TONES } from '../trace/tones.ts'
import type { Classes } from './classes.ts'
import type { Cluster } from './cluster.ts'
import { judge } from './linearizability/judge.ts'
import { copyFields, machineOf, timerKey } from './machine.ts'
import { DeliveryDict } from './message-dicts.ts'
import { type Binding, type NodeClass, NodeId, PROTOCOL_LIMITS, REMARKS } from './model.ts'
import { builtin, numberOf, textOf, wholeOf, withFields, wrong } from './signature.ts'
import { Violation } from './violation.ts'

function running({ world }: Binding, name: string): Cluster {
  if (world) return world
  throw new PythonError(`${name}() works only during a run, so call it inside a function.`)
}

function acting(binding: Binding, name: string): Cluster {
  const world = running(binding, name)
  if (!world.isObserving && !execution.isAside) return world
  throw new PythonError(`Only a handler can call ${name}(), because invariants only read.`)
}

function observing(binding: Binding, name: string): Cluster {
  const world = running(binding, name)
  if (world.isObserving) return world
  throw new PythonError(
    `Only an invariant can call ${name}(). A node learns about the others from their messages.`,
  )
}

function selfOf(value: Value | undefined): Instance {
  if (value instanceof Instance && value.identity) return value
  throw new PythonError('Call this method on self.')
}

function recipientOf(value: Value | undefined): NodeId {
  if (value instanceof NodeId) return value
  const node = value instanceof Instance ? value.identity : value
  if (node instanceof NodeId) return node
  if (value instanceof PyClass)
    throw new PythonError(`To send to every ${value.name}, write nodes(${value.name}).`)
  throw wrong('The recipient', 'a node or a list of nodes', value)
}

function recipientsOf(to: Value | undefined): NodeId[] {
  if (to instanceof NodeId) return [to]
  const isOne = to instanceof Instance || to instanceof PyClass
  return isOne || typeof to !== 'object' || to === null
    ? [recipientOf(to)]
    : iterate(to).map(recipientOf)
}

export function toneOf(value: Value | undefined): string {
  if (TONES.some((tone) => tone === value)) return value as string
  throw wrong('The tone', `one of ${TONES.join(', ')}`, value)
}

export const FIELDS_ARE_NAMED =
  'The fields of a message are keyword arguments: write self.send(to, "name", term=1), or **fields for a dict.'

const DRAWS_MAX = 0x100000000
const TIMER_MAX_MS = 1e9

const isRounded = (value: Value): boolean =>
  value instanceof Tuple
    ? value.items.some(isRounded)
    : typeof value === 'number' && !Number.isSafeInteger(value)

function random(binding: Binding): Builtin {
  const { name, call } = builtin('random', ['self', 'n', 'high?'], (self, n, high) => {
    const world = acting(binding, 'random')
    const [from, to] = high === undefined ? [0, n] : [n, high]
    // Where integers are rounded, so is a draw from a range that a backoff has made very wide.
    if (
      execution.roundsIntegers &&
      typeof from === 'number' &&
      typeof to === 'number' &&
      to - from > DRAWS_MAX
    )
      return from + Math.floor((world.random(selfOf(self), DRAWS_MAX) / DRAWS_MAX) * (to - from))
    if (high === undefined) return world.random(selfOf(self), wholeOf(n, 'n', 1, DRAWS_MAX))
    const low = wholeOf(n, 'low', -1e15, 1e15)
    return low + world.random(selfOf(self), wholeOf(high, 'high', low + 1, low + DRAWS_MAX) - low)
  })
  return new Builtin(name, (args, named) =>
    call(args, named && { ...named, names: named.names.map((key) => (key === 'low' ? 'n' : key)) }),
  )
}

export function nodeClass(binding: Binding, classes: Classes): PyClass {
  const methods = [
    new Builtin('send', (args, fields) => {
      if (args.length !== 3) throw new PythonError(FIELDS_ARE_NAMED)
      // A rounded integer will do for a timer, but two rounded stamps or ballots may be equal.
      if (execution.roundsIntegers && fields?.values.some(isRounded))
        throw new LimitError('An integer in a message must stay between -2**53 and 2**53.')
      const own = copyFields(fields)
      const message = textOf(args[2], 'The name of a message')
      acting(binding, 'send').send(selfOf(args[0]), recipientsOf(args[1]), message, own)
      return null
    }),
    withFields('set_timer', ['self', 'name', 'ms'], (fields, self, name, ms) => {
      // Where integers are rounded, a backoff may also outgrow the longest timer.
      const isCapped = execution.roundsIntegers && (toNumber(ms ?? null) ?? 0) > TIMER_MAX_MS
      const delay = isCapped ? TIMER_MAX_MS : numberOf(ms, 'A timer’s time', 0, TIMER_MAX_MS)
      const world = acting(binding, 'set_timer')
      world.setTimer(selfOf(self), textOf(name, 'A timer’s name'), delay, copyFields(fields))
      return null
    }),
    withFields('cancel_timer', ['self', 'name'], (fields, self, name) => {
      const key = timerKey(textOf(name, 'A timer’s name'), fields)
      acting(binding, 'cancel_timer').cancelTimer(selfOf(self), key)
      return null
    }),
    withFields('time_left', ['self', 'name'], (fields, self, name) => {
      const key = timerKey(textOf(name, 'Its name'), fields)
      const ms = running(binding, 'time_left').timeLeft(selfOf(self), key)
      return ms === null ? null : new Float(ms)
    }),
    random(binding),
    builtin('now', ['self'], (self) => new Float(running(binding, 'now').now(selfOf(self)))),
    builtin('mark', ['self', 'text', 'tone?'], (self, text, tone = 'strong') => {
      acting(binding, 'mark').mark(selfOf(self), strOf(text ?? null), toneOf(tone))
      return null
    }),
    builtin('is_running', ['self'], (self) => machineOf(selfOf(self)).isRunning),
  ]
  const attributes = new Map<string, Value>(methods.map((method) => [method.name, method]))
  const base = new PyClass('Node', null, attributes.set('count', 1))
  const lazyMethods = new Map<string, LazyMethod>(
    REMARKS.map((name) => [
      name,
      (evaluate, line, self) => binding.world?.listener.remarked?.(name, evaluate, line, self),
    ]),
  )
  base.traits = { derive: (cls) => classes.define(cls), lazyMethods }
  return base
}

export const helperFunctions = (): Builtin[] => [
  builtin('others', ['node'], (node) => {
    const own = recipientOf(node)
    return new List(own.kind.nodes.filter((each) => each !== own))
  }),
  builtin('listed', ['items'], (items = null) => {
    const words = iterate(items).map((each) => strOf(each))
    if (items instanceof PySet) words.sort((a, b) => (padded(a) < padded(b) ? -1 : 1))
    return joinWithAnd(words)
  }),
]

/** S2 comes before S10. */
const padded = (word: string): string => word.replace(/\d+/g, (digits) => digits.padStart(16, '0'))

export function runFunctions(binding: Binding, classes: Classes): Builtin[] {
  return [
    builtin('nodes', ['class'], (cls) => new List(classes.nodesOfClass(cls))),
    builtin('states', ['class', 'crashed?'], (cls, crashed = false) => {
      const world = observing(binding, 'states')
      const kind = classes.of(cls)
      const statesOf = (each: NodeClass): Value[] => world.states(each, truthy(crashed))
      return new List(
        kind.nodes.length > 0 ? statesOf(kind) : classes.family(cls).flatMap(statesOf),
      )
    }),
    builtin('record', ['name', 'value'], (name, value = null) => {
      const world = acting(binding, 'record')
      const key = textOf(name, 'A history’s name')
      if (world.history(key).length === PROTOCOL_LIMITS.recorded)
        throw new LimitError(`A history has at most ${PROTOCOL_LIMITS.recorded} entries.`)
      world.record(key, deepCopy(value))
      return null
    }),
    builtin('history', ['name'], (name) => {
      return new List([...observing(binding, 'history').history(textOf(name, 'A history’s name'))])
    }),
    builtin('sent', ['message?'], (message) =>
      observing(binding, 'sent').sent(message === undefined ? null : textOf(message, 'Its name')),
    ),
    builtin('messages', ['last?', 'without?'], (last, without = new List([])) => {
      const world = observing(binding, 'messages')
      const most = last === undefined ? Number.POSITIVE_INFINITY : wholeOf(last, 'last', 1, 1e6)
      if (typeof without === 'string') throw wrong('without', 'a list of names', without)
      const names = iterate(without).map((name) => textOf(name, 'A message’s name'))
      const deliveries = world.deliveries(most, names)
      return new List(deliveries.map((each) => new DeliveryDict(each, world.onFateRead)))
    }),
    builtin('connected', ['a', 'b'], (a, b) =>
      observing(binding, 'connected').areConnected(recipientOf(a), recipientOf(b)),
    ),
    builtin('violation', ['text', 'assumption?'], (text, assumption = null) => {
      const name = assumption === null ? null : textOf(assumption, 'The assumption')
      return new Violation(textOf(text, 'The explanation'), name)
    }),
    builtin('true_time', [], () => new Float(running(binding, 'true_time').now(null))),
    builtin('linearizable', ['events', 'initial?', 'model?'], (events, initial, model) => {
      const failure = judge(iterate(events ?? null), initial ?? null, model ?? null)
      if (failure && binding.world) binding.world.nonLinearizable = failure
      return failure === null
    }),
  ]
}
