/** `ifeq`, `ifneq`, `ifdef`, `ifndef`, `else` and `endif`. If a test is unknown, all its branches are read. */
import { findClosingBracket, firstWord, splitArguments } from './lines.ts'
import { MakefileError, type Place } from './makefile-error.ts'
import { unknownIn } from './unknowns.ts'
import type { Variables } from './variables.ts'

const TESTS: ReadonlySet<string> = new Set(['ifeq', 'ifneq', 'ifdef', 'ifndef'])

interface Open {
  readonly place: Place
  holds: boolean
  /** No later branch can hold. */
  taken: boolean
  wasElse: boolean
  unknown: string
}

export class Conditions {
  private readonly open: Open[] = []
  private readonly variables: Variables

  constructor(variables: Variables) {
    this.variables = variables
  }

  get holds(): boolean {
    return this.open.at(-1)?.holds ?? true
  }
  /** The marker of the unknown value that decides whether this line counts, or ''. */
  get unknown(): string {
    return this.open.at(-1)?.unknown ?? ''
  }
  get inElse(): boolean {
    return this.open.at(-1)?.wasElse ?? false
  }

  /** False if the line is not a conditional. */
  take(text: string, place: Place): boolean {
    const [word, rest] = firstWord(text)
    if (word === 'endif') {
      if (!this.open.pop()) throw new MakefileError(place, '“endif” without an “if”')
    } else if (word === 'else') {
      const top = this.open.at(-1)
      if (!top || top.wasElse) throw new MakefileError(place, '“else” without an “if”')
      top.wasElse = rest === ''
      this.enter(top, rest, place)
    } else if (TESTS.has(word)) {
      const top = { place, holds: false, taken: !this.holds, wasElse: false, unknown: this.unknown }
      this.enter(top, text, place)
      this.open.push(top)
    } else return false
    return true
  }

  private enter(branch: Open, test: string, place: Place): void {
    const result = !branch.taken && (test === '' || this.test(test, place))
    branch.holds = result !== false
    if (typeof result === 'string') branch.unknown = result
    else branch.taken ||= result
  }

  private test(text: string, place: Place): boolean | string {
    const [word, rest] = firstWord(text)
    const { variables } = this
    if (!TESTS.has(word)) throw new MakefileError(place, 'what follows “else” is not a condition')
    if (word.endsWith('def')) {
      const name = variables.expand(rest, place).trim()
      const value = variables.unknowns.heldBy(name, variables.scope(name)?.value ?? '')
      return unknownIn(name) || this.decide([value, ''], word === 'ifndef')
    }
    const pair = operands(rest).map((each) => variables.expand(each, place))
    if (pair.length !== 2) throw new MakefileError(place, `“${word}” needs two values to compare`)
    return this.decide(pair, word === 'ifeq')
  }

  private decide(pair: readonly string[], wantsEqual: boolean): boolean | string {
    const result = this.variables.unknowns.map(pair, ([left, right]) => (left === right ? '=' : ''))
    return unknownIn(result) || (result === '=') === wantsEqual
  }

  end(): void {
    const last = this.open.pop()
    if (last) throw new MakefileError(last.place, 'the “if” has no “endif”')
  }
}

function operands(text: string): string[] {
  if (text.startsWith('('))
    return splitArguments(text.slice(1, Math.max(0, findClosingBracket(text, 0))), 2).map(
      (each, i) => (i === 0 ? each.trimEnd() : each.trimStart()),
    )
  return (
    /^("[^"]*"|'[^']*')\s*("[^"]*"|'[^']*')/
      .exec(text)
      ?.slice(1)
      .map((each) => each.slice(1, -1)) ?? []
  )
}
