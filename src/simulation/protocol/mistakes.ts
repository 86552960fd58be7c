/** Finds what can be seen before a run: messages and timers without handlers, wrong fields and unknown variables. */

import { methodsOf } from '../python/attributes.ts'
import { suggestion } from '../python/calls.ts'
import { isSpecialName } from '../python/classes.ts'
import { PythonError } from '../python/errors.ts'
import { MODULES } from '../python/modules/index.ts'
import { type Call, type Expression, type Keyword, type Node, walk } from '../python/syntax.ts'
import {
  Builtin,
  Counter,
  Deque,
  Descriptor,
  Dict,
  List,
  PyClass,
  type PyFunction,
  PySet,
} from '../python/values.ts'
import { type NodeClass, type Protocol, REMARKS } from './model.ts'
import { EVENT_FIELDS } from './observers.ts'
import { CLIENT, CLIENT_VARIABLES } from './recording-client.ts'
import { FIELDS_ARE_NAMED } from './run-functions.ts'

type Report = (at: Node, message: string) => void

const isSelf = (node: Expression): boolean => node.kind === 'name' && node.name === 'self'

const textIn = (node: Node | undefined): string | null =>
  node?.kind === 'constant' && typeof node.value === 'string' ? node.value : null

/** The attributes that the code assigns, on any object. */
function assignedIn(root: Node): Set<string> {
  const names = new Set<string>()
  const add = (target: Expression): void => {
    if (target.kind === 'attribute') names.add(target.name)
    else if (target.kind === 'tuple' || target.kind === 'list') target.items.forEach(add)
    else if (target.kind === 'starred') add(target.value)
  }
  walk(root, (node) => {
    if (node.kind === 'assign') node.targets.forEach(add)
    else if (node.kind === 'for') add(node.target)
  })
  return names
}

const attributesOf = ({ cls }: NodeClass): string[] => ['id', 'index', ...cls.all.keys()]

/** The class of `nodes(Acceptor)` or of `nodes(Acceptor)[0]`. */
function classNamedBy(
  to: Expression | undefined,
  classes: readonly NodeClass[],
): NodeClass | undefined {
  const call = to?.kind === 'subscript' ? to.object : to
  if (call?.kind !== 'call' || call.callee.kind !== 'name' || call.callee.name !== 'nodes')
    return undefined
  const [argument] = call.args
  return classes.find(
    ({ cls, nodes }) => nodes.length > 0 && argument?.kind === 'name' && argument.name === cls.name,
  )
}

/** `first` is the number of parameters before the fields. */
function fieldProblem(
  keywords: readonly Keyword[],
  handler: PyFunction,
  first: number,
): [Node | null, string] | null {
  const { name, parameters, takesKeywords, code } = handler
  if (first === 2 && parameters.length < 2 && !code.takesRest)
    return [null, `${name} handles a message, so it must begin with (self, sender).`]
  const fields = parameters.slice(first)
  const names = fields.map((each) => each.name)
  const extra = keywords.find((each) => each.name !== null && !names.includes(each.name))
  if (extra?.name && !takesKeywords)
    return [extra, `${name} takes no field “${extra.name}”${suggestion(extra.name, names)}.`]
  const lacking = fields.find(
    (field) =>
      !field.hasDefault && keywords.every((each) => (each.name ?? field.name) !== field.name),
  )
  return lacking ? [null, `${name} needs the field “${lacking.name}”.`] : null
}

function checkSend(call: Call, classes: readonly NodeClass[], report: Report): void {
  const [to, word] = call.args
  const name = textIn(word)
  if (!word || name === null) return
  if (call.args[2] && call.args[2].kind !== 'starred') return report(call.args[2], FIELDS_ARE_NAMED)
  const named = classNamedBy(to, classes)
  const candidates = named ? [named] : classes
  const handlers = candidates.flatMap((kind) => kind.handlers.get(name) ?? [])
  const known = candidates.flatMap((kind) => [...kind.handlers.keys()])
  const who = named ? `${named.cls.name} has no` : 'No class has a'
  if (handlers.length === 0)
    return report(
      word,
      `${who} handler on_${name} for the message “${name}”${suggestion(name, known)}.`,
    )
  const problems = handlers.map((handler) => fieldProblem(call.keywords, handler, 2))
  const [first] = problems
  if (first && !problems.includes(null)) report(first[0] ?? word, first[1])
}

