/** The functions with which a file declares its parameters, invariants, faults and network. */

import { NS_PER_MS } from '../../base/time-units.ts'
import { PythonError } from '../python/errors.ts'
import { iterate, repr, str, truthy } from '../python/operations.ts'
import { type Builtin, Dict, List, PyClass, PyFunction, type Value } from '../python/values.ts'
import type { ParameterValue } from '../trace/run-inputs.ts'
import type { CheckKind } from '../trace/setup.ts'
import type { Classes } from './classes.ts'
import {
  type Binding,
  type Claims,
  type Clock,
  type Goal,
  type Invariant,
  type Latency,
  type NodeClass,
  type NodeId,
  PROTOCOL_LIMITS,
  type ProtocolParameter,
} from './model.ts'
import { builtin, numberOf, textOf, wholeOf, wrong } from './signature.ts'

const LABEL_MAX = 80
const DEFAULT_RUN_MS = 1000

export const nanos = (ms: number): number => Math.round(ms * NS_PER_MS)

/** The first line of a docstring, or else the name in words. */
export function labelOf(name: string, doc: string | null): string {
  const words = name.replaceAll('_', ' ').trim()
  const label = doc?.trim().split('\n')[0]?.trim() || words.charAt(0).toUpperCase() + words.slice(1)
  return label.length > LABEL_MAX ? `${label.slice(0, LABEL_MAX - 1)}…` : label
}

export function functionOf(value: Value | undefined, decorator: string): PyFunction {
  const isPlain = value instanceof PyFunction && value.parameters.every((p) => p.hasDefault)
  if (!isPlain) throw new PythonError(`@${decorator} goes above a function without arguments.`)
  if (/^[A-Za-z_]\w{0,47}$/.test(value.name)) return value
  throw new PythonError(`The name after @${decorator} needs at most 48 letters from A to Z.`)
}

const wordOf = (value: Value): string =>
  str(value)
    .replace(/[^\w.-]+/g, '-')
    .slice(0, 48) || 'empty'

export class Declarations {
  readonly invariants: Invariant[] = []
  readonly goals: Goal[] = []
  readonly parameters: ProtocolParameter[] = []
  readonly latencies: Latency[] = []
  readonly clocks = new Map<NodeId, Clock>()
  runNs = nanos(DEFAULT_RUN_MS)
  readonly claims: Claims = {
    loss: false,
    duplication: false,
    reordering: false,
    delayNs: Number.POSITIVE_INFINITY,
    reboot: [],
    pause: [],
    crash: new Map(),
    reliable: [],
    late: false,
    atomicHandlers: false,
    partialPartitions: false,
    links: 0,
    drift: 0,
    jumpNs: 0,
  }
  private readonly classes: Classes
  private readonly values: Readonly<Record<string, ParameterValue>>

  constructor(classes: Classes, values: Readonly<Record<string, ParameterValue>>) {
    this.classes = classes
    this.values = values
  }

