/** Values as text. */
import { PythonError, raise } from './errors.ts'
import { floatRepr } from './floats.ts'
import { itemsOf } from './iteration.ts'
import { aside, charge, chargeText, checkLength, descend, state } from './limits.ts'
import {
  aType,
  BoundMethod,
  BuiltinType,
  Counter,
  DefaultDict,
  Deque,
  Dict,
  DictView,
  Float,
  HostObject,
  Instance,
  List,
  Member,
  NamedTuple,
  PyClass,
  PyFunction,
  PyIterator,
  PySet,
  Range,
  Tuple,
  type Value,
} from './values.ts'

const ESCAPES = new Map([
  ['\n', '\\n'],
  ['\r', '\\r'],
  ['\t', '\\t'],
  ['\\', '\\\\'],
  [' ', ' '],
])

function quote(text: string): string {
  chargeText(text.length)
  const mark = text.includes("'") && !text.includes('"') ? '"' : "'"
  const body = text.replace(/[\\'\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Z}]/gu, (character) => {
    if (character === "'") return mark === "'" ? "\\'" : "'"
    const hex = character.codePointAt(0)!.toString(16)
    const [letter, width] = hex.length <= 2 ? ['x', 2] : hex.length <= 4 ? ['u', 4] : ['U', 8]
    return ESCAPES.get(character) ?? `\\${letter}${hex.padStart(width, '0')}`
  })
  checkLength(body.length + 2)
  return mark + body + mark
}

function listed(items: Value[], depth: number): string {
  const inner = descend(depth)
  charge(items.length)
  let text = ''
  for (let i = 0; i < items.length; i++) {
    text += (i > 0 ? ', ' : '') + reprOf(items[i]!, inner)
    checkLength(text.length + 16)
  }
  return text
}

export function reprOf(value: Value, depth = 0): string {
  if (typeof value === 'number') return `${value}`
  if (typeof value === 'string') return quote(value)
  if (typeof value === 'boolean') return value ? 'True' : 'False'
  if (value === null) return 'None'
  if (value instanceof HostObject) return value.repr()
  if (value instanceof Float) return floatRepr(value.value)
  if (value instanceof Deque) {
    const maxlen = value.maxlen === null ? '' : `, maxlen=${value.maxlen}`
    return `deque([${listed(value.items, depth)}]${maxlen})`
  }
  if (value instanceof List) return `[${listed(value.items, depth)}]`
  if (value instanceof NamedTuple) return objectText(value, '__repr__', depth)
  if (value instanceof Tuple) {
    return `(${listed(value.items, depth)}${value.items.length === 1 ? ',' : ''})`
  }
  if (value instanceof Dict) return dictText(value, depth)
  if (value instanceof PySet) {
    const items = value.size > 0 ? `{${listed(value.values(), depth)}}` : ''
    return value.isFrozenset ? `frozenset(${items})` : items || 'set()'
  }
  if (value instanceof Range) {
    return `range(${value.start}, ${value.stop}${value.step === 1 ? '' : `, ${value.step}`})`
  }
  if (value instanceof DictView) return `dict_${value.part}([${listed(itemsOf(value), depth)}])`
  if (value instanceof PyIterator) return `<${value.name} object>`
  if (value instanceof Instance) return objectText(value, '__repr__', depth)
  if (value instanceof PyClass || value instanceof BuiltinType) return `<class '${value.name}'>`
  return `<function ${value instanceof BoundMethod ? value.method.name : value.name}>`
}

export function strOf(value: Value): string {
  if (typeof value === 'string') return value
  return value instanceof Instance || value instanceof NamedTuple
    ? objectText(value, '__str__', 0)
    : reprOf(value)
}

function dictText(dict: Dict, depth: number): string {
  const inner = descend(depth)
  charge(dict.size)
  const entries = [...dict.entries()]
  if (dict instanceof Counter && entries.every(([, count]) => typeof count === 'number'))
    entries.sort((a, b) => (b[1] as number) - (a[1] as number))
  let text = ''
  for (const [key, item] of entries) {
    text += `${text ? ', ' : ''}${reprOf(key, inner)}: ${reprOf(item, inner)}`
    checkLength(text.length + 2)
  }
  if (dict instanceof Counter) return text ? `Counter({${text}})` : 'Counter()'
  const isNamed = dict instanceof DefaultDict && state.reader === 'program'
  return isNamed ? `defaultdict(${reprOf(dict.factory)}, {${text}})` : `{${text}}`
}

function withFields(
  cls: PyClass,
  fields: Iterable<readonly [string, Value]>,
  depth: number,
): string {
  let text = ''
  for (const [name, item] of fields) {
    charge(1)
    text += `${text && ', '}${name}=${reprOf(item, descend(depth))}`
    checkLength(text.length + cls.name.length + 2)
  }
  return `${cls.name}(${text})`
}

const STEPS_TO_SHOW = 2000

/** Null if the method fails, or tries to change anything. */
function harmlessly(method: () => Value): Value {
  let steps = STEPS_TO_SHOW
  try {
    return aside(STEPS_TO_SHOW, () => {
      const text = method()
      steps -= state.steps
      return text
    })
  } catch (error) {
    if (error instanceof PythonError) return null
    throw error
  } finally {
    charge(steps)
  }
}

function objectText(
  value: Instance | NamedTuple,
  wanted: '__repr__' | '__str__',
  depth: number,
): string {
  const { cls } = value
  const { reader } = state
  const name = cls.special.has(wanted) ? wanted : '__repr__'
  const method = cls.special.get(name)
  if (reader === 'program' && method) {
    const text = method(value)
    if (typeof text === 'string') return text
    raise('TypeError', `${name} must return a string, not ${aType(text)}.`)
  }
  if (reader === 'person' && method) {
    const isWritten = cls.find(name) instanceof PyFunction
    const text = isWritten
      ? harmlessly(() => method(value))
      : value instanceof Member || method(value)
    if (typeof text === 'string') return text
  }
  if (value instanceof NamedTuple)
    return withFields(
      cls,
      cls.annotated.map((field, i) => [field, value.items[i]!] as const),
      depth,
    )
  const { fields, identity } = value
  if (value instanceof Member) return `${cls.name}.${fields.get('name')}`
  if (reader === 'host' && identity) return identity.repr()
  return reader === 'program' || identity ? `<${cls.name} object>` : withFields(cls, fields, depth)
}

/**
 * Showing a value must not change the run. So a person gets an object's own text only if making it is harmless, and
 * otherwise its fields. The host, which compares texts, always gets the fields, or a node's name.
 */
export function textFor<T>(reader: 'person' | 'host', text: (value: Value) => T, value: Value): T {
  const before = state.reader
  state.reader = reader
  try {
    return text(value)
  } finally {
    state.reader = before
  }
}

const BRIEF_LENGTH = 80

/** A value in an error message. */
export function brief(value: Value): string {
  const text = textFor('person', reprOf, value)
  return text.length > BRIEF_LENGTH ? `${text.slice(0, BRIEF_LENGTH - 1)}…` : text
}
