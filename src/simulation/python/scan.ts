/**
 * The lexical rules, which Lezer applies more leniently than CPython. The result is a text of the same
 * length for Lezer to parse, without comments, continued lines or the contents of literals.
 */
import { MAX_NESTING } from './limits.ts'
import { type Source, TOO_DEEP } from './source.ts'

const NO_ASYNC =
  'There is no "async" or "await". Send a message, and handle the answer in a handler.'
const REFUSED = new Map([
  ['async', NO_ASYNC],
  ['await', NO_ASYNC],
  ['yield', 'There is no "yield". Build a list and return it.'],
  ['with', 'There is no "with". Handlers are atomic, so they need no locks.'],
  ['global', 'There is no "global", because nodes share no memory. Keep the value in self.'],
  ['nonlocal', 'There is no "nonlocal". Return the value, or keep it in self.'],
])

const KEYWORDS = new Set(
  'False None True and as assert break class continue def del elif else except finally for from if import in is lambda not or pass raise return try while'.split(
    ' ',
  ),
)

const WORD = /[\p{XID_Start}_]\p{XID_Continue}*/uy
const NUMBER = /0[xob]\w*|(?:\d[\d_]*(?:\.[\d_]*)?|\.\d[\d_]*)(?:e[-+]?\d[\d_]*)?/iy
const STRING_START = /([a-z]{0,2})('''|"""|'|")/iy
const PREFIX = /^(|[rufb]|r[fb]|[fb]r)$/i
const ASSIGNED = / *=/y
const SPACE = /[ \t\f]*/y
const REST_OF_LINE = /[^\r\n]*/y
const LINE_END = /\r\n?|\n/y

export function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at
  return pattern.exec(text)
}

/** The string literal that begins at an offset, if one does. */
export function stringAt(source: Source, at: number, limit: number) {
  const { text } = source
  const [start, prefix = '', quote = ''] = matchAt(STRING_START, text, at) ?? []
  if (!start || !PREFIX.test(prefix)) return null
  const from = at + start.length
  for (let i = from; i < limit; i++) {
    if (text[i] === '\\') i += text.startsWith('\r\n', i + 1) ? 2 : 1
    else if (text.startsWith(quote, i)) {
      return { prefix: prefix.toLowerCase(), from, to: i, end: i + quote.length }
    } else if (quote.length === 1 && (text[i] === '\n' || text[i] === '\r')) break
  }
  return source.refuse(at, from, `This string is not closed. End it with ${quote}.`)
}

function strayCharacter(character: string): string {
  const code = `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`
  if (/[‘’“”„]/.test(character)) return `${character} is a curly quote. Use a straight one: " or '.`
  if (character === '\xa0')
    return 'This is a non-breaking space. Replace it with an ordinary space.'
  if (/[\p{C}\p{Z}]/u.test(character)) return `This is an invisible character (${code}). Delete it.`
  if (character === '\\') return 'A backslash continues a line only as its last character.'
  if (character === '!') return 'Python writes "not" instead of "!".'
  return `The character ${character} (${code}) has no meaning outside a string or a comment.`
}

class Scanner {
  private readonly source: Source
  private readonly limit: number
  private readonly isField: boolean
  private at: number
  private masked = ''
  private readonly brackets: number[] = []
  /** Each open block's indentation with tabs 8 and 1 wide. Both must agree on every comparison. */
  private readonly indents: [number, number][] = [[0, 0]]
  private last = ''
  private lastAt = 0
  /** Between `for` and `in`. */
  private inTarget = false

  constructor(source: Source, from: number, to: number, isField: boolean) {
    this.source = source
    this.at = from
    this.limit = to
    this.isField = isField
  }

  scan(): string {
    if (!this.isField) {
      if (this.source.text[0] === '\ufeff') this.emit('\n')
      this.startLine()
    }
    while (this.at < this.limit) this.token()
    const open = this.brackets.pop()
    if (open !== undefined) {
      this.source.refuse(open, open + 1, `This "${this.source.text[open]}" is never closed.`)
    }
    if (this.last === ':' && !this.isField) this.missingBlock()
    return this.masked
  }

  private emit(text: string): void {
    this.masked += text
    this.at += text.length
  }

  private emitToken(text: string): void {
    this.last = text
    this.lastAt = this.at
    this.emit(text)
  }

  private match(pattern: RegExp, offset = 0): string {
    return matchAt(pattern, this.source.text, this.at + offset)?.[0] ?? ''
  }

  private refuse(length: number, message: string): never {
    return this.source.refuse(this.at, this.at + length, message)
  }

  private missingBlock(): never {
    const message = 'An indented block must follow this line. Write "pass" for an empty one.'
    return this.source.refuse(this.lastAt, this.lastAt + 1, message)
  }

  private startLine(): void {
    for (;;) {
      const space = this.match(SPACE)
      const rest = this.match(REST_OF_LINE, space.length)
      if (rest !== '' && rest[0] !== '#') return this.indent(space, rest)
      const length = space.length + rest.length
      this.emit('\n'.repeat(length + this.match(LINE_END, length).length))
      if (this.at >= this.limit) return
    }
  }

  private indent(space: string, rest: string): void {
    if (/^[\p{C}\p{Z}]/u.test(rest)) return this.emit(space)
    if (rest[0] === '\\') this.refuse(space.length + 1, 'A line cannot begin with a backslash.')
    const own = space.slice(space.lastIndexOf('\f') + 1)
    let wide = 0
    for (const each of own) wide += each === '\t' ? 8 - (wide % 8) : 1
    const { indents } = this
    const isDeeper = wide > indents.at(-1)![0]
    if (!isDeeper && this.last === ':') this.missingBlock()
    while (wide < indents.at(-1)![0]) indents.pop()
    const [outerWide, outerNarrow] = indents.at(-1)!
    if (!isDeeper && wide !== outerWide) {
      this.refuse(space.length, 'The indentation of this line matches no enclosing block.')
    }
    if (isDeeper ? own.length <= outerNarrow : own.length !== outerNarrow) {
      this.refuse(space.length, 'The indentation mixes tabs and spaces. Use only one of them.')
    }
    if (isDeeper && this.last !== ':') this.unexpectedIndent(space)
    if (isDeeper && indents.push([wide, own.length]) > MAX_NESTING) this.refuse(1, TOO_DEEP)
    this.emit('\n'.repeat(space.length - own.length) + own)
    this.first = rest
  }

  /** The first physical line of the current statement. */
  private first = ''

  private unexpectedIndent(space: string): never {
    if (
      /^(if|elif|else|for|while|def|class|try|except|finally)\b/.test(this.first) &&
      !/:\s*\w/.test(this.first)
    ) {
      this.source.refuse(this.lastAt, this.lastAt + 1, 'This line must end with a colon.')
    }
    return this.refuse(space.length, 'This line is indented, but no block begins before it.')
  }

  private token(): void {
    const { source, at } = this
    const character = String.fromCodePoint(source.text.codePointAt(at)!)
    if (' \t\f'.includes(character)) return this.emit(' ')
    if (character === '#' && !this.isField)
      return this.emit(' '.repeat(this.match(REST_OF_LINE).length))
    const continued = character === '\\' && this.match(LINE_END, 1)
    if (continued && at + 1 + continued.length < this.limit) {
      return this.emit(' '.repeat(1 + continued.length))
    }
    const end = this.match(LINE_END)
    if (end && (this.brackets.length > 0 || this.isField)) return this.emit(' '.repeat(end.length))
    if (end) {
      this.emit('\n'.repeat(end.length))
      return this.startLine()
    }
    const string = stringAt(source, at, this.limit)
    if (string) return this.emitToken(this.maskedString(string.end - at))
    const word = this.match(WORD)
    if (word) return this.word(word)
    if (source.text.startsWith('...', at)) return this.emitToken('...')
    const number = this.match(NUMBER)
    if (number) return this.emitToken('1'.repeat(number.length))
    this.punctuation(character)
  }

  /** Quotes alternate, so that an empty string and the next do not form a triple quote. */
  private maskedString(length: number): string {
    const quote = this.last[0] === '"' ? "'" : '"'
    return quote + '_'.repeat(length - 2) + quote
  }

  private word(word: string): void {
    const refusal = REFUSED.get(word)
    if (refusal) this.refuse(word.length, refusal)
    const isName =
      this.last === '.' ||
      (word === 'from' && this.brackets.length > 0) ||
      (/^(from|as)$/.test(word) && this.match(ASSIGNED, word.length) !== '')
    if (KEYWORDS.has(word) && isName) {
      this.refuse(word.length, `The word "${word}" is reserved. Choose another name.`)
    }
    if (this.last[0] === '1' && this.lastAt + this.last.length === this.at && !KEYWORDS.has(word)) {
      this.refuse(word.length, 'A number cannot be followed directly by a letter.')
    }
    if (word === 'for' || word === 'in') this.inTarget = word === 'for'
    // Lezer gives "print", "match" and "type" meanings of their own.
    this.emitToken(KEYWORDS.has(word) ? word : 'v'.repeat(word.length))
  }

  private punctuation(character: string): void {
    const { text } = this.source
    const pair = text.slice(this.at, this.at + 2)
    if (pair === '&&' || pair === '||') {
      this.refuse(2, `Python writes "${pair === '&&' ? 'and' : 'or'}" instead of "${pair}".`)
    }
    if ('([{'.includes(character)) {
      if (this.brackets.push(this.at) > MAX_NESTING) this.refuse(1, TOO_DEEP)
    } else if (')]}'.includes(character)) {
      const open = this.brackets.pop()
      if (open === undefined) this.refuse(1, `This "${character}" closes nothing.`)
      if ('([{'.indexOf(text[open]!) !== ')]}'.indexOf(character)) {
        const { line } = this.source.span(open, open)
        this.refuse(1, `This "${character}" does not match the "${text[open]}" on line ${line}.`)
      }
    } else if (!'+-*/%@&|^~<>=.,:;'.includes(character) && pair !== '!=') {
      this.refuse(character.length, strayCharacter(character))
    }
    // Lezer allows no star in the target of a comprehension, so it is shown a minus sign.
    this.emitToken(this.inTarget && character === '*' ? '-' : character)
  }
}

/** A field of an f-string is scanned as if it stood in brackets. */
export const scan = (source: Source, from: number, to: number, isField: boolean): string =>
  new Scanner(source, from, to, isField).scan()
