/** The functions with which a file says what is drawn and measured. */

import { joinWithAnd } from '../../base/words.ts'
import { PythonError } from '../python/errors.ts'
import type { Interpreter } from '../python/interpreter.ts'
import { toPlain } from '../python/operations.ts'
import {
  Builtin,
  Descriptor,
  List,
  type PyClass,
  PyFunction,
  type Value,
} from '../python/values.ts'
import type { Classes } from './classes.ts'
import { functionOf, labelOf, nanos } from './declarations.ts'
import type { Binding, Display, NodeClass, ProtocolFile, Reader } from './model.ts'
import type { OfferedMethods } from './offers.ts'
import { toneOf } from './run-functions.ts'
import { builtin, numberOf, textOf, wrong } from './signature.ts'

const FIGURES_MAX = 12
const METRICS_MAX = 24

export const emptyDisplay = (): Display => ({
  cards: new Map(),
  stageRows: new Map(),
  messages: new Map(),
  figures: [],
  metrics: [],
  crashWords: new Map(),
  observers: new Map(),
  lanes: [],
  stage: null,
  steps: 0,
  problem: null,
})

/** A decorator that may also be given one option: `@metric` or `@metric("ms")`. */
function decorator(
  name: string,
  option: string,
  add: (target: PyFunction, option: Value | undefined) => void,
): Builtin {
  const apply = (target: Value | undefined, value?: Value): Value => {
    add(functionOf(target, name), value)
    return target ?? null
  }
  return builtin(name, [`${option}?`], (first) =>
    first instanceof PyFunction
      ? apply(first)
      : builtin(name, ['function'], (target) => apply(target, first)),
  )
}

/** Drawing has its own budget of steps, or a run would end differently when it is recorded. */
function read(
  display: Display,
  interpreter: Interpreter,
  ...call: Parameters<Interpreter['call']>
): Value {
  const { steps } = interpreter
  try {
    return interpreter.call(...call)
  } finally {
    display.steps += interpreter.steps - steps
    interpreter.steps = steps
  }
}

/** A property is shown by its function, and a variable by its name. */
function getterOf({ cls }: NodeClass, name: string): Value {
  const found = cls.find(name)
  return found instanceof Descriptor ? found.getter : name
}

/** Refuses a name that no event of these classes has, because its observer would never be called. */
function checkHandlers(
  names: readonly string[],
  observed: readonly PyClass[],
  { defined }: Classes,
  offered: OfferedMethods,
): void {
  // Parameters decide which of the derived classes have machines, so all of them count.
  const methods = defined
    .filter((cls) => observed.some((base) => cls.derivesFrom(base)))
    .flatMap((cls) => [...cls.all])
    .flatMap(([name, method]) =>
      method instanceof PyFunction && (name.startsWith('on_') || offered.has(method))
        ? [method.name]
        : [],
    )
  const known = [...new Set([...methods, 'start', 'crash', 'lost'])]
  const unknown = names.find((name) => !known.includes(name))
  if (unknown === undefined) return
  const owners = observed.map(({ name }) => name).join(' or ')
  throw new PythonError(
    `“${unknown}” is not a handler of ${owners}. An observer can name ${joinWithAnd(known)}.`,
  )
}

const observerDecorator = (
  display: Display,
  classes: Classes,
  offered: OfferedMethods,
  readerOf: (watch: PyFunction) => Reader,
): Builtin =>
  new Builtin('observer', (args) => {
    const handlers = args.filter((each) => typeof each === 'string')
    const given = args.filter((each) => typeof each !== 'string')
    if (given.length === 0 || given[0] instanceof PyFunction)
      throw new PythonError('Name the class that it observes, as in @observer(Server).')
    const kinds = given.flatMap((cls) => classes.family(cls))
    const observed = given.map((each) => classes.of(each).cls)
    checkHandlers(handlers, observed, classes, offered)
    return builtin('observer', ['function'], (watch) => {
      if (!(watch instanceof PyFunction) || watch.parameters.length !== 2)
        throw new PythonError('@observer goes above a function of a node and an event.')
      const observer = { ...readerOf(watch), name: watch.name, handlers }
      for (const kind of kinds)
        display.observers.set(kind, [...(display.observers.get(kind) ?? []), observer])
      return watch
    })
  })

const crashWordsFunction = ({ crashWords }: Display, classes: Classes): Builtin =>
  new Builtin('crash_words', ([cls], given) => {
    const words = given?.names.map((name, i) => [name, textOf(given.values[i], name)] as const)
    for (const kind of classes.family(cls)) crashWords.set(kind, words ?? [])
    return null
  })

