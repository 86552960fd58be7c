/** Numbers, strings and f-strings. */
import { matchAt, stringAt } from './scan.ts'
import type { Source } from './source.ts'
import type { Expression, Field } from './syntax.ts'
import { fieldTree, type Tree } from './tree.ts'

export function numberLiteral(tree: Tree): Expression {
  const { text, span } = tree
  const bare = text.replaceAll('_', '')
  const value = Number(bare)
  const hasRadix = /^0[xob]/i.test(text)
  if (Number.isNaN(value) || (hasRadix ? /__|_$/ : /(?<!\d)_|_(?!\d)/).test(text)) {
    tree.refuse('This is not a valid number.')
  }
  if (!hasRadix && /[.e]/i.test(text)) return { kind: 'float', ...span, value }
  if (/^0+[1-9]/.test(bare)) tree.refuse('An integer cannot begin with 0.')
  if (!Number.isSafeInteger(value))
    tree.refuse('This integer is too large: integers must stay below 2**53.')
  return { kind: 'constant', ...span, value }
}

const ESCAPE = /\\(?:\r\n|[0-7]{1,3}|x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|[^{}])/y
const SIMPLE = new Map(
  Object.entries({
    n: '\n',
    t: '\t',
    r: '\r',
    a: '\x07',
    b: '\b',
    f: '\f',
    v: '\v',
    '\\': '\\',
    "'": "'",
    '"': '"',
    '\n': '',
    '\r': '',
    '\r\n': '',
  }),
)

function unescaped(source: Source, at: number, sequence: string): string {
  const body = sequence.slice(1)
  if (!/^[0-7xuUN]/.test(body)) return SIMPLE.get(body) ?? sequence
  const code = /^\d/.test(body) ? Number.parseInt(body, 8) : Number.parseInt(body.slice(1), 16)
  if (code <= 0x10ffff && (code < 0xd800 || code > 0xdfff)) return String.fromCodePoint(code)
  return source.refuse(
    at,
    at + sequence.length,
    'This escape is not valid here. For a backslash, write two.',
  )
}

type Part = string | Field

/** Reads the contents of one string literal. */
class Reader {
  private readonly source: Source
  private readonly prefix: string
  private readonly to: number
  private readonly convert: (tree: Tree) => Expression
  private at: number

  constructor(tree: Tree, convert: (tree: Tree) => Expression) {
    const { prefix, from, to } = stringAt(tree.source, tree.from, tree.to)!
    if (prefix.includes('b')) tree.refuse('There are no bytes. Use a string.')
    this.source = tree.source
    this.prefix = prefix
    this.at = from
    this.to = to
    this.convert = convert
  }

  /** Up to the end of the string, or in a format specification up to its closing brace. */
  parts(inSpec: boolean): Part[] {
    const { source, prefix } = this
    const parts: Part[] = []
    while (this.at < this.to) {
      const { at } = this
      const character = source.text[at]!
      const sequence =
        character === '\\' && !prefix.includes('r') && matchAt(ESCAPE, source.text, at)?.[0]
      this.at += sequence ? sequence.length : 1
      if (sequence) parts.push(unescaped(source, at, sequence))
      else if (character === '\r') parts.push(source.text[at + 1] === '\n' ? '' : '\n')
      else if (!prefix.includes('f') || !'{}'.includes(character)) parts.push(character)
      else if (!inSpec && source.text[at + 1] === character) parts.push(source.text[this.at++]!)
      else if (character === '{') parts.push(...source.nested(at, () => this.field(at)))
      else if (inSpec) {
        this.at--
        break
      } else source.refuse(at, at + 1, 'For a brace in an f-string, write two.')
    }
    return parts
  }

  private skipExpression(): void {
    const { text } = this.source
    for (let depth = 0; this.at < this.to;) {
      const character = text[this.at]!
      const string = `"'`.includes(character) && stringAt(this.source, this.at, this.to)
      if (string) this.at = string.end
      else if ('=!<>'.includes(character) && text[this.at + 1] === '=') this.at += 2
      else if (depth === 0 && '}:!='.includes(character)) return
      else {
        if ('([{'.includes(character)) depth++
        if (')]}'.includes(character)) depth--
        this.at++
      }
    }
  }

  private field(open: number): Part[] {
    const { source } = this
    const { text } = source
    const refuse = () =>
      source.refuse(
        open,
        open + 1,
        'This field of the f-string is not valid. Write {value}, {value!r} or {value:format}, with the other kind of quotes inside.',
      )
    this.skipExpression()
    if (this.at >= this.to || text.slice(open + 1, this.at).trim() === '') refuse()
    const value = this.convert(fieldTree(source, open + 1, this.at))
    const [suffix, shown, given] = matchAt(/(= *)?(?:!([rs]))?/y, text, this.at)!
    const label = shown ? text.slice(open + 1, this.at + shown.length) : ''
    this.at += suffix.length
    let spec: Expression | null = null
    if (text[this.at] === ':') {
      const from = ++this.at
      const parts = merged(this.parts(true))
      spec = { ...source.span(from, this.at), kind: 'fstring', parts }
    }
    if (this.at >= this.to || text[this.at++] !== '}') refuse()
    const conversion = (given as 'r' | 's' | undefined) ?? (shown && !spec ? 'r' : null)
    return [label, { ...source.span(open, this.at), kind: 'field', value, conversion, spec }]
  }
}

function merged(parts: Part[]): Part[] {
  const result: Part[] = []
  for (const part of parts) {
    const last = result.at(-1)
    if (typeof part === 'string' && typeof last === 'string')
      result[result.length - 1] = last + part
    else if (part !== '') result.push(part)
  }
  return result
}

/** One string, or several side by side. */
export function stringLiteral(tree: Tree, convert: (tree: Tree) => Expression): Expression {
  const literals = tree.name === 'ContinuedString' ? tree.children : [tree]
  const parts = merged(literals.flatMap((each) => new Reader(each, convert).parts(false)))
  return parts.every((part) => typeof part === 'string')
    ? { kind: 'constant', ...tree.span, value: parts.join('') }
    : { kind: 'fstring', ...tree.span, parts }
}
