/** The classes of exceptions, and how they correspond to the errors that the interpreter throws. */
import { options } from './calls.ts'
import { builtinClass, initialize, OBJECT } from './classes.ts'
import { fail, PythonError, raise } from './errors.ts'
import { checkWritable } from './limits.ts'
import { reprOf, strOf } from './text.ts'
import { aType, Instance, PyClass, Tuple, type Value } from './values.ts'

function withArguments(self: Instance, args: Value[]): Instance {
  checkWritable(self)
  self.fields.set('args', new Tuple(args))
  return self
}

export function argumentsOf(self: Value | undefined): Value[] {
  const args = self instanceof Instance ? self.fields.get('args') : undefined
  return args instanceof Tuple ? args.items : []
}

function exceptionIn(self: Value | undefined): Instance {
  if (self instanceof Instance && self.cls.derivesFrom(BASE)) return self
  return raise('TypeError', `An exception is needed here, not ${aType(self ?? null)}.`)
}

const BASE: PyClass = builtinClass(
  'BaseException',
  OBJECT,
  {
    construct: (cls, args, named) =>
      initialize(withArguments(new Instance(cls), args), args, named),
  },
  {
    __init__([self, ...args], keywords) {
      options('Exception', keywords)
      withArguments(exceptionIn(self), args)
      return null
    },
    __repr__: ([self]) =>
      `${exceptionIn(self).cls.name}(${argumentsOf(self)
        .map((each) => reprOf(each))
        .join(', ')})`,
    __str__([self]) {
      const args = argumentsOf(self)
      if (args.length !== 1) return args.length === 0 ? '' : reprOf(new Tuple(args))
      const isKey = exceptionIn(self).cls.derivesFrom(EXCEPTIONS.get('KeyError')!)
      return isKey ? reprOf(args[0]!) : strOf(args[0]!)
    },
  },
)

export const EXCEPTIONS = new Map([[BASE.name, BASE]])
for (const [base, names] of [
  ['BaseException', 'Exception'],
  ['Exception', 'ArithmeticError AssertionError AttributeError LookupError NameError OSError'],
  ['Exception', 'RuntimeError StopIteration TypeError ValueError'],
  ['ArithmeticError', 'ZeroDivisionError OverflowError'],
  ['AttributeError', 'FrozenInstanceError'],
  ['LookupError', 'IndexError KeyError'],
  ['NameError', 'UnboundLocalError'],
  ['OSError', 'ConnectionError TimeoutError'],
  ['RuntimeError', 'NotImplementedError'],
] as const)
  for (const name of names.split(' '))
    EXCEPTIONS.set(name, builtinClass(name, EXCEPTIONS.get(base)!, {}))

/** Null for a limit or a refusal, which no program can catch. */
export function exceptionOf(error: unknown): Instance | null {
  if (!(error instanceof PythonError) || error.type === null) return null
  error.exception ??= withArguments(
    new Instance(EXCEPTIONS.get(error.type)!),
    (error.args as Value[] | null) ?? [error.message],
  )
  return error.exception as Instance
}

/** The error for a `raise` statement. Its message is written only if nothing catches it. */
export function errorOf(value: Value): PythonError {
  const isClass = value instanceof PyClass && value.derivesFrom(BASE)
  const exception = exceptionIn(isClass ? value.traits.construct!(value, [], null) : value)
  const error = new PythonError('')
  error.type = exception.cls.name
  error.exception = exception
  return error
}

export function matches(exception: Instance, type: Value): boolean {
  const classes = type instanceof Tuple ? type.items : [type]
  for (const each of classes)
    if (!(each instanceof PyClass && each.derivesFrom(BASE)))
      fail(`"except" needs a class of exceptions, such as KeyError, not ${aType(each)}.`)
  return classes.some((each) => exception.cls.derivesFrom(each as PyClass))
}
