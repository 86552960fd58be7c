/** A recursive-descent parser for expressions and assignments. Every error is an ExpressionError. */
import {
  type Assignment,
  type Clause,
  COMPARISONS,
  type Expression,
  ExpressionError,
  FUNCTIONS,
  type FunctionName,
  type Operator,
} from './syntax.ts'
import { type Token, tokenize } from './tokens.ts'

const DEPTH_MAX = 40

export function parseExpression(source: string): Expression {
  const parser = new Parser(source)
  return parser.whole(parser.expression())
}

/** `a = 1; b = a + 1`. With `allowBare`, `a` stands for `a = a`. */
export function parseAssignments(source: string, allowBare = false): readonly Assignment[] {
  const parser = new Parser(source)
  const assignments = [parser.assignment(allowBare)]
  while (parser.accept(';') && parser.next.type !== 'end')
    assignments.push(parser.assignment(allowBare))
  return parser.whole(assignments)
}

class Parser {
  private readonly tokens: readonly Token[]
  private position = 0
  private depth = 0

  constructor(source: string) {
    this.tokens = tokenize(source)
  }

  get next(): Token {
    return this.tokens[this.position] as Token
  }

  accept(symbol: string): boolean {
    if (this.next.text !== symbol) return false
    this.position++
    return true
  }

  whole<T>(result: T): T {
    return this.next.type === 'end' ? result : this.expected('an operator or the end')
  }

  assignment(allowBare: boolean): Assignment {
    const { at } = this.next
    const name = this.name()
    if (allowBare && [';', ''].includes(this.next.text))
      return { at, name, index: null, value: { type: 'name', name, at } }
    const index = !allowBare && this.accept('[') ? this.closed(this.expression(), ']') : null
    this.expect('=')
    return { at, name, index, value: this.expression() }
  }

  expression(): Expression {
    return this.nested(() => {
      const yes = this.or()
      const { at } = this.next
      if (!this.accept('if')) return yes
      const condition = this.closed(this.or(), 'else')
      return { type: 'choice', at, condition, yes, no: this.expression() }
    })
  }

  private expected(what: string): never {
    const { type, text, at } = this.next
    const found = type === 'end' ? 'the end' : `"${text}"`
    const hint = text === '=' ? '; compare with "=="' : ''
    throw new ExpressionError(`expected ${what}, found ${found}${hint}`, at)
  }

  private expect(symbol: string): void {
    if (!this.accept(symbol)) this.expected(`"${symbol}"`)
  }

  private closed<T>(result: T, symbol: string): T {
    this.expect(symbol)
    return result
  }

  private name(): string {
    const { type, text } = this.next
    if (type !== 'name') this.expected('a name')
    this.position++
    return text
  }

  private nested(parse: () => Expression): Expression {
    if (++this.depth > DEPTH_MAX)
      throw new ExpressionError(`it is nested deeper than ${DEPTH_MAX} levels`, this.next.at)
    const result = parse()
    this.depth--
    return result
  }

  private chain(operators: readonly Operator[], operand: () => Expression): Expression {
    let left = operand()
    for (;;) {
      const { at } = this.next
      const operator = operators.find((each) => this.accept(each))
      if (!operator) return left
      left = { type: 'binary', at, operator, left, right: operand() }
    }
  }

  private or(): Expression {
    return this.chain(['or'], () => this.chain(['and'], () => this.not()))
  }

  private not(): Expression {
    const { at } = this.next
    if (!this.accept('not')) return this.comparison()
    return { type: 'not', at, of: this.nested(() => this.not()) }
  }

  private comparison(): Expression {
    const left = this.sum()
    const { at } = this.next
    const negated = this.accept('not')
    if (negated) this.expect('in')
    const operator = negated ? 'in' : COMPARISONS.find((each) => this.accept(each))
    if (!operator) return left
    const result: Expression = { type: 'binary', at, operator, left, right: this.sum() }
    if (COMPARISONS.some((each) => each === this.next.text))
      throw new ExpressionError('join two comparisons with "and"', this.next.at)
    return negated ? { type: 'not', at, of: result } : result
  }

  private sum(): Expression {
    return this.chain(['+', '-'], () => this.chain(['*', '/', '%'], () => this.unary()))
  }

  private unary(): Expression {
    const { at } = this.next
    if (this.accept('-')) return { type: 'negate', at, of: this.nested(() => this.unary()) }
    let of = this.primary()
    for (;;) {
      const { at } = this.next
      if (this.accept('.')) of = { type: 'member', at: this.next.at, of, name: this.name() }
      else if (this.accept('['))
        of = { type: 'index', at, of, index: this.closed(this.expression(), ']') }
      else return of
    }
  }

  private primary(): Expression {
    const { type, text, at } = this.next
    if (this.accept('(')) return this.closed(this.expression(), ')')
    if (this.accept('[')) {
      const items = this.items(']')
      return Array.isArray(items) ? { type: 'list', at, items } : items
    }
    if (this.accept('true') || this.accept('false'))
      return { type: 'literal', at, value: Number(text === 'true') }
    if (type === 'symbol' || type === 'end') this.expected('a value')
    this.position++
    if (type === 'text') return { type: 'literal', at, value: text.slice(1, -1) }
    if (type === 'name') return this.accept('(') ? this.call(text, at) : { type, at, name: text }
    if (Number(text) > Number.MAX_SAFE_INTEGER)
      throw new ExpressionError('the number is too large', at)
    return { type: 'literal', at, value: Number(text) }
  }

  private call(name: string, at: number): Expression {
    if (!Object.hasOwn(FUNCTIONS, name))
      throw new ExpressionError(
        `there is no function "${name}"; there are ${Object.keys(FUNCTIONS).join(', ')}`,
        at,
      )
    const items = [this.items(')')].flat()
    const [fewest, most] = FUNCTIONS[name as FunctionName]
    const wanted = most === 1 ? 'one argument' : `${fewest} to ${most} arguments`
    if (items.length < fewest || items.length > most)
      throw new ExpressionError(`${name} takes ${wanted}`, at)
    return { type: 'call', at, name: name as FunctionName, items }
  }

  /** Values between commas, or one comprehension. */
  private items(close: string): Expression[] | Expression {
    if (this.accept(close)) return []
    const first = this.expression()
    const { at } = this.next
    const clauses: Clause[] = []
    while (this.accept('for')) {
      const name = this.closed(this.name(), 'in')
      const source = this.nested(() => this.or())
      const filter = this.accept('if') ? this.nested(() => this.or()) : null
      clauses.push({ name, source, filter })
    }
    if (clauses.length > 0)
      return this.closed({ type: 'comprehension', at, of: first, clauses }, close)
    const items = [first]
    while (this.accept(',')) items.push(this.expression())
    return this.closed(items, close)
  }
}
