/** Which statements of an exercise are locked, and how they are kept from running the student's code. */
import { BUILTINS } from '../python/builtins.ts'
import { isSpecialName } from '../python/classes.ts'
import { parse } from '../python/parse.ts'
import { Scope } from '../python/scope.ts'
import { type Expression, type Module, type Node, type Statement, walk } from '../python/syntax.ts'
import { type Place, PyClass } from '../python/values.ts'
import type { Locks } from './model.ts'
import { CLIENT } from './recording-client.ts'

const IGNORED = ['line', 'endLine', 'column', 'from', 'to', 'doc']

/** Equal for code that differs only in comments, docstrings and layout. */
export const shapeOf = (node: Node): string =>
  JSON.stringify(node.kind === 'module' ? { ...node, text: undefined } : node, (key, value) =>
    IGNORED.includes(key) ? undefined : value,
  )

const READING = ['print', 'len', 'str', 'round', 'true_time']
const ACTIVE = ['walrus', 'starred', 'comprehension', 'lambda']

const isOwnMethod = (node: Expression, names: readonly string[]): boolean =>
  node.kind === 'attribute' &&
  names.includes(node.name) &&
  node.object.kind === 'name' &&
  node.object.name === 'self'

/** A call of print() or self.mark() whose arguments change nothing. */
function isPrint(statement: Node | null): boolean {
  if (statement?.kind !== 'expression' || statement.value.kind !== 'call') return false
  let isPassive =
    isCallOf(['print'], statement.value) || isOwnMethod(statement.value.callee, ['mark'])
  walk(statement, (node) => {
    isPassive &&=
      node.kind === 'call'
        ? (node.callee.kind === 'name' && isCallOf(READING, node)) ||
          isOwnMethod(node.callee, ['mark', 'now'])
        : !ACTIVE.includes(node.kind)
  })
  return isPassive
}

/** What a lock compares. A student may print from locked code, to see what it does. */
export const lockedShapeOf = (node: Node): string =>
  JSON.stringify(node, (key, value) => {
    if (IGNORED.includes(key)) return undefined
    return Array.isArray(value) ? value.filter((each) => !isPrint(each)) : value
  })

export function namesIn(nodes: readonly Node[]): Set<string> {
  const names = new Set<string>()
  for (const root of nodes)
    walk(root, (node) => void (node.kind === 'name' && names.add(node.name)))
  return names
}

/** The names that these statements define at the top level, also by `:=`. */
export function boundBy(statements: readonly Statement[]): string[] {
  const scope = new Scope('module', null)
  scope.declareAll(statements)
  return [...scope.names.keys()]
}

/** Each imported name counts as a statement, so that a student can add another to its line. */
export const statementsOf = ({ body }: Module): Statement[] =>
  body.flatMap((each): Statement[] =>
    each.kind === 'import' ? each.aliases.map((alias) => ({ ...each, aliases: [alias] })) : [each],
  )

export const DISPLAY = [
  'show',
  'message',
  'lanes',
  'stage',
  'on_stage',
  'figure',
  'metric',
  'print',
]

export function isCallOf(names: readonly string[], node: Expression): boolean {
  const callee = node.kind === 'call' ? node.callee : node
  return callee.kind === 'name' && names.includes(callee.name)
}

/** A plain function, or a statement that only draws or measures. */
export const isFree = (each: Statement): boolean =>
  each.kind === 'def'
    ? each.decorators.every((decorator) => isCallOf(DISPLAY, decorator))
    : each.kind === 'expression' &&
      (each.value.kind === 'constant' || isCallOf(DISPLAY, each.value))

/** These names, and those of the classes that they derive from. */
export function withBases({ body }: Module, names: readonly string[]): Set<string> {
  const all = new Set(names)
  for (const each of body.toReversed())
    if (each.kind === 'class' && all.has(each.name) && each.base?.kind === 'name')
      all.add(each.base.name)
  return all
}

/** The classes of nodes that a student may change. */
export function openClasses(starter: Module, locked: readonly string[]): string[] {
  const closed = withBases(starter, locked)
  return starter.body.flatMap((each) => {
    if (each.kind !== 'class' || closed.has(each.name)) return []
    const bases = withBases(starter, [each.name])
    return bases.has('Node') || bases.has(CLIENT) ? [each.name] : []
  })
}

/** Everything but the open classes, the display, and the definitions that neither locked code nor `others` use. */
export function lockedIn(
  starter: Module,
  classes: readonly string[],
  others: readonly Node[] = [],
): Statement[] {
  const open = openClasses(starter, classes)
  const closed = withBases(starter, classes)
  const body = statementsOf(starter).filter(
    (each) => each.kind !== 'class' || !open.includes(each.name),
  )
  const isFixed = (each: Statement): boolean =>
    each.kind === 'class' ? closed.has(each.name) : each.kind !== 'import' && !isFree(each)
  let locked: Statement[] = []
  for (let count = -1; count < locked.length;) {
    count = locked.length
    const used = namesIn([...locked, ...others])
    locked = body.filter(
      (each) =>
        isFixed(each) ||
        (each.kind !== 'expression' && boundBy([each]).some((name) => used.has(name))),
    )
  }
  return locked
}

/** Whether the file can make a value that runs code when it is merely read, compared or indexed. */
function hasActiveValues(module: Module): boolean {
  let found = false
  walk(module, (node) => {
    const name = 'name' in node ? (node.name ?? '') : ''
    found ||=
      node.kind === 'import' ||
      (node.kind === 'class' && !node.base) ||
      node.kind === 'try' ||
      name === 'property' ||
      BUILTINS.get(name) instanceof PyClass ||
      isSpecialName(name)
  })
  return found
}

/**
 * Tells locked code from the student's. Otherwise an `__eq__` or a property could answer an invariant as it likes, or
 * record a history in the name of a locked class. Null if there is no such risk, or the locked code has been changed.
 */
export function guardOf(
  { starter, locked = [], marking = '' }: Locks,
  answer: Module,
): ((code: Place) => boolean) | null {
  if (!hasActiveValues(answer)) return null
  const teacher = parse(starter)
  const own = new Map(statementsOf(answer).map((each) => [lockedShapeOf(each), each]))
  if (lockedIn(teacher, locked).some((each) => !own.has(lockedShapeOf(each)))) return null
  const trusted = lockedIn(teacher, locked, [parse(marking)]).flatMap(
    (each) => own.get(lockedShapeOf(each)) ?? [],
  )
  return ({ module, from }) =>
    module !== answer || trusted.some((each) => each.from <= from && from < each.to)
}
