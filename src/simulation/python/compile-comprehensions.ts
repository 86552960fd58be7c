/** Comprehensions and generator expressions, compiled to closures. */
import { newFrame } from './calls.ts'
import { truthy } from './comparison.ts'
import { compileLoopTarget } from './compile-targets.ts'
import { fail, type PythonError, raise } from './errors.ts'
import { cursorOf } from './iteration.ts'
import { charge, checkSize } from './limits.ts'
import { type Assign, type Compile, type Evaluate, Scope, weightOf } from './scope.ts'
import { type Comprehension, walk } from './syntax.ts'
import { type Cursor, Dict, type Frame, List, PyIterator, PySet, type Value } from './values.ts'

interface Loop {
  readonly source: Evaluate
  readonly assign: Assign
  readonly conditions: readonly Evaluate[]
  readonly weight: number
}

function scopeOf(node: Comprehension, outer: Scope): Scope {
  // The variables can live in the enclosing frame unless something may read them later.
  let outlives = false
  walk(node, (each) => {
    outlives ||=
      each.kind === 'lambda' || (each.kind === 'comprehension' && each.type === 'generator')
  })
  const scope = new Scope('comprehension', outer, outlives)
  for (const clause of node.clauses) scope.declareTarget(clause.target)
  walk(node, (each) => {
    if (each.kind === 'walrus' && (scope.names.has(each.target.name) || outer.type === 'class')) {
      scope.report(each, `This comprehension cannot assign "${each.target.name}" with ":=".`)
    }
    return each.kind !== 'lambda'
  })
  return scope
}

/** Begins a turn, and says whether the item meets the conditions. */
function takes({ assign, conditions, weight }: Loop, item: Value, frame: Frame): boolean {
  charge(weight)
  assign(frame, item)
  for (let i = 0; i < conditions.length; i++) if (!truthy(conditions[i]!(frame))) return false
  return true
}

/** Moves the loops to the next combination that meets the conditions, and says whether there is one. */
function advance(loops: readonly Loop[], cursors: Cursor[], frame: Frame): boolean {
  while (cursors.length > 0) {
    const level = cursors.length - 1
    const item = cursors[level]!()
    if (item === undefined) {
      cursors.pop()
      continue
    }
    if (!takes(loops[level]!, item, frame)) continue
    if (cursors.length === loops.length) return true
    cursors.push(cursorOf(loops[level + 1]!.source(frame)))
  }
  return false
}

export function compileComprehension(
  node: Comprehension,
  outer: Scope,
  compile: Compile,
): Evaluate {
  const scope = scopeOf(node, outer)
  const loops = node.clauses.map(
    (clause, i): Loop => ({
      source: compile(clause.source, i === 0 ? outer : scope),
      assign: compileLoopTarget(clause, scope, compile),
      conditions: clause.conditions.map((condition) => compile(condition, scope)),
      weight: weightOf(node),
    }),
  )
  const key = node.key && compile(node.key, scope)
  const element = compile(node.element, scope)
  const { source } = loops[0]!
  const { slots } = scope
  const hasFrame = slots !== outer.slots
  if (node.type === 'list' && loops.length === 1 && !hasFrame) return simpleList(loops[0]!, element)
  const collect = collector(node.type, loops, key, element)
  return (frame) =>
    collect([cursorOf(source(frame))], hasFrame ? newFrame(slots.length, frame) : frame)
}

/** The commonest kind needs no stack of cursors. */
function simpleList(loop: Loop, element: Evaluate): Evaluate {
  return (frame) => {
    const items: Value[] = []
    const next = cursorOf(loop.source(frame))
    for (let item = next(); item !== undefined; item = next())
      if (takes(loop, item, frame)) checkSize(items.push(element(frame)))
    return new List(items)
  }
}

function collector(
  type: Comprehension['type'],
  loops: readonly Loop[],
  key: Evaluate | null,
  element: Evaluate,
): (cursors: Cursor[], frame: Frame) => Value {
  switch (type) {
    case 'list':
      return (cursors, frame) => {
        const items: Value[] = []
        while (advance(loops, cursors, frame)) checkSize(items.push(element(frame)))
        return new List(items)
      }
    case 'set':
      return (cursors, frame) => {
        const set = new PySet()
        while (advance(loops, cursors, frame)) set.add(element(frame))
        return set
      }
    case 'dict':
      return (cursors, frame) => {
        const dict = new Dict()
        while (advance(loops, cursors, frame)) dict.set(key!(frame), element(frame))
        return dict
      }
    case 'generator':
      return (cursors, frame) => {
        let isRunning = false
        return new PyIterator('generator', () => {
          if (isRunning) fail('A generator cannot read from itself.')
          isRunning = true
          charge(1)
          try {
            return advance(loops, cursors, frame) ? element(frame) : undefined
          } catch (error) {
            cursors.length = 0
            if ((error as PythonError).type !== 'StopIteration') throw error
            return raise('RuntimeError', 'next() found no item, inside a generator.')
          } finally {
            isRunning = false
          }
        })
      }
  }
}