  functions(binding: Binding): Builtin[] {
    const declaration: typeof builtin = (name, parameters, body) =>
      builtin(name, parameters, (...args) => {
        if (binding.world) throw new PythonError(`Call ${name}() outside all functions.`)
        return body(...args)
      })
    const kinds = ['loss?', 'duplication?', 'reordering?', 'reboot?', 'crash?', 'pause?', 'delay?']
    const outages = ['partial_partitions?', 'links?', 'drift?', 'clock_jump?', 'atomic_handlers?']
    return [
      declaration('always', ['function'], (test) => this.invariant(test, 'safety', 'always')),
      declaration('eventually', ['function'], (f) => this.invariant(f, 'liveness', 'eventually')),
      declaration('sometimes', ['function'], (test) => this.invariant(test, null, 'sometimes')),
      builtin(
        'param',
        ['name', 'values', 'label?', 'description?', 'numbers?', 'length?'],
        (...args) => {
          const [name] = args
          if (binding.world && !this.parameters.some(({ key }) => key === name))
            throw new PythonError(
              'Declare this parameter at the top of the file, with the same call.',
            )
          return this.parameter(...args)
        },
      ),
      declaration('faults', [...kinds, 'reliable?', 'late?', ...outages], (...args) =>
        this.claim(args),
      ),
      declaration('run_for', ['ms'], (ms) => {
        this.runNs = nanos(numberOf(ms, 'The length of a run', 1, PROTOCOL_LIMITS.runMs))
        return null
      }),
      builtin('latency', ['least', 'most?', 'sender?', 'receiver?'], (least, most, from, to) => {
        const { world } = binding
        if (world && (!world.isAsked || world.isObserving))
          throw new PythonError('Call latency() outside all functions, or in a user’s operation.')
        const leastMs = numberOf(least, 'A latency', 0.01, 1e6)
        const latency = {
          leastNs: nanos(leastMs),
          mostNs: nanos(numberOf(most ?? least, 'The longest latency', leastMs, 1e6)),
          senders: from === undefined ? null : this.classes.nodesOf(from),
          receivers: to === undefined ? null : this.classes.nodesOf(to),
        }
        if (world) world.network.setLatency(latency)
        else this.latencies.push(latency)
        return null
      }),
      declaration('clock', ['node', 'offset?', 'drift?'], (nodes, offset = 0, drift = 0) => {
        const offsetMs = numberOf(offset, 'An offset', -1e9, 1e9)
        const rate = 1 + numberOf(drift, 'A drift', -0.9, 9)
        for (const node of this.classes.nodesOf(nodes)) this.clocks.set(node, { offsetMs, rate })
        return null
      }),
    ]
  }

  /** Without a kind, it is a goal. */
  private invariant(value: Value | undefined, kind: CheckKind | null, decorator: string): Value {
    const test = functionOf(value, decorator)
    const { invariants, goals } = this
    const [others, what] = kind ? [invariants, 'invariants'] : [goals, 'goals']
    if (others.some(({ id }) => id === test.name))
      throw new PythonError(`There are two ${what} called ${test.name}.`)
    if (others.length === PROTOCOL_LIMITS.invariants)
      throw new PythonError(`A protocol has at most ${PROTOCOL_LIMITS.invariants} ${what}.`)
    const goal = { id: test.name, label: labelOf(test.name, test.doc), test }
    if (kind) invariants.push({ ...goal, kind })
    else goals.push(goal)
    return test
  }

  private parameter(
    ...[name, values, label, description, numbers, length]: (Value | undefined)[]
  ): Value {
    const key = textOf(name, 'A parameter’s name')
    if (!/^[A-Za-z][\w-]{0,47}$/.test(key))
      throw wrong('A parameter’s name', 'one word that begins with a letter', name)
    if (typeof values === 'boolean') {
      const words = new List(values ? ['on', 'off'] : ['off', 'on'])
      return this.parameter(name, words, label, description) === 'on'
    }
    if (typeof values !== 'object' || values === null)
      throw wrong('The values of a parameter', 'a list, such as ["on", "off"]', values)
    const labelled: (readonly [Value, Value])[] =
      values instanceof Dict ? [...values.entries()] : iterate(values).map((each) => [each, each])
    const plain = labelled.map(([value]) => wordOf(value))
    const choices = labelled.map(([value, text], i) => ({
      value,
      // Values such as ">" and ">=" have no word of their own, so they are numbered.
      word: new Set(plain).size < plain.length ? `${i + 1}` : wordOf(value),
      label: str(text).slice(0, LABEL_MAX) || 'empty',
    }))
    const [first] = choices
    const words = choices.map(({ word }) => word)
    if (
      !first ||
      words.length > 24 ||
      new Set(labelled.map(([value]) => repr(value))).size < words.length
    )
      throw new PythonError(`The parameter “${key}” needs 1 to 24 different values.`)
    const earlier = this.parameters.find((each) => each.key === key)
    if (earlier && earlier.choices.map(({ word }) => word).join() !== words.join())
      throw new PythonError(`The parameter “${key}” is declared twice, with different values.`)
    if (!earlier && this.parameters.length === PROTOCOL_LIMITS.parameters)
      throw new PythonError(`A protocol has at most ${PROTOCOL_LIMITS.parameters} parameters.`)
    if (length !== undefined && numbers === undefined)
      throw new PythonError('“length” needs “numbers”, the range of the list’s entries.')
    const places = length === undefined ? 0 : wholeOf(length, '“length”', 1, PROTOCOL_LIMITS.nodes)
    if (!earlier)
      this.parameters.push({
        key,
        choices,
        ...(numbers !== undefined && {
          numbers: { ...boundsOf(numbers), ...(places > 0 && { length: places }) },
        }),
        label: labelOf(key, label === undefined ? null : textOf(label, 'A label')),
        description: description === undefined ? undefined : textOf(description, 'A description'),
      })
    const chosen = Object.hasOwn(this.values, key) ? String(this.values[key]) : null
    if (numbers !== undefined && chosen !== null && !words.includes(chosen)) {
      const given = chosen.split(',').map(Number)
      const { min } = boundsOf(numbers)
      return new List(Array.from({ length: places || given.length }, (_, i) => given[i] ?? min))
    }
    return (choices.find(({ word }) => word === chosen) ?? first).value
  }

