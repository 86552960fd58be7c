/** Expressions, compiled to closures. */
import { binary, int, ON_INTS, unary, updateDict } from './arithmetic.ts'
import { getAttribute, getField } from './attributes.ts'
import { contains, equal, type Ordering, order, truthy, unequal } from './comparison.ts'
import { asDict, compileCall, compileFunction, compileItems } from './compile-calls.ts'
import { compileComprehension } from './compile-comprehensions.ts'
import { compileBounds, internName } from './compile-targets.ts'
import { format } from './format.ts'
import { charge, chargeText, checkLength, state } from './limits.ts'
import { type Evaluate, type Scope, valueIn, weightOf } from './scope.ts'
import { getItem, getSlice } from './subscripts.ts'
import type {
  Attribute,
  BinaryOperator,
  Compare,
  CompareOperator,
  Entry,
  Expression,
  Field,
  Lambda,
  Subscript,
} from './syntax.ts'
import { reprOf, strOf } from './text.ts'
import {
  Dict,
  Float,
  type Frame,
  HostObject,
  Instance,
  List,
  PySet,
  Tuple,
  type Value,
} from './values.ts'

export type Test = (frame: Frame) => boolean

const constant =
  (value: Value): Evaluate =>
  () =>
    value

export function compileExpression(node: Expression, scope: Scope): Evaluate {
  const evaluate = expression(node, scope)
  // A comparison has been offered to the probe as a test.
  return scope.probe && node.kind !== 'compare'
    ? scope.probe.expression(node, scope, evaluate)
    : evaluate
}

function expression(node: Expression, scope: Scope): Evaluate {
  const compile = (child: Expression) => compileExpression(child, scope)
  switch (node.kind) {
    case 'constant':
      return constant(typeof node.value === 'string' ? internName(node.value) : node.value)
    case 'float':
      return constant(new Float(node.value))
    case 'fstring':
      return fstring(node.parts, scope)
    case 'name':
      return scope.reader(node)
    case 'attribute':
      return attribute(node, scope)
    case 'subscript':
      return subscript(node, scope)
    case 'call':
      return compileCall(node, scope, compileExpression)
    case 'tuple':
    case 'list':
    case 'set':
      return display(node.kind, compileItems(node.items, scope, compileExpression))
    case 'dict':
      return dict(node.entries, scope)
    case 'comprehension':
      return compileComprehension(node, scope, compileExpression)
    case 'starred':
      return scope.report(node, 'A "*" can unpack only into a call, a tuple, a list or a set.')
    case 'unary': {
      const operand = compile(node.operand)
      return (frame) => unary(node.operator, operand(frame))
    }
    case 'binary':
      return arithmetic(node.operator, compile(node.left), compile(node.right))
    case 'not':
    case 'compare':
      return compileTest(node, scope)
    case 'and':
    case 'or':
      return logical(node.operands.map(compile), node.kind === 'or')
    case 'conditional': {
      const test = compileTest(node.test, scope)
      const [whenTrue, whenFalse] = [compile(node.whenTrue), compile(node.whenFalse)]
      return (frame) => (test(frame) ? whenTrue(frame) : whenFalse(frame))
    }
    case 'walrus': {
      const [evaluate, assign] = [compile(node.value), scope.writer(node.target.name)]
      return (frame) => {
        const value = evaluate(frame)
        assign(frame, value)
        return value
      }
    }
    case 'lambda':
      return lambda(node, scope)
  }
}

function lambda(node: Lambda, outer: Scope): Evaluate {
  return compileFunction(node, outer, compileExpression, (scope) => {
    const body = compileExpression(node.body, scope)
    const weight = weightOf(node)
    return (frame) => {
      state.line = node.line
      charge(weight)
      return body(frame)
    }
  })
}

function attribute(node: Attribute, scope: Scope): Evaluate {
  const object = compileExpression(node.object, scope)
  const name = internName(node.name)
  const slot = scope.slotOf(node.object)
  return (frame) => {
    const owner = valueIn(frame, slot, object)
    const field = owner instanceof Instance ? getField(owner, name) : undefined
    return field !== undefined ? field : getAttribute(owner, name)
  }
}

function subscript(node: Subscript, scope: Scope): Evaluate {
  const object = compileExpression(node.object, scope)
  if (node.index.kind === 'slice') {
    const bounds = compileBounds(node.index, scope, compileExpression)
    return (frame) => getSlice(object(frame), bounds(frame))
  }
  const index = compileExpression(node.index, scope)
  const [slot, indexSlot] = [scope.slotOf(node.object), scope.slotOf(node.index)]
  if (node.index.kind === 'constant' && !scope.probe) {
    const key = index([])
    return (frame) => getItem(valueIn(frame, slot, object), key)
  }
  return (frame) => getItem(valueIn(frame, slot, object), valueIn(frame, indexSlot, index))
}

function display(kind: 'tuple' | 'list' | 'set', items: (frame: Frame) => Value[]): Evaluate {
  if (kind === 'tuple') return (frame) => new Tuple(items(frame))
  if (kind === 'list') return (frame) => new List(items(frame))
  return (frame) => new PySet(items(frame))
}

function dict(nodes: Entry[], scope: Scope): Evaluate {
  const entries = nodes.map(({ key, value }) => ({
    key: key && compileExpression(key, scope),
    value: compileExpression(value, scope),
  }))
  return (frame) => {
    const result = new Dict()
    charge(entries.length)
    for (let i = 0; i < entries.length; i++) {
      const { key, value } = entries[i]!
      if (key) result.set(key(frame), value(frame))
      else updateDict(result, asDict(value(frame)))
    }
    return result
  }
}

