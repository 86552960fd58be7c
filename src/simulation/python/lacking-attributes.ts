/** The attributes that values have in CPython 3.11, but not here. `hasattr` knows them, and reading one is refused. */
import {
  BoundMethod,
  Builtin,
  BuiltinType,
  Instance,
  NamedTuple,
  PyClass,
  PyFunction,
  PyIterator,
  typeName,
  type Value,
} from './values.ts'

/** By the types that have them. */
const NAMES = {
  object: `__delattr__ __dir__ __doc__ __eq__ __format__ __ge__ __getattribute__ __getstate__ __gt__ __hash__
    __init__ __init_subclass__ __le__ __lt__ __ne__ __new__ __reduce__ __reduce_ex__ __repr__
    __setattr__ __sizeof__ __str__ __subclasshook__`,
  instance: '__dict__ __module__',
  bool: 'bit_length',
  'dict_keys dict_items': 'isdisjoint',
  'dict_keys dict_values dict_items': 'mapping',
  callable: '__call__',
  iterator: '__iter__ __next__',
  namedtuple: '_make _field_defaults',
  'bool int float': `__abs__ __ceil__ __divmod__ __float__ __floor__ __floordiv__ __int__ __pow__ __radd__ __rdivmod__
    __rfloordiv__ __round__ __rpow__ __rtruediv__ __truediv__ __trunc__ as_integer_ratio conjugate imag
    real`,
  'bool int float str tuple list deque Counter': `__add__`,
  'bool int set frozenset Counter dict_keys dict_items': `__and__`,
  'NoneType bool int float range': `__bool__`,
  'tuple list dict set frozenset deque Counter defaultdict': `__class_getitem__`,
  'str tuple list dict set frozenset range deque Counter defaultdict dict_keys dict_items': `__contains__`,
  'deque defaultdict': `__copy__`,
  'list dict deque Counter defaultdict': `__delitem__ __setitem__`,
  Counter: `__dict__ __module__ __weakref__`,
  float: `__getformat__ fromhex hex`,
  'str tuple list dict range deque Counter defaultdict': `__getitem__`,
  'bool int float str tuple': `__getnewargs__`,
  'list deque Counter': `__iadd__`,
  'set Counter': `__iand__ __isub__`,
  'list deque': `__imul__`,
  'bool int': `__index__ __invert__ __lshift__ __rlshift__ __rrshift__ __rshift__ bit_count denominator from_bytes
    numerator to_bytes`,
  'dict set Counter defaultdict': `__ior__`,
  'str tuple list dict set frozenset range deque Counter defaultdict dict_keys dict_values dict_items': `__iter__ __len__`,
  set: `__ixor__`,
  'Counter defaultdict': `__missing__`,
  'bool int float str': `__mod__ __rmod__`,
  'bool int float str tuple list deque': `__mul__ __rmul__`,
  'bool int float Counter': `__neg__ __pos__`,
  'bool int dict set frozenset Counter defaultdict dict_keys dict_items': `__or__ __ror__`,
  'bool int set frozenset dict_keys dict_items': `__rand__ __rxor__ __xor__`,
  'list dict range deque Counter defaultdict dict_keys dict_values dict_items': `__reversed__`,
  'bool int float set frozenset dict_keys dict_items': `__rsub__`,
  'bool int float set frozenset Counter dict_keys dict_items': `__sub__`,
  str: `casefold encode expandtabs format_map isascii isidentifier isnumeric isprintable istitle maketrans
    rindex rpartition swapcase translate`,
  defaultdict: `default_factory`,
  'dict Counter defaultdict': `fromkeys`,
  range: `count index start step stop`,
}

const LACKING: ReadonlySet<string> = new Set(
  Object.entries(NAMES).flatMap(([types, names]) =>
    types.split(' ').flatMap((type) => names.split(/\s+/).map((name) => `${type}.${name}`)),
  ),
)

function typesOf(value: Value): string[] {
  if (value instanceof Instance) return ['instance']
  if (value instanceof NamedTuple) return ['namedtuple', 'tuple']
  if (value instanceof PyIterator) return ['iterator']
  if (value instanceof BuiltinType) return ['callable', value.name]
  if (value instanceof PyClass || value instanceof PyFunction) return ['callable', 'instance']
  return [value instanceof Builtin || value instanceof BoundMethod ? 'callable' : typeName(value)]
}

export const isLacking = (owner: Value, name: string): boolean =>
  ['object', ...typesOf(owner)].some((type) => LACKING.has(`${type}.${name}`))