const STAGE_FIELDS = ['layout', 'machines', 'history?', 'share?', 'links?', 'figure?']

const stageFunction = (
  display: Display,
  file: ProtocolFile,
  interpreter: () => Interpreter,
): Builtin =>
  builtin('stage', STAGE_FIELDS, (...values) => {
    const fields = values.flatMap((value, i) =>
      value === undefined ? [] : [[STAGE_FIELDS[i]?.replace('?', ''), toPlain(value)]],
    )
    display.stage = { plan: Object.fromEntries(fields), file, line: interpreter().line }
    return null
  })

const rowsFunction = (
  title: string,
  rowsByClass: Display['cards'],
  classes: Classes,
  sourceOf: (value: Value | undefined, what: string) => string | Reader,
): Builtin =>
  new Builtin(title, ([cls, ...variables], computed) => {
    const rowOf = (name: string) => [name, sourceOf(getterOf(classes.of(cls), name), name)] as const
    const given = new Map(computed?.names.map((name, i) => [name, computed.values[i]]))
    // Only a list is the option, so a row may still be called “durable”.
    const option = given.get('durable')
    const durable = option instanceof List ? option.items.map((each) => textOf(each, 'A row')) : []
    if (option instanceof List) given.delete('durable')
    const rows = [
      ...variables.map((each) => rowOf(textOf(each, 'A variable'))),
      ...[...given].map(([name, value]) => [name, sourceOf(value, name)] as const),
    ].map(([name, source]) => [name, source, durable.includes(name)] as const)
    const unknown = durable.find((name) => rows.every(([label]) => label !== name))
    if (unknown !== undefined)
      throw new PythonError(`“${unknown}” is listed as durable, but this ${title} has no such row.`)
    for (const kind of classes.family(cls)) rowsByClass.set(kind, rows)
    return null
  })

export function displayFunctions(
  display: Display,
  classes: Classes,
  offered: OfferedMethods,
  binding: Binding,
  file: ProtocolFile,
  interpreter: () => Interpreter,
): Builtin[] {
  const readerOf = (value: Value | undefined, what: string): Reader => {
    if (!(value instanceof PyFunction)) throw wrong(what, 'a string or a function', value)
    return { call: (args, keywords = null) => read(display, interpreter(), value, args, keywords) }
  }
  const sourceOf = (value: Value | undefined, what: string): string | Reader =>
    typeof value === 'string' ? value : readerOf(value, what)
  const functions = [
    rowsFunction('show', display.cards, classes, sourceOf),
    rowsFunction('on_stage', display.stageRows, classes, sourceOf),
    crashWordsFunction(display, classes),
    builtin('message', ['name', 'label?', 'tone?'], (name, label, tone) => {
      display.messages.set(textOf(name, 'A message’s name'), {
        label: label === undefined ? null : sourceOf(label, 'A label'),
        tone:
          tone === undefined
            ? null
            : tone instanceof PyFunction
              ? readerOf(tone, 'A tone')
              : toneOf(tone),
      })
      return null
    }),
    new Builtin('lanes', (nodes) => {
      display.lanes = nodes.flatMap((each) => classes.nodesOf(each))
      return null
    }),
    stageFunction(display, file, interpreter),
    observerDecorator(display, classes, offered, (watch) => readerOf(watch, 'An observer')),
    decorator('figure', 'every', (draw, every) => {
      if (display.figures.length === FIGURES_MAX)
        throw new PythonError(`A protocol has at most ${FIGURES_MAX} figures.`)
      display.figures.push({
        ...readerOf(draw, 'A figure'),
        name: draw.name.toLowerCase().replaceAll('_', '-'),
        title: labelOf(draw.name, draw.doc),
        everyNs: every === undefined ? null : nanos(numberOf(every, 'every', 0.1, 1e6)),
      })
    }),
    decorator('metric', 'unit', (measure, unit = '') => {
      const { name, doc } = measure
      if (!/^[a-z]/.test(name) || display.metrics.length === METRICS_MAX)
        throw new PythonError(
          `A protocol has at most ${METRICS_MAX} metrics, whose names begin with a lowercase letter.`,
        )
      const words = { name, label: labelOf(name, doc), unit: textOf(unit, 'A unit') }
      display.metrics.push({ ...readerOf(measure, name), ...words })
    }),
  ]
  return functions.map(
    ({ name, call }) =>
      new Builtin(name, (args, keywords) => {
        if (binding.world) throw new PythonError(`Call ${name}() outside all functions.`)
        return call(args, keywords)
      }),
  )
}
