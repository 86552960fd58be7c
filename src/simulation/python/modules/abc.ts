/** `ABC` and `@abstractmethod`. */
import { functions } from '../calls.ts'
import { builtinClass, initialize, OBJECT } from '../classes.ts'
import { fail, raise } from '../errors.ts'
import { charge } from '../limits.ts'
import { Descriptor, Instance, PyFunction, type Value } from '../values.ts'

class AbstractMethod extends PyFunction {}

export const ABC_BASE = builtinClass('ABC', OBJECT, {
  construct(cls, args, keywords) {
    charge(cls.all.size >> 2)
    for (const [name, value] of cls.all)
      if ((value instanceof Descriptor ? value.getter : value) instanceof AbstractMethod)
        raise('TypeError', `${cls.name} is abstract, because it does not implement ${name}().`)
    return initialize(new Instance(cls), args, keywords)
  },
})

const abstractmethod = ([method]: Value[]): Value =>
  method instanceof PyFunction
    ? new AbstractMethod(method.code, method.closure, method.defaults)
    : fail('@abstractmethod goes directly above a def.')

export const ABC = { ABC: ABC_BASE, ...functions({ abstractmethod: [1, 1, abstractmethod] }) }
