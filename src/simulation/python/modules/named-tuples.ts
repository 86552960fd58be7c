/** `typing.NamedTuple` and `collections.namedtuple`. */
import { options } from '../calls.ts'
import { builtinClass, define, isSpecialName } from '../classes.ts'
import { fillDict } from '../container-methods.ts'
import { fail, raise } from '../errors.ts'
import { itemsOf } from '../iteration.ts'
import { charge, state } from '../limits.ts'
import { asText } from '../string-methods.ts'
import { aType, Dict, type Keywords, NamedTuple, PyClass, Tuple, type Value } from '../values.ts'
import { bindFields, checkDefaults } from './dataclasses.ts'

const selfOf = (value: Value | undefined): NamedTuple =>
  value instanceof NamedTuple
    ? value
    : raise('TypeError', `A named tuple is needed here, not ${aType(value ?? null)}.`)

function complete(cls: PyClass): void {
  if (cls.base !== NAMED_TUPLE) fail('A class cannot derive from a named tuple. Use @dataclass.')
  const special = [...cls.attributes.keys()].find(
    (name) => isSpecialName(name) && !/^__(str|repr)__$/.test(name),
  )
  if (special) fail(`A named tuple cannot define ${special}. Use @dataclass.`)
  if (cls.annotated.some((name) => name[0] === '_'))
    raise('ValueError', 'The fields of a named tuple cannot begin with an underscore.')
  const fields = cls.annotated.map((name) => {
    return { name, default: cls.attributes.get(name), init: true, repr: true, compare: true }
  })
  checkDefaults(fields)
  cls.traits = { ...cls.traits, fields }
  cls.isOpen = false
  define(cls, '_fields', new Tuple([...cls.annotated]))
}

export const NAMED_TUPLE: PyClass = builtinClass(
  'NamedTuple',
  null,
  {
    derive: complete,
    construct: (cls, args, keywords) =>
      cls.traits.fields
        ? new NamedTuple(cls, bindFields(cls, cls.traits.fields, args, keywords))
        : fail('Write "class Name(NamedTuple):", with a line for each field.'),
  },
  {
    _asdict([self]) {
      const { cls, items } = selfOf(self)
      charge(items.length)
      return fillDict(new Dict(), [], { names: cls.annotated, values: items })
    },
    _replace([self], keywords) {
      const { cls, items } = selfOf(self)
      charge(items.length)
      const given = options('_replace', keywords, ...cls.annotated)
      return new NamedTuple(
        cls,
        items.map((item, i) => (given[i] === undefined ? item : given[i])),
      )
    },
  },
)

export function namedtuple([name, listed]: Value[], keywords: Keywords | null): PyClass {
  // A class is shared by all nodes, so only the top level may make one.
  if (!state.isLoading) fail('Call namedtuple() at the top of the file.')
  const [given = null] = options('namedtuple', keywords, 'defaults')
  const names =
    typeof listed === 'string' ? (listed.match(/[^\s,]+/g) ?? []) : itemsOf(listed!).map(asText)
  const defaults = given === null ? [] : itemsOf(given)
  charge(100 + 10 * names.length)
  const isValid = [asText(name), ...names].every((each) => /^[\p{L}_][\p{L}\d_]*$/u.test(each))
  if (!isValid || new Set(names).size < names.length || defaults.length > names.length)
    fail('namedtuple() needs a name, and different names for its fields.')
  const attributes = defaults.map((each, i) => [names.at(i - defaults.length)!, each] as const)
  const cls = new PyClass(asText(name), NAMED_TUPLE, new Map(attributes))
  cls.annotated = names
  cls.line = state.line
  complete(cls)
  return cls
}
