/** Reads a makefile into rules and variables as GNU make does, but without running anything. */
import type { Invocation } from './appendix.ts'
import { Conditions } from './conditions.ts'
import { Expander, type Scope } from './expand.ts'
import { isGlob, mayLeave } from './folder.ts'
import { namesIn, wordsIn } from './functions.ts'
import { firstWord, type Line, linesOf, requireText, splitAt, withoutComment } from './lines.ts'
import { MakefileError, NOWHERE, type Place, quoteName } from './makefile-error.ts'
import { type Rule, Rules } from './rules.ts'
import { Unknowns, unknownIn } from './unknowns.ts'
import { type Assignment, assignmentIn, MODIFIERS, Variables } from './variables.ts'

const NESTING_MAX = 40
const GOAL = '.DEFAULT_GOAL'

export class Makefile {
  readonly expander: Expander
  readonly variables: Variables
  readonly rules: Rules
  readonly goal: string
  readonly isRun: boolean
  /** From `vpath` and `VPATH`, in search order. */
  searchPaths: { readonly pattern: string; readonly directories: readonly string[] }[] = []
  private readonly conditions: Conditions
  /** The rule whose recipe may follow. */
  private open: Rule | null = null
  private nesting = 0
  private readonly absentIncludes = new Map<string, Place>()

  constructor({
    text,
    files,
    given,
    goal,
    platform,
    name = 'Makefile',
    isRun = false,
  }: Invocation) {
    this.isRun = isRun
    this.expander = new Expander(files, new Unknowns(isRun, platform), {
      evaluate: (code, place, scope) => this.evaluate(code, place, scope),
      fail: (message, place) => {
        if (!this.conditions.unknown)
          throw new MakefileError(place, `$(error …) stops make with ${quoteName(message)}`)
      },
    })
    this.variables = new Variables(this.expander, given, {
      MAKECMDGOALS: goal,
      MAKEFILE_LIST: name,
    })
    this.rules = new Rules(this.expander)
    this.conditions = new Conditions(this.variables)
    this.readFile(text, (line) => ({ line }))
    this.conditions.end()
    for (const [file, place] of this.absentIncludes)
      if (this.rules.explicit.get(file)?.some(({ recipe }) => recipe.length > 0))
        this.expander.unknowns.note(
          place,
          `make would generate ${quoteName(file)} and read it; it is ignored until you generate it`,
        )
    this.takeSearchPath(`% ${this.variables.setting('VPATH')} .`)
    this.goal =
      namesIn(goal || this.expander.unknowns.requireKnown(this.variables.setting(GOAL)))[0] ?? ''
    if (this.goal === '') {
      this.expander.unknowns.requireKnown(this.variables.missingInclude)
      throw new MakefileError(NOWHERE, 'has no target: there is nothing to make')
    }
  }

  /** Expanded text as normal and order-only prerequisites. */
  prerequisites(text: string): Pick<Rule, 'needs' | 'orderOnly'> {
    const [normal, orderOnly] = splitAt(text, '|')
    return { needs: this.names(normal), orderOnly: this.names(orderOnly ?? '') }
  }

  private names(text: string): string[] {
    // Text for a second expansion is split after it.
    if (text.includes('$') && this.rules.special.has('.SECONDEXPANSION')) return wordsIn(text)
    return this.withMembers(namesIn(text)).flatMap((name) => {
      if (name === '.WAIT' || name === '|') return []
      if (!isGlob(name) || name.includes('%') || unknownIn(name)) return name
      const found = this.expander.files?.glob(name) ?? []
      return found.length > 0 ? found : name
    })
  }

  /** `lib.a(x.o y.o)` is short for `lib.a(x.o) lib.a(y.o)`. */
  private withMembers(names: readonly string[]): string[] {
    const last = names.findLastIndex((name) => name.endsWith(')'))
    let archive = ''
    return names.flatMap((name, i) => {
      const opening = archive || i >= last ? '' : (/^[^()]+\((?=[^()]*$)/.exec(name)?.[0] ?? '')
      const prefix = archive || opening
      if (!prefix) return name
      this.expander.budget.charge('characters', prefix.length)
      archive = name.endsWith(')') ? '' : prefix
      const member = name.slice(opening.length).replace(/\)$/, '')
      return member ? `${prefix}${member})` : []
    })
  }