function fstring(nodes: (string | Field)[], scope: Scope): (frame: Frame) => string {
  const parts = nodes.map((node): string | ((frame: Frame) => string) => {
    if (typeof node === 'string') return node
    const evaluate = compileExpression(node.value, scope)
    const spec = node.spec && compileExpression(node.spec, scope)
    const convert = node.conversion && (node.conversion === 'r' ? reprOf : strOf)
    return (frame) => {
      const value = evaluate(frame)
      const text = spec ? (spec(frame) as string) : ''
      return format(convert ? convert(value) : value, text)
    }
  })
  return (frame) => {
    let text = ''
    for (let i = 0; i < parts.length; i++) {
      const part = parts[i]!
      text += typeof part === 'string' ? part : part(frame)
      checkLength(text.length)
    }
    chargeText(text.length)
    return text
  }
}

function arithmetic(operator: BinaryOperator, left: Evaluate, right: Evaluate): Evaluate {
  if (operator === '+' || operator === '-') {
    const sign = operator === '+' ? 1 : -1
    return (frame) => {
      const a = left(frame)
      const b = right(frame)
      if (typeof a !== 'number' || typeof b !== 'number') return binary(operator, a, b)
      return int(sign > 0 ? a + b : a - b)
    }
  }
  const onInts = ON_INTS[operator]
  return (frame) => {
    const a = left(frame)
    const b = right(frame)
    return typeof a === 'number' && typeof b === 'number' ? onInts(a, b) : binary(operator, a, b)
  }
}

function logical(operands: Evaluate[], stopsAt: boolean): Evaluate {
  const last = operands.pop()!
  return (frame) => {
    for (let i = 0; i < operands.length; i++) {
      const value = operands[i]!(frame)
      if (truthy(value) === stopsAt) return value
    }
    return last(frame)
  }
}

/** An expression of which only the truth is needed. */
export function compileTest(node: Expression, scope: Scope): Test {
  if (node.kind === 'compare') {
    const test = comparison(node, scope)
    return (scope.probe?.expression(node, scope, test) ?? test) as Test
  }
  if (node.kind === 'not') {
    const operand = compileTest(node.operand, scope)
    return (frame) => !operand(frame)
  }
  if ((node.kind === 'and' || node.kind === 'or') && node.operands.length === 2) {
    const [a, b] = node.operands.map((operand) => compileTest(operand, scope)) as [Test, Test]
    return node.kind === 'and' ? (frame) => a(frame) && b(frame) : (frame) => a(frame) || b(frame)
  }
  const evaluate = compileExpression(node, scope)
  return (frame) => truthy(evaluate(frame))
}

/** Whether `===` decides, and takes no step. */
const areSimple = (a: Value, b: Value): boolean =>
  typeof a === 'number'
    ? typeof b === 'number'
    : typeof a === 'string'
      ? typeof b === 'string' && a.length <= 64
      : a instanceof HostObject && b instanceof HostObject
const isEqual = (a: Value, b: Value): boolean => (areSimple(a, b) ? a === b : equal(a, b))
const isUnequal = (a: Value, b: Value): boolean => (areSimple(a, b) ? a !== b : unequal(a, b))
const difference = (a: Value, b: Value, sign: Ordering): number =>
  typeof a === 'number' && typeof b === 'number' ? a - b : order(a, b, sign)

/** Each operator has a closure of its own, which the JavaScript engine can specialise. */
const COMPARISONS: Record<CompareOperator, (a: Evaluate, b: Evaluate) => Test> = {
  '==': (a, b) => (frame) => isEqual(a(frame), b(frame)),
  '!=': (a, b) => (frame) => isUnequal(a(frame), b(frame)),
  '<': (a, b) => (frame) => difference(a(frame), b(frame), '<') < 0,
  '<=': (a, b) => (frame) => difference(a(frame), b(frame), '<=') <= 0,
  '>': (a, b) => (frame) => difference(a(frame), b(frame), '>') > 0,
  '>=': (a, b) => (frame) => difference(a(frame), b(frame), '>=') >= 0,
  is: (a, b) => (frame) => a(frame) === b(frame),
  'is not': (a, b) => (frame) => a(frame) !== b(frame),
  in: (a, b) => (frame) => {
    const item = a(frame)
    return contains(b(frame), item)
  },
  'not in': (a, b) => (frame) => {
    const item = a(frame)
    return !contains(b(frame), item)
  },
}

function comparison({ operands, operators }: Compare, scope: Scope): Test {
  const [first, ...rest] = operands.map((operand) => compileExpression(operand, scope))
  if (rest.length === 1) return COMPARISONS[operators[0]!](first!, rest[0]!)
  // In a chain each operand is evaluated once, so the tests read a frame of two values.
  const tests = operators.map((operator) =>
    COMPARISONS[operator](
      (pair) => pair[0] as Value,
      (pair) => pair[1] as Value,
    ),
  )
  return (frame) => {
    const pair = [null, first!(frame)]
    for (let i = 0; i < tests.length; i++) {
      pair[0] = pair[1]!
      pair[1] = rest[i]!(frame)
      if (!tests[i]!(pair)) return false
    }
    return true
  }
}
