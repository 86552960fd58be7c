/** Expands `$(NAME)`, `${NAME}`, `$X`, `$(OBJECTS:.o=.c)` and function calls. */
import { type Files, mayLeave, resolvePath } from './folder.ts'
import { FUNCTIONS, wordsIn } from './functions.ts'
import { Budget, growthError, TEXT_MAX } from './limits.ts'
import { findClosingBracket, splitArguments } from './lines.ts'
import { MakefileError, type Place, quoteName } from './makefile-error.ts'
import { type Unknowns, unknownIn } from './unknowns.ts'

export interface Variable {
  readonly value: string
  /** Expanded when assigned, as by `:=`. */
  readonly isSimple: boolean
  readonly origin: 'default' | 'file' | 'command line' | 'override' | 'automatic'
  readonly place?: Place
}
export type Scope = (name: string) => Variable | undefined
export const automatic = (value: string): Variable => ({
  value,
  isSimple: true,
  origin: 'automatic',
})

/** What functions with side effects ask of the parser. */
export interface Effects {
  evaluate(text: string, place: Place, scope: Scope): void
  fail(message: string, place: Place): void
}

interface Context {
  readonly scope: Scope
  /** The line being expanded. */
  readonly place: Place
  /** The line on which the current text was written. */
  readonly source: Place
}

const DEPTH_MAX = 200
const REFERENCES_PER_LINE = 150_000
/** The most arguments of each function that is not in FUNCTIONS. */
const ARITY: ReadonlyMap<string, number> = new Map([
  ['if', 3],
  ['foreach', 3],
  ...wordsIn('and or call').map((name) => [name, Number.POSITIVE_INFINITY] as const),
  ...wordsIn(
    'shell guile file let intcmp wildcard realpath abspath value origin flavor eval error warning info',
  ).map((name) => [name, 1] as const),
])

export class Expander {
  readonly budget = new Budget()
  readonly unknowns: Unknowns
  /** The texts of `$(info)`, if the recipes are run. */
  readonly printed: string[] = []
  readonly files: Files | null
  private readonly effects: Effects
  private depth = 0
  private references = 0

  constructor(files: Files | null, unknowns: Unknowns, effects: Effects) {
    this.unknowns = unknowns
    this.files = files
    this.effects = effects
  }

  expand(text: string, scope: Scope, place: Place): string {
    if (this.depth === 0) this.references = 0
    return this.text(text, { scope, place, source: place })
  }

  /** The matching names, or a marker if they cannot be known. */
  private wildcard(pattern: string, place: Place, what = 'the wildcard'): string[] {
    const isInside = this.files ? this.files.inside(pattern) !== null : !mayLeave(pattern)
    if (isInside && this.files?.canMatch(pattern)) return this.files.glob(pattern)
    const cause = isInside ? 'has no folder to look in' : 'looks outside the makefile’s folder'
    const remedy = `write the names out${isInside ? ', or open the whole folder' : ''}`
    return [this.unknowns.marker(place, `${what} ${quoteName(pattern)} ${cause}`, remedy)]
  }

  private absolute(name: string, place: Place): string {
    const { files, unknowns } = this
    if (name.startsWith('/')) return resolvePath('', name)
    if (!files)
      return unknowns.marker(
        place,
        'the folder’s path is not known',
        'open the whole folder, or write the path out',
      )
    const path = files.absolute(name)
    if (!files.folder.path || files.inside(name) === null)
      unknowns.note(
        place,
        `the real path of ${quoteName(name)} is not known, so it is taken as ${quoteName(path)}`,
      )
    return path
  }

  /** Nothing if the file is missing. An extract without the folder's name does not record missing files. */
  private real(name: string, place: Place): string[] {
    const isAssumed =
      /^[./]+$/.test(name) || (this.files?.folder.path === '' && !this.files.canMatch(name))
    const found = isAssumed ? [name] : this.wildcard(name, place, '$(realpath …) of')
    return found.map((each) => unknownIn(each) || this.absolute(each, place))
  }

  private text(text: string, context: Context): string {
    const { place } = context
    this.budget.charge('characters', text.length, place)
    if (!text.includes('$')) return text
    if (++this.depth > DEPTH_MAX) throw new MakefileError(place, 'a variable refers to itself')
    let out = ''
    let at = 0
    for (let dollar = text.indexOf('$'); dollar >= 0; dollar = text.indexOf('$', at)) {
      const next = text[dollar + 1] ?? '$'
      const open = next === '(' || next === '{'
      const end = open ? findClosingBracket(text, dollar + 1) : dollar + 1
      if (end < 0) throw new MakefileError(context.source, `${quoteName(`$${next}`)} is not closed`)
      out += text.slice(at, dollar)
      out += next === '$' ? '$' : this.reference(open ? text.slice(dollar + 2, end) : next, context)
      if (out.length > TEXT_MAX) throw growthError(place)
      at = end + 1
    }
    this.depth--
    return out + text.slice(at)
  }

