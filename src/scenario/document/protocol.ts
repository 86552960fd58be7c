/** A document with a Python protocol takes its machines, parameters, checks and metrics from that protocol. */

import { NS_PER_MS } from '../../base/time-units.ts'
import { describeError, loadProtocol } from '../../simulation/protocol/load.ts'
import type { Locks, Protocol, ProtocolParameter } from '../../simulation/protocol/model.ts'
import { PythonError } from '../../simulation/python/errors.ts'
import { byHandParameter } from './authoring/shorthand.ts'
import type {
  Condition,
  Exercise,
  HostSpec,
  MetricSpec,
  Parameter,
  ScenarioDocument,
} from './document.ts'
import { FORMAT } from './format.ts'
import { type Values, withDefaults } from './parameters.ts'
import { quoteValue, Refusal } from './refusal.ts'
import { stageOfProtocol } from './schema/stage-schema.ts'

type Derived = Pick<
  ScenarioDocument,
  'switches' | 'network' | 'hosts' | 'processes' | 'until' | 'checks' | 'metrics'
>

type Given = Partial<Pick<ScenarioDocument, 'switches' | 'metrics'>>

/** The code decides the values. A document may word their labels and describe the parameter. */
function parameterOf(
  declared: ProtocolParameter,
  given: readonly Parameter[],
  all: readonly ProtocolParameter[],
): Parameter {
  const { key, choices } = declared
  const worded = given.find((each) => each?.key === key)
  const labels = worded?.kind === 'choice' && Array.isArray(worded.values) ? worded.values : []
  const says = worded?.says ?? declared.description
  // An edit of the code may have removed the parameter or the value that a condition names.
  const isDeclared = (condition: Condition): boolean =>
    all.some(
      ({ key, choices }) =>
        key === condition?.switch && choices.some(({ word }) => word === condition.value),
    )
  const usedWhen = Array.isArray(worded?.usedWhen) ? worded.usedWhen : []
  return {
    key,
    label: worded?.label ?? declared.label,
    ...(says === undefined ? {} : { says }),
    ...(usedWhen.length > 0 && usedWhen.every(isDeclared) && { usedWhen }),
    kind: 'choice',
    values: choices.map(({ word, label }) => ({
      value: word,
      label: labels.find((each) => each?.value === word)?.label ?? label,
    })),
    default: choices[0]?.word ?? '',
    ...(declared.numbers && { numbers: declared.numbers }),
  }
}

function hostsOf({ classes }: Protocol): HostSpec[] {
  const rest = { role: 'server', processor: 'sun10' }
  return classes.flatMap(({ prefix, nodes }): HostSpec[] =>
    prefix === null || nodes.length === 0
      ? nodes.map(({ name }) => ({ name, ...rest }))
      : [{ name: prefix, count: nodes.length, ...rest }],
  )
}

/** A protocol's document lists the machines of its default parameters. This copy has those of other values. */
export function withMachinesOf(document: ScenarioDocument, values: Values): ScenarioDocument {
  const { protocol } = document
  if (protocol === undefined) return document
  try {
    return {
      ...document,
      hosts: hostsOf(
        loadProtocol({ ...document, protocol }, { ...document.protocolDefaults, ...values }),
      ),
    }
  } catch (error) {
    if (error instanceof PythonError) throw new Refusal('protocol', describeError(error))
    throw error
  }
}

/** For validation: a fault or a question may name a machine that exists only with `protocolDefaults`. */
export function withAllMachines(document: ScenarioDocument): ScenarioDocument {
  if (!document.protocolDefaults) return document
  const all = [...document.hosts, ...withMachinesOf(document, {}).hosts]
  const hosts = all.filter(({ name }, i) => all.findIndex((each) => each.name === name) === i)
  return { ...document, hosts }
}

/** The Sandbox is the run with `byHand=on`, so a protocol with operations has that parameter even if it does not declare it. */
function impliedParameters({ nodes, parameters }: Protocol): Parameter[] {
  const hasOperations = nodes.some(({ services }) => services.length > 0)
  if (!hasOperations || parameters.some(({ key }) => key === 'byHand')) return []
  const says =
    'By hand, you ask for the operations in the Sandbox. Any workload in the code still runs, because the code does not read this parameter.'
  return [{ ...byHandParameter({ added: [] }), says }]
}

