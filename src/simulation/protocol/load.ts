/** Loads a protocol file: runs its top level once, with the given parameters. */

import { LruCache } from '../../base/lru-cache.ts'
import { PythonError } from '../python/errors.ts'
import { compile, Interpreter, problems } from '../python/interpreter.ts'
import { parse } from '../python/parse.ts'
import type { Probe } from '../python/probe.ts'
import { type Module, type Node, walk } from '../python/syntax.ts'
import { Builtin, PyClass, type Value } from '../python/values.ts'
import type { ParameterValue } from '../trace/run-inputs.ts'
import { Classes } from './classes.ts'
import { Declarations, labelOf, nanos } from './declarations.ts'
import { ReadProbe } from './dependencies/probe.ts'
import { displayFunctions, emptyDisplay } from './display-functions.ts'
import { guardOf } from './locked-code.ts'
import { reservedBy, withMarking } from './marking.ts'
import { mistakesIn } from './mistakes.ts'
import type { Binding, Locks, Protocol, ProtocolFile } from './model.ts'
import { OfferedMethods } from './offers.ts'
import { clientFor } from './recording-client.ts'
import { helperFunctions, nodeClass, runFunctions } from './run-functions.ts'

export interface ProtocolTexts {
  readonly protocol: string
  /** A second file that only draws and measures. It sees the first one's names. */
  readonly protocolDisplay?: string | undefined
  readonly exercise?: Locks | undefined
}

export const describeError = ({ line, message }: PythonError): string =>
  line ? `Line ${line}: ${message}` : message

const byName = (values: readonly (Builtin | PyClass)[]): [string, Value][] =>
  values.map((value) => [value.name, value])

/** Released protocols and answers may have their own use for these names. */
const UNRESERVED = ['operation', 'observer', 'others', 'listed', 'crash_words']

const modules = new LruCache<string, Module>(8)

/** A file is loaded again for each set of parameters, but parsed once. */
function parsed(text: string): Module {
  const module = modules.get(text) ?? parse(text)
  modules.set(text, module)
  return module
}

function interpreterOf(
  module: Module,
  names: Map<string, Value>,
  probe?: Probe | null,
): Interpreter {
  return new Interpreter(compile(module, [...names.keys()], probe), names)
}

/** A function may call param() too. Calls that depend on none of its variables are made once before the run. */
function declareInnerParameters(module: Module, names: Map<string, Value>): void {
  if (!(names.get('param') instanceof Builtin)) return
  const declare = (value: Node): void => {
    if (value.kind !== 'call' || value.callee.kind !== 'name' || value.callee.name !== 'param')
      return
    const call: Module = { ...module, body: [{ ...value, kind: 'expression', value }] }
    if (problems(call, [...names.keys()]).length === 0) interpreterOf(call, names).load()
  }
  walk(module, (node) => {
    if (node.kind === 'def' || node.kind === 'lambda') walk(node, declare)
  })
}

function load(
  texts: ProtocolTexts,
  values: Readonly<Record<string, ParameterValue>>,
  probe: ReadProbe | null,
): Protocol {
  const module = parsed(texts.protocol)
  const binding: Binding = { world: null }
  const classes = new Classes()
  const declared = new Declarations(classes, values)
  const display = emptyDisplay()
  const base = nodeClass(binding, classes)
  const common = byName([base, ...runFunctions(binding, classes)])
  common.push(...clientFor(module, new Map(common), probe))
  const offered = new OfferedMethods()
  const drawing = (file: ProtocolFile, its: () => Interpreter): [string, Value][] =>
    byName(displayFunctions(display, classes, offered, binding, file, its))
  const all = new Map<string, Value>([
    ...common,
    ...byName([...declared.functions(binding), offered.decorator, ...helperFunctions()]),
    ...drawing('protocol', () => interpreter),
    ['__name__', '__main__'],
  ])
  const given = new Map([...all].filter(([name]) => !UNRESERVED.includes(name)))
  const interpreter: Interpreter = interpreterOf(module, all, probe)
  interpreter.onPrint = (text) => binding.world?.mark(null, text.trim(), 'muted')
  interpreter.load()
  declareInnerParameters(module, new Map([...given, ...interpreter.globals]))
  for (const value of interpreter.globals.values())
    if (value instanceof PyClass && classes.defined.includes(value)) classes.of(value)
  const nodes = classes.all.flatMap((kind) => kind.nodes)
  for (const [place, node] of nodes.entries()) node.place = place
  for (const node of nodes) node.services = offered.servicesOf(node, nodes, interpreter)
  const { exercise } = texts
  const { parameters, claims, latencies, clocks, runNs } = declared
  const ownNames = new Map([...interpreter.globals, ...common])
  const { invariants, goals } = exercise?.marking
    ? withMarking(declared, exercise.marking, ownNames, classes, binding, probe)
    : declared
  interpreter.guard = exercise ? guardOf(exercise, module) : null
  const protocol: Protocol = {
    title: module.doc?.trim() ? labelOf('', module.doc).replace(/\.$/, '') : null,
    ...{ module, interpreter, probe, binding, classes: classes.all, nodes, display },
    ...{ invariants, goals, parameters, latencies, clocks, runNs },
    // An exercise may have been handed out without such crashes, and its answers must keep their marks.
    claims:
      exercise && !exercise.crashesBetweenSends ? { ...claims, atomicHandlers: true } : claims,
    longOutageNs: nanos(Number(exercise?.longOutageMs ?? 0)),
    reserved: exercise ? reservedBy(exercise) : new Map(),
    givenNames: [...given.keys()],
  }
  checkNames(protocol)
  const [mistake] = mistakesIn(protocol)
  if (mistake) throw mistake
  try {
    // A student who renames a variable loses a figure, not the run.
    const { globals } = interpreter
    const own = drawing('protocolDisplay', () => second).filter(
      ([name]) => given.has(name) || !globals.has(name),
    )
    const names = new Map([...common, ...byName(helperFunctions()), ...globals, ...own])
    const second: Interpreter = interpreterOf(parsed(texts.protocolDisplay ?? ''), names)
    second.load()
    second.readOnly = true
  } catch (error) {
    if (!(error instanceof PythonError)) throw error
    display.problem = describeError(error)
  }
  return protocol
}

function checkNames({ nodes, invariants }: Protocol): void {
  if (nodes.length === 0)
    throw new PythonError('A protocol needs a class, such as “class Server(Node):”.', 1)
  // Invariants and machines are named in the same way in links and stories.
  const taken = ['run', 'cable', ...nodes.map(({ name }) => name)]
  for (const { id, test } of invariants)
    if (taken.includes(id)) throw new PythonError(`An invariant cannot be called ${id}.`, test.line)
}

const loaded = new LruCache<string, Protocol>(8)

/** A loaded protocol keeps its latest run from being collected, which matters only for a very large one. */
export const forgetProtocols = (): void => loaded.clear()

/** Throws a PythonError. A loaded protocol holds nothing of a run, so it is shared. Code that notes its reads is slower. */
export function loadProtocol(
  texts: ProtocolTexts,
  values: Readonly<Record<string, ParameterValue>> = {},
  notesReads = false,
): Protocol {
  const { protocol, protocolDisplay, exercise } = texts
  const key = JSON.stringify([protocol, protocolDisplay, exercise, values, notesReads])
  const result = loaded.get(key) ?? load(texts, values, notesReads ? new ReadProbe() : null)
  loaded.set(key, result)
  return result
}