  private value(name: string, context: Context): string {
    const found = context.scope(name)
    if (!found) return ''
    if (found.isSimple) this.budget.charge('characters', found.value.length, context.place)
    const value = found.isSimple
      ? found.value
      : this.text(found.value, { ...context, source: found.place ?? context.source })
    return found.origin === 'automatic' ? value : this.unknowns.heldBy(name, value)
  }

  private reference(body: string, context: Context): string {
    this.budget.charge('references', 1, context.place)
    if (++this.references > REFERENCES_PER_LINE) throw growthError(context.place)
    const [head = '', called = ''] = /^([a-z-]+)\s+/.exec(body) ?? []
    const arity = FUNCTIONS.get(called)?.most ?? ARITY.get(called)
    if (arity) return this.control(called, splitArguments(body.slice(head.length), arity), context)
    const name = this.text(body, context)
    const [, of, from = '', to = ''] = /^([^:\s]+):([^=]*)=(.*)$/.exec(name) ?? []
    if (of === undefined) return unknownIn(name) || this.value(name.trim(), context)
    const stem = from.includes('%') ? '' : '%'
    return this.apply(
      'patsubst',
      [stem + from, stem + to, unknownIn(of) || this.value(of, context)],
      context,
    )
  }

  /** Functions that decide which of their arguments are expanded. */
  private control(name: string, args: readonly string[], context: Context): string {
    const [first = '', second = '', third = ''] = args
    const expand = (text: string): string => this.text(text, context)
    // Skipping an $(eval) could drop rules unnoticed.
    const undecided = (text: string): string =>
      unknownIn(/\$[({]eval\s/.test(args.join()) ? this.unknowns.requireKnown(text) : text)
    switch (name) {
      case 'shell':
        return this.unknowns.shell(context.source, first.trim())
      case 'guile':
      case 'file':
        return this.unknowns.command(context.source, `$(${name} …)`)
      case 'let':
      case 'intcmp':
        return this.unknowns.marker(
          context.source,
          `$(${name} …) is not supported`,
          'write its result out',
        )
      case 'info':
      case 'warning':
        if (!this.unknowns.isRun) return ''
        if (name === 'warning') this.unknowns.note(context.source, '$(warning …) cannot be shown')
        this.printed.push(expand(first))
        return ''
      case 'if': {
        const test = this.unknowns.map([expand(first.trim())], ([text]) => (text ? 'true' : ''))
        return undecided(test) || expand(test === '' ? third : second)
      }
      case 'and':
      case 'or': {
        let last = ''
        for (const each of args) {
          last = expand(each.trim())
          if (unknownIn(last)) return undecided(last)
          if ((last === '') === (name === 'and')) break
        }
        return last
      }
      case 'foreach': {
        const list = expand(second)
        return undecided(list) || this.foreach(expand(first).trim(), wordsIn(list), third, context)
      }
      default:
        return this.apply(name, args.map(expand), context)
    }
  }

  private foreach(
    variable: string,
    words: readonly string[],
    body: string,
    context: Context,
  ): string {
    this.budget.charge('references', words.length, context.place)
    return words
      .map((word) => {
        const scope: Scope = (name) => (name === variable ? automatic(word) : context.scope(name))
        return this.text(body, { ...context, scope })
      })
      .join(' ')
  }

  private call(args: readonly string[], context: Context): string {
    const called = (args[0] ?? '').trim()
    if (FUNCTIONS.has(called) || called === 'wildcard')
      return this.apply(called, args.slice(1), context)
    const scope: Scope = (name) =>
      /^\d+$/.test(name) ? automatic(args[Number(name)] ?? '') : context.scope(name)
    return unknownIn(called) || this.value(called, { ...context, scope })
  }

  private apply(name: string, args: readonly string[], context: Context): string {
    const { place, source, scope } = context
    const [first = ''] = args
    const all = args.join('')
    this.budget.charge('characters', all.length, place)
    if (name === 'call') return this.call(args, context)
    if (name === 'eval' || name === 'error') {
      if (name === 'eval') this.effects.evaluate(first, place, scope)
      else this.effects.fail(first, source)
      return ''
    }
    const work = FUNCTIONS.get(name)
    if (unknownIn(all))
      return work
        ? this.unknowns.map(args, (each) => this.apply(name, each, context))
        : unknownIn(all)
    if (work && args.length < work.least)
      throw new MakefileError(source, `$(${name} …) needs ${work.least} arguments`)
    this.budget.charge('characters', work?.grows?.(args) ?? 0, place)
    const result = work ? work.of(args) : this.lookUp(name, first, context)
    if (!work) this.budget.charge('characters', result.length, place)
    return result
  }

  private lookUp(name: string, text: string, { scope, source }: Context): string {
    const forEach = (work: (word: string) => string | string[]): string =>
      wordsIn(text).flatMap(work).join(' ')
    if (name === 'abspath') return forEach((word) => this.absolute(word, source))
    if (name === 'realpath') return forEach((word) => this.real(word, source))
    if (name === 'wildcard') return forEach((word) => this.wildcard(word, source))
    const found = scope(text)
    if (name === 'value') return found?.value ?? ''
    if (!found) return 'undefined'
    if (name === 'origin') return found.origin
    return found.isSimple ? 'simple' : 'recursive'
  }
}