  private readFile(text: string, placeOf: (line: number) => Place): void {
    this.expander.budget.charge('input', text.length + 1)
    requireText(text, placeOf(1))
    this.read(text, placeOf)
  }

  private read(text: string, placeOf: (line: number) => Place): void {
    if (++this.nesting > NESTING_MAX)
      throw new MakefileError(placeOf(1), 'it includes or evaluates itself without end')
    this.open = null
    const lines = linesOf(text, placeOf)
    for (const line of lines) this.take(line, lines)
    this.open = null
    this.nesting--
  }

  private evaluate(code: string, place: Place, scope: Scope): void {
    const outer = this.variables.scope
    if (unknownIn(code) === code.trim()) this.expander.unknowns.requireKnown(code)
    this.variables.scope = scope
    this.read(code, () => place)
    this.variables.scope = outer
  }

  private take(line: Line, following: Iterator<Line>): void {
    const { place } = line
    const prefix = this.variables.global.get('.RECIPEPREFIX')?.value[0] ?? '\t'
    if (this.open && line.text.startsWith(prefix)) {
      if (this.conditions.holds && line.text.trim() !== '')
        this.takeRecipe(line.text.slice(1), place)
      return
    }
    const text = withoutComment(line.text).trimStart()
    if (text === '') return
    const assignment = assignmentIn(text) ?? definitionIn(text, place, following)
    if (!assignment && this.conditions.take(text, place)) return
    if (!this.conditions.holds) return
    if (assignment) this.assign(assignment, place)
    if (assignment || this.takeDirective(text, place)) this.open = null
    else this.takeRule(text, line)
  }

  private assign(assignment: Assignment, place: Place, target?: string): void {
    this.variables.assign(assignment, place, target, this.conditions.unknown)
  }

  private takeDirective(text: string, place: Place): boolean {
    const [word, rest] = firstWord(text)
    if (rest.startsWith(':')) return false
    const expanded = (): string => this.variables.expand(rest, place).trim()
    if (/^[-s]?include$/.test(word))
      for (const name of this.names(expanded())) this.include(name, word === 'include', place)
    else if (word === 'vpath') this.takeSearchPath(expanded())
    else if (word === 'undefine') this.variables.global.delete(expanded())
    else return word === 'export' || word === 'unexport'
    return true
  }

  private include(file: string, isRequired: boolean, place: Place): void {
    const { files, unknowns } = this.expander
    const text = files?.read(file) ?? null
    if (text !== null) {
      this.variables.assign(
        { name: 'MAKEFILE_LIST', operator: '+=', value: file, overrides: false },
        place,
      )
      this.readFile(text, (line) => ({ line, file }))
    } else if (/\.d$|depend|\.deps?\b/.test(file)) {
      // A compiler writes these; they list headers and define no variables.
      if (isRequired)
        unknowns.note(place, 'generated dependency files are missing, so they are ignored')
    } else if (isRequired) {
      const isOutside = files ? files.inside(file) === null : mayLeave(file)
      const [where, remedy] = isOutside
        ? ['outside the makefile’s folder', 'change the path']
        : files
          ? ['not in the makefile’s folder', 'put it there']
          : ['not available', 'open the whole folder']
      this.variables.missingInclude ||=
        unknownIn(file) ||
        unknowns.marker(
          place,
          `the included file ${quoteName(file)} is ${where}`,
          `${remedy}, or paste its text in`,
        )
    } else if (!files && !unknownIn(file))
      unknowns.note(
        place,
        `the optional file ${quoteName(file)} is not available, so it is ignored`,
      )
    else this.absentIncludes.set(file, place)
  }