/** `kinds` are the class and those that derive from it. */
function checkTimer(call: Call, method: string, kinds: readonly NodeClass[], report: Report): void {
  const [word, time, extra] = call.args
  const name = textIn(word)
  if (!word || name === null) return
  const { cls, handlers } = kinds[0] as NodeClass
  const near = suggestion(name, [...handlers.keys()])
  const candidates = kinds.flatMap((kind) => kind.handlers.get(name) ?? [])
  const fields = call.keywords.filter(
    (each) => each.name !== 'ms' || time || method !== 'set_timer',
  )
  const problems = candidates.map((handler) => fieldProblem(fields, handler, 1))
  const [first] = problems
  if (candidates.length === 0)
    report(word, `${cls.name} has no handler on_${name} for the timer “${name}”${near}.`)
  else if (
    candidates.every(({ parameters }) => parameters[1]?.name === 'sender') &&
    fields.length === 0 &&
    first
  )
    report(word, `on_${name} handles a timer, so it has no sender.`)
  else if (first && !problems.includes(null) && !extra)
    report(first[0] ?? word, `${first[1]} A timer’s fields are keyword arguments of ${method}().`)
}

/** A name that is called is meant as a method, such as `self.broadcast(…)`, and any other as a value, such as `self.name`. */
function remedyForAttribute(name: string, isCalled: boolean): string {
  if (isSpecialName(name)) return 'This subset of Python does not have it.'
  return isCalled
    ? 'To send to one node or many, write self.send(to, "message"), and for a timer self.set_timer("name", ms). Define each method of your own with def.'
    : 'For this node write self.id, and for its number self.index. Give each variable of your own its first value in init().'
}

function checkClass(root: Node, kind: NodeClass, protocol: Protocol, report: Report): void {
  const { module, classes } = protocol
  const derived = classes.filter(({ cls }) => cls.derivesFrom(kind.cls))
  const unrelated = classes.filter(
    (each) => !derived.includes(each) && !kind.cls.derivesFrom(each.cls),
  )
  // A function or an object may be given self.
  const variables = module.body.flatMap((each) =>
    each.kind === 'class' && unrelated.some(({ cls }) => cls.line === each.line)
      ? []
      : [...assignedIn(each)],
  )
  if (kind.cls.all.has('on_next_call')) variables.push(...CLIENT_VARIABLES)
  const known = [...variables, ...derived.flatMap(attributesOf), '__class__']
  const callees = new Set<Node>()
  const namesFor = (node: Node): string[] => (callees.has(node) ? [...known, ...REMARKS] : known)
  walk(root, (node) => {
    if (node.kind === 'call') callees.add(node.callee)
    if (node.kind === 'def' && node.name === '__init__')
      report(node, 'A node sets its variables in init(self), not in __init__.')
    const name = textIn(node)
    const isDurable = name !== null && kind.durable.includes(name)
    if (isDurable && kind.cls.find(name) instanceof Descriptor)
      report(
        node,
        `${kind.cls.name} has no variable “${name}” to make durable. List the variables that this property reads.`,
      )
    else if (isDurable && !known.includes(name))
      report(
        node,
        `${kind.cls.name} has no variable “${name}” to make durable${suggestion(name, variables)}.`,
      )
    if (node.kind === 'attribute' && isSelf(node.object) && !namesFor(node).includes(node.name))
      report(
        node,
        `${kind.cls.name} has no attribute “${node.name}”${suggestion(node.name, namesFor(node))}. ${remedyForAttribute(node.name, callees.has(node))}`,
      )
    if (node.kind !== 'call' || node.callee.kind !== 'attribute' || !isSelf(node.callee.object))
      return
    const method = node.callee.name
    if (!(kind.cls.find(method) instanceof Builtin)) return
    if (method === 'send') checkSend(node, classes, report)
    if (method === 'set_timer' || method === 'cancel_timer')
      checkTimer(node, method, derived, report)
  })
}

const BUILTIN_VALUES = [
  '',
  new List([]),
  new Dict(),
  new PySet(),
  new Deque([], null),
  new Counter(),
]

