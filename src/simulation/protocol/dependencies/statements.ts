/** What the syntax of a statement or a call says about its reads. */
import {
  type Attribute,
  type Branch,
  type Call,
  type Clause,
  type Expression,
  type Statement,
  walk,
} from '../../python/syntax.ts'
import type { Value } from '../../python/values.ts'

const CHANGING = [
  'append',
  'extend',
  'insert',
  'add',
  'update',
  'discard',
  'remove',
  'clear',
  'appendleft',
]

export const methodOf = ({ callee }: Call): Attribute | null =>
  callee.kind === 'attribute' ? callee : null

/** The first argument, if the statement is a send. */
export const receiversIn = (node: Statement): Expression | undefined =>
  node.kind === 'expression' && node.value.kind === 'call' && methodOf(node.value)?.name === 'send'
    ? node.value.args[0]
    : undefined

function targetsOf(node: Statement): Expression[] {
  const parts = (target: Expression): Expression[] => {
    if (target.kind === 'starred') return parts(target.value)
    return target.kind === 'tuple' || target.kind === 'list'
      ? target.items.flatMap(parts)
      : [target]
  }
  if (node.kind === 'augmented') return [node.target]
  return node.kind === 'assign' || node.kind === 'del' ? node.targets.flatMap(parts) : []
}

/** The collections in which the statement adds, assigns or removes an element. That does not read the others. */
export function changedCollections(node: Statement): Expression[] {
  const method = node.kind === 'expression' && node.value.kind === 'call' && methodOf(node.value)
  if (method) return CHANGING.includes(method.name) ? [method.object] : []
  return targetsOf(node).flatMap((target) => ('object' in target ? [target.object] : []))
}

/** The local variables that get a new value. One that is only partly changed keeps what it depended on. */
export function assignedNames(node: Statement): { name: string; isPartial: boolean }[] {
  const root = (part: Expression): Expression =>
    part.kind === 'subscript' ? root(part.object) : part
  const named = (parts: Expression[], isPartial: boolean): { name: string; isPartial: boolean }[] =>
    parts.flatMap((part) => (part.kind === 'name' ? [{ name: part.name, isPartial }] : []))
  const changed = named(changedCollections(node).map(root), true).filter(
    ({ name }) => name !== 'self',
  )
  return [...named(targetsOf(node), false), ...changed]
}

export function canJump(node: Statement): boolean {
  let found = false
  walk(node, ({ kind }) => {
    found ||= kind === 'return' || kind === 'raise' || kind === 'break' || kind === 'continue'
    return kind !== 'def'
  })
  return found
}

/** The test of the branch that itself returns this value. */
export const testBefore = (
  branches: readonly Pick<Branch, 'test' | 'body'>[],
  value: Expression | null,
): Expression | undefined =>
  branches.find(({ body }) => body.some((each) => each.kind === 'return' && each.value === value))
    ?.test

/** `all`, `any` and `next` can be decided by the latest turn of their generator alone. */
export function decidingLoops({ callee, args: [first] }: Call): {
  loops: readonly Clause[]
  isDecided: (result: Value) => boolean
} {
  const name = callee.kind === 'name' ? callee.name : ''
  const isGenerator = first?.kind === 'comprehension' && first.type === 'generator'
  return {
    loops: isGenerator ? first.clauses : [],
    isDecided: (result) =>
      name === 'next' ? result !== null : result === (name === 'any') && /^(all|any)$/.test(name),
  }
}
