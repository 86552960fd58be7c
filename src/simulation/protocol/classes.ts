/** Turns the classes derived from Node into named machines. */
import { PythonError } from '../python/errors.ts'
import { iterate } from '../python/operations.ts'
import { Instance, PyClass, PyFunction, type Value } from '../python/values.ts'
import { type NodeClass, NodeId, PROTOCOL_LIMITS } from './model.ts'
import { textOf, wholeOf, wrong } from './signature.ts'

const NAME = /^[A-Za-z][A-Za-z0-9-]{0,20}$/

/** Links and faults name machines without accents, spaces or underscores. */
const plainName = (name: string): string =>
  name
    .normalize('NFD')
    .replace(/\p{M}|^[_ ]+/gu, '')
    .replace(/[_ ]/g, '-')

export function atLine<T>(line: number, work: () => T): T {
  try {
    return work()
  } catch (error) {
    if (error instanceof PythonError && !error.line) error.line = line
    throw error
  }
}

function textsOf(value: Value | undefined, what: string): string[] {
  if (value === undefined) return []
  if (typeof value !== 'object' || value === null)
    throw wrong(what, 'a list of strings, such as ["x"]', value)
  return iterate(value).map((each) => textOf(each, `Each item of ${what}`))
}

/** A class becomes known when the file first uses its nodes, or else when the file has been loaded. */
export class Classes {
  /** Every class derived from Node, as soon as it is defined. */
  readonly defined: PyClass[] = []
  private readonly known = new Map<PyClass, NodeClass>()
  private readonly byName = new Map<string, NodeId>()

  get all(): NodeClass[] {
    return [...this.known.values()].sort((a, b) => a.cls.line - b.cls.line)
  }

  of(value: Value | undefined): NodeClass {
    const known = this.known.get(value as PyClass)
    if (known) return known
    if (!(value instanceof PyClass) || !this.defined.includes(value))
      throw wrong('The argument', 'a class derived from Node', value)
    return atLine(value.line, () => this.add(value))
  }

  /** A class derived from one that only holds shared code has one machine, as if it derived from Node. */
  define(cls: PyClass): void {
    if (!cls.attributes.has('count') && cls.find('count') === 0) cls.all.set('count', 1)
    this.defined.push(cls)
  }

  /** A class without machines stands for those that derive from it. */
  family(value: Value | undefined): NodeClass[] {
    const kind = this.of(value)
    if (kind.nodes.length > 0) return [kind]
    const derived = this.defined
      .filter((cls) => cls.derivesFrom(kind.cls))
      .map((cls) => this.of(cls))
    return derived.length > 1 ? derived.filter(({ nodes }) => nodes.length > 0) : derived
  }

  /** A new array. */
  nodesOfClass(value: Value | undefined): NodeId[] {
    const { nodes } = this.of(value)
    return nodes.length > 0 ? nodes.slice() : this.family(value).flatMap((kind) => kind.nodes)
  }

  /** A class, a node, a node's name, or a list of these. */
  nodesOf(value: Value | undefined): NodeId[] {
    if (value instanceof NodeId) return [value]
    if (value instanceof PyClass) return this.nodesOfClass(value)
    if (typeof value === 'string') {
      // The name may be the first use of its class's nodes.
      if (!this.byName.has(value)) for (const cls of this.defined) this.of(cls)
      const node = this.byName.get(value)
      if (node) return [node]
      throw new PythonError(`There is no node “${value}”.`)
    }
    if (typeof value !== 'object' || value === null || value instanceof Instance)
      throw wrong('The argument', 'a node, a class or a list of them', value)
    return iterate(value).flatMap((each) => this.nodesOf(each))
  }

  private add(cls: PyClass): NodeClass {
    if (this.known.size === PROTOCOL_LIMITS.classes)
      throw new PythonError(`A protocol has at most ${PROTOCOL_LIMITS.classes} classes.`)
    const { prefix, names } = this.namesOf(cls)
    const handlers = new Map<string, PyFunction>()
    for (const [name, value] of cls.all)
      if (name.startsWith('on_') && value instanceof PyFunction) handlers.set(name.slice(3), value)
    const durable = textsOf(cls.find('durable'), 'durable')
    const kind: NodeClass = { cls, prefix, nodes: [], durable, handlers, bit: 1 << this.known.size }
    for (const name of names) {
      if (!NAME.test(name) || name === 'run' || name === 'cable')
        throw new PythonError(
          `A node cannot be called “${name}”. Set name to a letter followed by letters, digits or hyphens.`,
        )
      if (this.byName.has(name))
        throw new PythonError(`Two nodes are called ${name}. Give ${cls.name} another name = "…".`)
      const node = new NodeId(kind, kind.nodes.length + 1, name)
      kind.nodes.push(node)
      this.byName.set(name, node)
    }
    if (this.byName.size > PROTOCOL_LIMITS.nodes)
      throw new PythonError(`A protocol has at most ${PROTOCOL_LIMITS.nodes} nodes.`)
    this.known.set(cls, kind)
    return kind
  }

  /** A class inherits its count, but not its names. */
  private namesOf(cls: PyClass): { prefix: string | null; names: string[] } {
    const { name, attributes } = cls
    if (attributes.has('names'))
      return { prefix: null, names: textsOf(attributes.get('names'), 'names').map(plainName) }
    const initial = plainName(name).charAt(0).toUpperCase()
    const isTaken = this.byName.has(initial) || this.byName.has(`${initial}1`)
    const prefix = plainName(textOf(attributes.get('name') ?? (isTaken ? name : initial), 'name'))
    let counted = cls
    while (counted.base && !counted.attributes.has('count')) counted = counted.base
    if (!counted.base || (counted !== cls && counted.find('count') === 0))
      return { prefix: null, names: [prefix] }
    const length = wholeOf(cls.find('count'), 'count', 0, PROTOCOL_LIMITS.nodes)
    return { prefix, names: Array.from({ length }, (_, i) => `${prefix}${i + 1}`) }
  }
}
