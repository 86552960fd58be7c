/** What a program can import. */
import { suggestion } from '../calls.ts'
import { Token, type Value } from '../values.ts'
import { ABC } from './abc.ts'
import { BISECT } from './bisect.ts'
import { COLLECTIONS } from './collections.ts'
import { COPY } from './copy.ts'
import { DATACLASSES } from './dataclasses.ts'
import { ENUM } from './enum.ts'
import { FUNCTOOLS } from './functools.ts'
import { HEAPQ } from './heapq.ts'
import { ITERTOOLS } from './itertools.ts'
import { MATH } from './math.ts'
import { OPERATOR } from './operator.ts'
import { TYPING } from './typing.ts'

const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [/^collections\.OrderedDict$/, 'A dict keeps its order.'],
  [/^math\.log2$/, 'For the bits of an int, use n.bit_length().'],
  [/^math\.(a?(sin|cos|tan)|exp|log|hypot|cbrt)/, 'Browsers differ in its last digits.'],
  [/^itertools\./, 'This subset of Python has only a part of it. Use a loop or a comprehension.'],
  [
    /^(functools|operator)\./,
    'This subset of Python has only a part of it. Write a function or a lambda.',
  ],
  [/^enum\./, 'Use Enum, and compare or add the members’ values.'],
  [/^typing\.(TypedDict|Generic|Protocol)$/, 'Use a plain class or @dataclass.'],
]

class PyModule extends Token {
  readonly names: readonly string[]
  private readonly id: string
  private readonly values: ReadonlyMap<string, Value>

  constructor(id: string, values: Readonly<Record<string, Value>>) {
    super(`module (${id})`, `<module '${id}'>`)
    this.id = id
    this.values = new Map(Object.entries(values))
    this.names = [...this.values.keys()]
  }
  override attribute(name: string): Value | undefined {
    return this.values.get(name)
  }
  lacks(name: string): string {
    const remedy = this.remedy(name)
    return `There is no "${name}" in ${this.id}${remedy ? '' : suggestion(name, this.names)}.${remedy}`
  }
  override remedy(name: string): string {
    const remedy = REMEDIES.find(([pattern]) => pattern.test(`${this.id}.${name}`))?.[1]
    return remedy ? ` ${remedy}` : ''
  }
}

export const MODULES: ReadonlyMap<string, PyModule> = new Map(
  Object.entries({
    abc: ABC,
    bisect: BISECT,
    collections: COLLECTIONS,
    copy: COPY,
    dataclasses: DATACLASSES,
    enum: ENUM,
    functools: FUNCTOOLS,
    heapq: HEAPQ,
    itertools: ITERTOOLS,
    math: MATH,
    operator: OPERATOR,
    typing: TYPING,
    __future__: { annotations: new Token('feature', 'annotations') },
  }).map(([id, values]) => [id, new PyModule(id, values)]),
)

const REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  [
    /^(random|randint|secrets|uuid)$/,
    'Use self.random(n) or self.random(low, high), which follow the run’s seed.',
  ],
  [/^(time|datetime)$/, 'Use self.now() for the time in ms, and self.set_timer() to wait.'],
  [/^(threading|asyncio)$/, 'Handlers are atomic. Use self.set_timer() for later work.'],
  [/^(socket|json|pickle)$/, 'Use self.send(), whose fields may hold any data.'],
  [/^(hashlib|zlib)$/, 'Use hash(), which is the same in every run.'],
  [/^sys$/, 'For a value above all others, use math.inf.'],
  [/^logging$/, 'Use print().'],
]

/** What takes the place of a module that is missing. */
export const replacementOf = (name: string): string | undefined =>
  REPLACEMENTS.find(([pattern]) => pattern.test(name))?.[1]

export function missingModule(name: string): string {
  const known = [...MODULES.keys()].filter((each) => each[0] !== '_').join(', ')
  return `There is no module "${name}". ${replacementOf(name) ?? `These can be imported: ${known}.`}`
}

/** The import that would define a name. */
export function importOf(name: string): string | undefined {
  if (MODULES.has(name)) return `import ${name}`
  const [id] =
    [...MODULES].find(([, { names }]) => /[A-Z]|.{5}/.test(name) && names.includes(name)) ?? []
  return id && `from ${id} import ${name}`
}
