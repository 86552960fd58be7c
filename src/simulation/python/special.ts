/** Calls the special methods of objects for the operators. Each function gives undefined if no method applies. */
import { Instance, NOT_IMPLEMENTED, type Value } from './values.ts'

export const hasSpecial = (value: Value): value is Instance =>
  typeof value === 'object' && value instanceof Instance && value.cls.special.size > 0

export function special(self: Value, name: string, ...args: Value[]): Value | undefined {
  return self instanceof Instance ? self.cls.special.get(name)?.(self, ...args) : undefined
}

export function callIfImplemented(self: Value, name: string, other: Value): Value | undefined {
  const result = special(self, name, other)
  return result === NOT_IMPLEMENTED ? undefined : result
}

/** Asks the left operand and then the right one, unless the right one's class derives from the left one's. */
export function eitherWay(
  a: Value,
  b: Value,
  ask: (self: Value, other: Value, isReflected: boolean) => Value | undefined,
  mayGoFirst: (left: Instance, right: Instance) => boolean = () => true,
): Value | undefined {
  const isRightFirst =
    a instanceof Instance &&
    b instanceof Instance &&
    a.cls !== b.cls &&
    b.cls.derivesFrom(a.cls) &&
    mayGoFirst(a, b)
  const first = isRightFirst ? ask(b, a, true) : ask(a, b, false)
  if (first !== undefined) return first
  return isRightFirst ? ask(a, b, false) : ask(b, a, true)
}

const OPERATORS = {
  '+': 'add',
  '-': 'sub',
  '*': 'mul',
  '/': 'truediv',
  '//': 'floordiv',
  '%': 'mod',
  '**': 'pow',
  '&': 'and',
  '|': 'or',
  '^': 'xor',
  '<<': 'lshift',
  '>>': 'rshift',
} as const

export const OPERATOR_NAMES: readonly string[] = Object.values(OPERATORS)

export function specialBinary(sign: keyof typeof OPERATORS, a: Value, b: Value): Value | undefined {
  const [name, reflected] = [`__${OPERATORS[sign]}__`, `__r${OPERATORS[sign]}__`]
  if (a instanceof Instance && b instanceof Instance && a.cls === b.cls)
    return callIfImplemented(a, name, b)
  return eitherWay(
    a,
    b,
    (self, other, isReflected) => callIfImplemented(self, isReflected ? reflected : name, other),
    (left, right) => left.cls.find(reflected) !== right.cls.find(reflected),
  )
}

export const specialUpdate = (
  sign: keyof typeof OPERATORS,
  a: Value,
  b: Value,
): Value | undefined => callIfImplemented(a, `__i${OPERATORS[sign]}__`, b)