/** The attributes that the file's classes, imports and exceptions bring with them. */
function furtherAttributes({ module, interpreter }: Protocol): string[] {
  const names = ['__name__', '__class__', 'setter']
  walk(module, (node) => {
    if (node.kind === 'handler' || node.kind === 'raise') names.push('args')
    if (node.kind === 'name' && node.name === CLIENT) names.push(...CLIENT_VARIABLES)
    if (node.kind === 'name' && node.name === 'observer') names.push(...EVENT_FIELDS)
    if (node.kind === 'alias') names.push(...(MODULES.get(node.module)?.names ?? []), 'maxlen')
  })
  for (const value of interpreter.globals.values()) {
    if (!(value instanceof PyClass) || !value.traits.construct) continue
    names.push(...value.all.keys(), ...value.annotated, 'args')
    if (value.traits.members) names.push('name', 'value')
  }
  return names
}

function missingAttribute(owner: unknown, name: string, known: string[]): string {
  const remedy = name === '__members__' ? ' Loop over the enum, and read each member’s name.' : ''
  if (isSpecialName(name)) return `This subset of Python has no attribute “${name}”.${remedy}`
  const start = owner instanceof PyClass ? `The class ${owner.name} has no` : 'No node has an'
  return `${start} attribute “${name}”${suggestion(name, known)}.`
}

/** Built-in values have only methods, so any other attribute belongs to a node, an object or a class. */
function checkAttributes(protocol: Protocol, report: Report): void {
  const { module, classes, interpreter } = protocol
  const known = [
    ...assignedIn(module),
    ...classes.flatMap(attributesOf),
    ...furtherAttributes(protocol),
  ]
  const methods = new Set<Node>()
  walk(module, (node) => {
    if (node.kind === 'call') for (const each of [node.callee, ...node.args]) methods.add(each)
    if (node.kind === 'keyword' && node.name === 'key') methods.add(node.value)
    if (node.kind !== 'attribute' || isSelf(node.object)) return
    const owner = node.object.kind === 'name' ? node.object.name : ''
    const imported = MODULES.get(owner)
    if (
      imported &&
      interpreter.globals.get(owner) === imported &&
      !imported.names.includes(node.name)
    )
      return report(node, imported.lacks(node.name))
    if (methods.has(node)) return
    if (
      !known.includes(node.name) &&
      !BUILTIN_VALUES.some((each) => methodsOf(each).has(node.name))
    )
      report(node, missingAttribute(interpreter.globals.get(owner), node.name, known))
  })
}

/** An invariant over a misspelt history would always hold. One that nothing records yet may be an exercise. */
function checkHistories({ module }: Protocol, report: Report): void {
  const [recorded, read] = ['record', 'history'].map((name) => {
    const words: Node[] = []
    walk(module, (node) => {
      if (node.kind === 'call' && node.callee.kind === 'name' && node.callee.name === name)
        words.push(node.args[0] ?? node)
    })
    return words
  }) as [Node[], Node[]]
  const names = recorded.map(textIn)
  if (names.includes(null)) return
  const unread = (names as string[]).filter((name) => !read.some((each) => textIn(each) === name))
  for (const word of read) {
    const name = textIn(word)
    const near = name === null || names.includes(name) ? '' : suggestion(name, unread)
    if (near) report(word, `Nothing records the history “${name}”${near}.`)
  }
}

export function mistakesIn(protocol: Protocol): PythonError[] {
  const mistakes: PythonError[] = []
  const report: Report = ({ line, endLine, column, from, to }, message) =>
    mistakes.push(
      new PythonError(message, line, column, line === endLine ? column + to - from : undefined),
    )
  for (const statement of protocol.module.body) {
    const kind = protocol.classes.find(({ cls }) => cls.line === statement.line)
    if (statement.kind === 'class' && kind) checkClass(statement, kind, protocol, report)
    const checks = [...protocol.invariants, ...protocol.goals].filter(({ marking }) => !marking)
    if (statement.kind !== 'def' || !checks.some(({ test }) => test.name === statement.name))
      continue
    let returns = false
    walk(statement, (node) => {
      returns ||= node.kind === 'return' && node.value !== null
    })
    if (!returns) report(statement, `The invariant ${statement.name} must return True or False.`)
  }
  checkAttributes(protocol, report)
  checkHistories(protocol, report)
  return mistakes.sort((a, b) => a.line - b.line)
}
