/** Finds the one comparison that made an invariant false, and says what its operands were. */
import { type Expression, type Node, walk } from '../../python/syntax.ts'
import { Dict, Instance, List, Tuple, type Value } from '../../python/values.ts'
import { fitValueText, withoutNames } from '../../trace/value-text.ts'
import { textOf } from './shadow.ts'

/** The latest evaluation of an expression. A later one has a higher `order`. */
type Latest = (node: Node) => { readonly value: Value; readonly order: number }

/** A `return`, with the test of the branch in which it stands, and the text of their file. */
export interface Return {
  readonly value: Expression | null
  readonly source: string
  test?: Expression | undefined
}

interface Operand {
  readonly code: string
  readonly value: Value
  /** Absent for a part of an operand. */
  readonly node?: Expression
}

const VALUE_MAX = 60
/** A longer operand is not quoted a second time. */
const CODE_MAX = 26

export const codeIn = (source: string, { from, to }: Node): string =>
  source.slice(from, to).replace(/\s*\n\s*/g, ' ')

function orderOf(node: Node, latest: Latest): number {
  let last = 0
  walk(node, (each) => {
    last = Math.max(last, latest(each).order)
  })
  return last
}

/** The comparison or flag that gave an expression its truth. There is none if that took many, as when `any` is false. */
function deciding(node: Expression, truth: boolean, latest: Latest): Expression | undefined {
  if (node.kind === 'compare' || node.kind === 'attribute')
    return latest(node).value === truth ? node : undefined
  if (node.kind === 'not') return deciding(node.operand, !truth, latest)
  if (node.kind === 'and' || node.kind === 'or') {
    const last = node.operands.reduce((a, b) => (orderOf(b, latest) > orderOf(a, latest) ? b : a))
    return deciding(last, truth, latest)
  }
  if (node.kind !== 'call' || node.callee.kind !== 'name') return undefined
  const [items] = node.args
  // Only a generator stops at the element that decides.
  const stops = items?.kind === 'comprehension' && items.type === 'generator'
  return stops && node.callee.name === (truth ? 'any' : 'all')
    ? deciding(items.element, truth, latest)
    : undefined
}

function partsOf(value: Value): Map<string, Value> {
  if (value instanceof List || value instanceof Tuple)
    return new Map(value.items.map((item, i) => [`[${i}]`, item]))
  if (value instanceof Dict)
    return new Map([...value.entries()].map(([key, item]) => [`[${textOf(key)}]`, item]))
  const fields = value instanceof Instance && !value.identity ? [...value.fields] : []
  return new Map(fields.map(([name, item]) => [`.${name}`, item]))
}

/** Of two long values, the first elements or fields that differ. */
function differing(a: Operand, b: Operand): Operand[] {
  if (textOf(a.value).length + textOf(b.value).length <= VALUE_MAX) return [a, b]
  const others = partsOf(b.value)
  for (const [path, value] of partsOf(a.value)) {
    const other = others.get(path)
    if (other !== undefined && textOf(value) !== textOf(other))
      return differing({ code: a.code + path, value }, { code: b.code + path, value: other })
  }
  return [a, b]
}

/** What a call of `len` has counted, if that is short. */
function counted(node: Expression | undefined, latest: Latest): string {
  const isLength =
    node?.kind === 'call' && node.callee.kind === 'name' && node.callee.name === 'len'
  const [items] = isLength ? node.args : []
  const text = items && items.kind !== 'starred' && withoutNames(textOf(latest(items).value))
  return text && text.length <= VALUE_MAX ? `, the size of ${text}` : ''
}

/** A literal shows its own value. */
function isLiteral(node: Expression): boolean {
  let hasName = false
  walk(node, ({ kind }) => {
    hasName ||= kind === 'name'
  })
  return !hasName
}

/** Such as “n == 1” is false: n is 2. Undefined if no single comparison decided. */
export function comparisonWords(
  { value, test, source }: Return,
  latest: Latest,
): string | undefined {
  const isConstant = !value || value.kind === 'constant'
  const node = isConstant ? test && deciding(test, true, latest) : deciding(value, false, latest)
  if (!node) return undefined
  const codeOf = (each: Node): string => codeIn(source, each)
  const nodes = nodesIn(node.kind === 'compare' ? node.operands : [node], latest)
  const where = nodes.length > 0 ? ` for ${nodes.join(' and ')}` : ''
  const claim = `“${codeOf(node)}” is ${latest(node).value}${where}`
  if (node.kind !== 'compare') return claim
  const operandOf = (each: Expression): Operand => ({
    code: /^(binary|compare|conditional|and|or|not)$/.test(each.kind)
      ? `(${codeOf(each)})`
      : codeOf(each),
    value: latest(each).value,
    node: each,
  })
  // A chain stops at its first false link.
  const first = latest(node.operands[0] as Node).order
  const all = node.operands.filter((each) => latest(each).order >= first).map(operandOf)
  const isEquality = /^[=!]=$/.test(node.operators.join())
  const operands = isEquality ? differing(...(all as [Operand, Operand])) : all
  const texts = operands.map((each) => textOf(each.value))
  const values = operands.flatMap(({ code, node: own }, i) => {
    if ((own && isLiteral(own)) || code === texts[i]) return []
    const isSide = own && code.length > CODE_MAX && node.operands.length === 2
    const name = isSide ? (i === 0 ? 'its left side' : 'the right side') : code
    return `${name} is ${fitValueText(texts[i] as string, VALUE_MAX, texts)}${counted(own, latest)}`
  })
  if (values.length === 0) return undefined
  return `${claim}: ${values.join(', and ')}`
}

/** The variables that stand for nodes, such as `s = S3`. Parts that run several times, or may not run, are left out. */
function nodesIn(operands: readonly Expression[], latest: Latest): string[] {
  const found = new Set<string>()
  for (const operand of operands.slice(0, 2))
    walk(operand, (node) => {
      const { value } = latest(node)
      if (node.kind === 'name' && value instanceof Instance && value.identity)
        found.add(`${node.name} = ${value.identity.repr()}`)
      return !/^(comprehension|lambda|conditional|and|or)$/.test(node.kind)
    })
  return [...found]
}
