/** Assignment and deletion, compiled to closures. */
import { deleteAttribute, setAttribute } from './attributes.ts'
import { countWithNoun } from './calls.ts'
import { raise } from './errors.ts'
import { itemsOf } from './iteration.ts'
import type { Assign, Compile, Scope } from './scope.ts'
import { type Bounds, deleteItem, setItem, setSlice } from './subscripts.ts'
import type { Clause, Expression, For, Slice } from './syntax.ts'
import { type Frame, List, Tuple } from './values.ts'

export function compileBounds(
  slice: Slice,
  scope: Scope,
  compile: Compile,
): (frame: Frame) => Bounds {
  const [lower, upper, step] = [slice.lower, slice.upper, slice.step].map((bound) =>
    bound ? compile(bound, scope) : () => null,
  )
  return (frame) => [lower!(frame), upper!(frame), step!(frame)]
}

export const NOT_A_TARGET = 'Only a variable, an attribute or an item can be assigned or deleted.'

export function compileTarget(node: Expression, scope: Scope, compile: Compile): Assign {
  if (node.kind === 'name') return scope.writer(node.name)
  if (node.kind === 'tuple' || node.kind === 'list') return unpacking(node.items, scope, compile)
  if (node.kind !== 'attribute' && node.kind !== 'subscript')
    return scope.report(node, NOT_A_TARGET)
  const object = compile(node.object, scope)
  if (node.kind === 'attribute') {
    const name = internName(node.name)
    return (frame, value) => setAttribute(object(frame), name, value)
  }
  if (node.index.kind === 'slice') {
    const bounds = compileBounds(node.index, scope, compile)
    return (frame, value) => setSlice(object(frame), bounds(frame), value)
  }
  const index = compile(node.index, scope)
  return (frame, value) => setItem(object(frame), index(frame), value)
}

export function compileLoopTarget(loop: For | Clause, scope: Scope, compile: Compile): Assign {
  const assign = compileTarget(loop.target, scope, compile)
  return scope.probe?.loop(loop, assign) ?? assign
}

/** JavaScript engines keep one copy of each property name, and compare those by address. */
export const internName = (text: string): string => Object.keys({ [text]: 0 })[0]!

function unpacking(nodes: Expression[], scope: Scope, compile: Compile): Assign {
  const star = nodes.findIndex((node) => node.kind === 'starred')
  const targets = nodes.map((node, i) =>
    compileTarget(node.kind === 'starred' && i === star ? node.value : node, scope, compile),
  )
  const needed = star < 0 ? targets.length : targets.length - 1
  return (frame, value) => {
    let items = value instanceof Tuple && star < 0 ? value.items : itemsOf(value).slice()
    if (star < 0 ? items.length !== needed : items.length < needed) {
      raise(
        'ValueError',
        `This unpacks ${star < 0 ? '' : 'at least '}${countWithNoun(needed, 'value')}, but got ${items.length}.`,
      )
    }
    if (star >= 0) {
      const end = star + items.length - needed
      items = [...items.slice(0, star), new List(items.slice(star, end)), ...items.slice(end)]
    }
    for (let i = 0; i < targets.length; i++) targets[i]!(frame, items[i]!)
  }
}

export function compileDeletion(
  nodes: Expression[],
  scope: Scope,
  compile: Compile,
): (frame: Frame) => undefined {
  const deletions = nodes.map((node): ((frame: Frame) => void) => {
    if (node.kind === 'tuple' || node.kind === 'list')
      return compileDeletion(node.items, scope, compile)
    if (node.kind === 'name') {
      const [read, write] = [scope.reader(node), scope.writer(node.name)]
      return (frame) => {
        read(frame)
        write(frame, undefined)
      }
    }
    if (node.kind !== 'attribute' && node.kind !== 'subscript')
      return scope.report(node, NOT_A_TARGET)
    const object = compile(node.object, scope)
    if (node.kind === 'attribute') return (frame) => deleteAttribute(object(frame), node.name)
    if (node.index.kind === 'slice') {
      const bounds = compileBounds(node.index, scope, compile)
      return (frame) => setSlice(object(frame), bounds(frame), undefined)
    }
    const index = compile(node.index, scope)
    return (frame) => deleteItem(object(frame), index(frame))
  })
  return (frame) => {
    for (const deletion of deletions) deletion(frame)
  }
}