  private takeSearchPath(text: string): void {
    const [pattern, ...directories] = wordsIn(text.replaceAll(':', ' '))
    if (pattern && directories.length > 0) this.searchPaths.push({ pattern, directories })
    else this.searchPaths = this.searchPaths.filter((each) => pattern && each.pattern !== pattern)
  }

  private takeRecipe(text: string, place: Place): void {
    const { unknown, inElse } = this.conditions
    const recipe = this.open?.recipe ?? []
    // With commands in both branches, the target has a recipe whichever holds.
    recipe.push({
      text: unknown || text,
      place,
      unknown: inElse && recipe.length > 0 ? '' : unknown,
    })
  }

  private takeRule(text: string, line: Line): void {
    const { place } = line
    const isLiteral = splitAt(text, ':')[1] !== null
    const expand = (part: string): string => (isLiteral ? this.variables.expand(part, place) : part)
    // A colon may come out of a variable, and a line of function calls may expand to nothing.
    const [left, tail] = splitAt(isLiteral ? text : this.variables.expand(text, place), ':')
    if (tail === null && wordsIn(left).every((word) => word === unknownIn(word))) return
    if (tail === null || line.text.startsWith('\t'))
      throw new MakefileError(place, this.syntaxProblem(line.text))
    const separator = left.endsWith('&') ? '&:' : tail.startsWith(':') ? '::' : ':'
    const targets = this.names(expand(left.replace(/&$/, '')))
    const right = tail.replace(/^:/, '')
    const assignment = assignmentIn(right)
    if (assignment) {
      for (const target of targets) this.assign(assignment, place, target)
      return
    }
    if (targets.length === 0 && !this.isRun && !this.variables.global.get(GOAL)?.value)
      this.expander.unknowns.note(
        place,
        `${quoteName(left.trim())} is empty, so a later rule gives the default goal; no environment variable is set here`,
      )
    const [written, command] = splitAt(right, ';')
    const [first, second] = splitAt(expand(written), ':')
    const { unknown } = this.conditions
    this.open = {
      targets,
      ...this.prerequisites(second ?? first),
      recipe: [],
      place,
      separator,
      stem: '',
      unknown,
    }
    this.rules.add(this.open, second === null ? null : (namesIn(first)[0] ?? ''))
    if (command !== null) this.takeRecipe(command, place)
    const goal = targets.find(
      (name) => !name.includes('%') && (name[0] !== '.' || name.includes('/')),
    )
    if (goal && !this.variables.global.get(GOAL)?.value)
      this.variables.global.set(GOAL, {
        value: unknown || goal.replace(/[ :]/g, '\\$&'),
        isSimple: true,
        origin: 'file',
      })
  }

  private syntaxProblem(text: string): string {
    if (text.startsWith('\t')) return 'a line that begins with a tab belongs to no rule'
    if (this.open && /^\s/.test(text))
      return 'a recipe’s line begins with a tab, and this one begins with spaces'
    if (/^[.!]\s*(?:if|include|for)/i.test(text))
      return `${quoteName(text)} is BSD make or NMAKE syntax; use a makefile for GNU make`
    return `${quoteName(text.trim())} is neither a rule, nor a variable, nor a recipe’s line`
  }
}

/** `define NAME` … `endef`, whose body is taken from `following`. */
function definitionIn(text: string, place: Place, following: Iterator<Line>): Assignment | null {
  const [word, rest] = firstWord(text.replace(MODIFIERS, ''))
  const head = word === 'define' && (assignmentIn(rest) ?? assignmentIn(`${rest} =`))
  if (!head) return null
  const body: string[] = []
  let depth = 1
  for (let next = following.next(); !next.done; next = following.next()) {
    const directive = /^ *(define|endef)(?:[\s#]|$)/.exec(next.value.text)?.[1]
    if (directive) depth += directive === 'define' ? 1 : -1
    if (depth === 0)
      return { ...head, value: body.join('\n'), overrides: text.startsWith('override') }
    body.push(next.value.text)
  }
  throw new MakefileError(place, 'the “define” has no “endef”')
}