function derive(protocol: Protocol, given: Given): Derived {
  const { switches = [], metrics = [] } = given
  const own = protocol.display.metrics.map(
    ({ name, label, unit }): MetricSpec => ({ name, kind: 'run', label, ...(unit && { unit }) }),
  )
  const messages: MetricSpec = { name: 'messagesSent', kind: 'run', label: 'Messages sent' }
  // A pair or sweep metric compares runs, so only the document can declare it.
  const compared = metrics.filter((each) => each?.kind === 'pair' || each?.kind === 'sweep')
  const variable = protocol.parameters.filter(({ choices }) => choices.length > 1)
  return {
    switches: [
      ...variable.map((each) => parameterOf(each, switches, variable)),
      ...impliedParameters(protocol),
    ],
    network: { preset: 'eth10', metres: 500 },
    hosts: hostsOf(protocol),
    processes: [],
    until: { timeMs: protocol.runNs / NS_PER_MS },
    checks: protocol.invariants.map(({ id }) => id),
    metrics: [
      ...own,
      ...(own.some(({ name }) => name === messages.name) ? [] : [messages]),
      ...compared,
    ],
  }
}

/** In JSON, code is easier to write as a list of lines. */
function textOf(value: unknown, place: string): string {
  if (typeof value === 'string') return value
  if (Array.isArray(value) && value.every((line) => typeof line === 'string'))
    return value.join('\n')
  throw new Refusal(place, 'it must be Python text in quotes, or a list of its lines')
}

/** The library's way to write such a document. */
export function protocolDocument(
  document: Omit<ScenarioDocument, keyof Derived | 'format'> & Given & { protocol: string },
): ScenarioDocument {
  return { format: FORMAT, ...document, ...derive(loadProtocol(document), document) }
}

/** A repair exercise of the library: a scenario without a card, whose title is its docstring. */
export function exerciseDocument(id: string, exercise: Exercise): ScenarioDocument {
  const protocol = exercise.starter
  return protocolDocument({
    ...{ id, revision: 1, title: loadProtocol({ protocol }).title ?? id },
    ...{ section: 'Repair exercises', minutes: 15, asks: exercise.goal, from: '' },
    ...{ protocol, exercise },
    ...{ story: [], predictions: [] },
  })
}

/** An exercise starts from its document's code, unless it has been edited since. */
function exerciseOf(given: unknown, protocol: string): { exercise?: Locks } {
  if (typeof given !== 'object' || given === null) return {}
  const starter = 'starter' in given ? textOf(given.starter, 'exercise: starter') : protocol
  const marking = 'marking' in given && { marking: textOf(given.marking, 'exercise: marking') }
  if ('locked' in given && !Array.isArray(given.locked))
    throw new Refusal('exercise: locked', 'it must be a list of the names of classes')
  const exercise: Locks = { ...given, starter, ...marking }
  const { invariants, classes } = loadProtocol({ protocol: starter, exercise })
  if (!invariants.some(({ kind }) => kind === 'liveness'))
    throw new Refusal(
      'exercise',
      'it needs an @eventually invariant, or a protocol that does nothing would pass',
    )
  const unknown = exercise.locked?.find((name) => !classes.some(({ cls }) => cls.name === name))
  if (unknown !== undefined)
    throw new Refusal('exercise: locked', `there is no class ${quoteValue(unknown)}`)
  return { exercise }
}

/** The other derived fields stay those of the code's first values, so the run is the same as with these parameters set by hand. */
export const withProtocolDefaults = (document: ScenarioDocument): ScenarioDocument =>
  document.protocolDefaults
    ? withDefaults(document, document.protocolDefaults, 'protocolDefaults')
    : document

/** Replaces the derived fields of a document that has not been validated yet. */
export function withProtocol(plain: Readonly<Record<string, unknown>>): object {
  if (!Object.hasOwn(plain, 'protocol')) {
    const stray = ['protocolDisplay', 'protocolDefaults', 'exercise', 'caseStudy'].find((key) =>
      Object.hasOwn(plain, key),
    )
    if (stray) throw new Refusal(stray, 'it belongs to a protocol, and this scenario has none')
    return plain
  }
  const { protocolDisplay, switches, metrics } = plain
  const given = {
    ...(Array.isArray(switches) && { switches }),
    ...(Array.isArray(metrics) && { metrics }),
  }
  const texts = {
    protocol: textOf(plain.protocol, 'protocol'),
    ...(protocolDisplay !== undefined && {
      protocolDisplay: textOf(protocolDisplay, 'protocolDisplay'),
    }),
  }
  if (Array.isArray(plain.processes) && plain.processes.length > 0)
    throw new Refusal(
      'processes',
      'a scenario with a protocol has no processes; its classes are its machines',
    )
  try {
    const exercise = exerciseOf(plain.exercise, texts.protocol)
    const protocol = loadProtocol({ ...texts, ...exercise })
    stageOfProtocol(protocol)
    const title = protocol.title ?? 'Untitled protocol'
    return {
      title,
      ...plain,
      ...texts,
      ...exercise,
      ...derive(protocol, given),
    }
  } catch (error) {
    if (error instanceof PythonError) throw new Refusal('protocol', describeError(error))
    throw error
  }
}