  private claim(args: (Value | undefined)[]): null {
    const [loss, duplication, reordering, reboot, crash, pause, delay, reliable, late, ...rest] =
      args
    const { claims } = this
    if (loss !== undefined) claims.loss = truthy(loss)
    if (duplication !== undefined) claims.duplication = truthy(duplication)
    if (reordering !== undefined) claims.reordering = truthy(reordering)
    if (reboot !== undefined) claims.reboot = this.listed(reboot, 'reboot')
    if (pause !== undefined) claims.pause = this.listed(pause, 'pause')
    if (reliable !== undefined) claims.reliable = this.listed(reliable, 'reliable')
    if (late !== undefined) claims.late = truthy(late)
    this.claimOutages(rest)
    if (delay !== undefined && delay !== true && delay !== null)
      claims.delayNs = nanos(numberOf(delay, 'delay', 0, PROTOCOL_LIMITS.runMs))
    if (crash instanceof Dict)
      claims.crash = new Map(
        [...crash.entries()].map(([cls, most]) => [
          this.crashing(cls),
          wholeOf(most, 'The number of crashes', 0, PROTOCOL_LIMITS.nodes),
        ]),
      )
    else if (crash !== undefined && truthy(crash))
      throw wrong('crash', 'a dict, such as {Server: 1}', crash)
    return null
  }

  private claimOutages([partial, links, drift, jump, atomic]: (Value | undefined)[]): void {
    const { claims } = this
    const sizeOf = (value: Value, what: string, most: number): number => {
      if (value === true) throw wrong(what, `a number from 0 to ${most}`, value)
      return truthy(value) ? numberOf(value, what, 0, most) : 0
    }
    if (partial !== undefined) claims.partialPartitions = truthy(partial)
    if (links !== undefined) claims.links = wholeOf(links ?? 0, 'links', 0, PROTOCOL_LIMITS.nodes)
    if (drift !== undefined) claims.drift = sizeOf(drift, 'drift', 0.9)
    if (jump !== undefined) claims.jumpNs = nanos(sizeOf(jump, 'clock_jump', 1e6))
    if (atomic !== undefined) claims.atomicHandlers = truthy(atomic)
  }

  private crashing(cls: Value): NodeClass {
    const [kind, other] = this.classes.family(cls)
    if (other) throw new PythonError('In crash, name each class that has machines, not their base.')
    return kind ?? this.classes.of(cls)
  }

  private listed(value: Value, what: string): NodeClass[] {
    if (!truthy(value)) return []
    if (typeof value !== 'object') throw wrong(what, 'a list of classes, such as [Server]', value)
    return (value instanceof PyClass ? [value] : iterate(value)).flatMap((cls) =>
      this.classes.family(cls),
    )
  }
}

function boundsOf(range: Value): { min: number; max: number } {
  const all = iterate(range)
  const [min] = all
  if (typeof min !== 'number' || min < 0 || all.some((each, i) => each !== min + i))
    throw new PythonError(
      '“numbers” must be a range without gaps or negative numbers, such as range(64).',
    )
  return { min, max: min + all.length - 1 }
}
