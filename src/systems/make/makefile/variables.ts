/** Assignments: global, per target and per pattern. */
import { automatic, type Expander, type Scope, type Variable } from './expand.ts'
import { stemOf } from './functions.ts'
import { findOutside } from './lines.ts'
import type { Place } from './makefile-error.ts'
import { type Unknowns, unknownIn } from './unknowns.ts'

export interface Assignment {
  readonly name: string
  readonly operator: string
  readonly value: string
  readonly overrides: boolean
}

/** A target for which another is built. */
export interface Dependent {
  readonly name: string
  readonly parent?: Dependent | undefined
}

/** What the automatic variables are made of. */
export interface Automatics {
  readonly stem: string
  /** The normal prerequisites, with repetitions. */
  readonly listed: readonly string[]
  readonly orderOnly?: readonly string[]
  /** Those that are newer than the target; by default all. */
  readonly newer?: readonly string[] | undefined
  /** `$<`, if it is not the first prerequisite. */
  readonly first?: string | undefined
}

function automaticValue(name: string, target: string, automatics: Automatics): string {
  const { stem, listed, orderOnly = [], newer = listed, first = listed[0] ?? '' } = automatics
  const words = { '@': [target], '<': [first], '*': [stem], '|': orderOnly, '?': newer }[name]
  return (name === '+' ? listed : [...new Set(words ?? listed)]).join(' ')
}

const DEFAULTS = {
  CC: 'cc',
  CXX: 'g++',
  AS: 'as',
  AR: 'ar',
  LD: 'ld',
  RM: 'rm -f',
  YACC: 'yacc',
  LEX: 'lex',
  MAKE: 'make',
  MAKE_VERSION: '4.3',
  MAKELEVEL: '0',
  SHELL: '/bin/sh',
  CURDIR: '$(abspath .)',
  PWD: '$(abspath .)',
  // Makefiles test these to refuse an old make.
  '.RECIPEPREFIX': '',
  '.FEATURES':
    'target-specific order-only second-expansion else-if shortest-stem undefine oneshell nocomment grouped-target archives jobserver output-sync',
}
export const MODIFIERS = /^\s*(?:(?:export|override|private)\s+(?=[^\s:+?!=]))*/

export function assignmentIn(line: string): Assignment | null {
  const modifiers = MODIFIERS.exec(line)?.[0] ?? ''
  const text = line.slice(modifiers.length)
  const end = findOutside(text, ':=;')
  if (end < 1) return null
  const at = '+?!'.includes(text[end - 1] as string) ? end - 1 : end
  const operator = /^(?:[+?!]|:{0,3})=/.exec(text.slice(at))?.[0]
  const name = text.slice(0, at).trim()
  if (!operator || findOutside(name, ' \t') >= 0) return null
  return {
    name,
    operator,
    value: text.slice(at + operator.length).trimStart(),
    overrides: modifiers.includes('override'),
  }
}

export class Variables {
  readonly global = new Map<string, Variable>()
  /** The marker of a missing included file, which might define any variable that looks undefined. */
  missingInclude = ''
  /** `$(eval)` replaces it while it runs, to keep the variables of `foreach` and `call` visible. */
  scope: Scope = (name) =>
    this.global.get(name) ?? (this.missingInclude ? automatic(this.missingInclude) : undefined)
  /** By variable, then by target or pattern. */
  private readonly byTarget = new Map<string, Map<string, Variable>>()
  private readonly byPattern = new Map<string, Map<string, Variable>>()
  private readonly expander: Expander
  readonly unknowns: Unknowns

  constructor(
    expander: Expander,
    given: ReadonlyMap<string, string>,
    defaults: Record<string, string>,
  ) {
    this.expander = expander
    this.unknowns = expander.unknowns
    for (const [name, value] of Object.entries({ ...DEFAULTS, ...defaults }))
      this.global.set(name, { value, isSimple: false, origin: 'default' })
    for (const [name, value] of given)
      this.global.set(name, { value, isSimple: false, origin: 'command line' })
  }

  expand(text: string, place: Place): string {
    return this.expander.expand(text, this.scope, place)
  }

  /** The value of one of make's own settings, such as VPATH. */
  setting(name: string): string {
    const found = this.global.get(name)
    return found ? this.expand(`$(${name})`, found.place ?? { line: 0 }).trim() : ''
  }

  /** `condition` is the marker of an unknown value that decides whether the line counts. */
  assign(assignment: Assignment, place: Place, target?: string, condition = ''): void {
    const { operator, overrides } = assignment
    const { budget, unknowns } = this.expander
    budget.charge('definitions', 1)
    const name = unknowns.requireKnown(this.expand(assignment.name, place)).trim()
    if (name === '.EXTRA_PREREQS')
      unknowns.note(place, `${name} is ignored; list those files as prerequisites instead`)
    const table = target === undefined ? this.global : this.tableFor(name, target)
    const before = table.get(target ?? name) ?? this.global.get(name)
    const isFixed = before?.origin === 'command line' || before?.origin === 'override'
    // A variable that was set under an unknown condition may still be undefined.
    const doubt = condition || (operator === '?=' ? unknownIn(before?.value ?? '') : '')
    if ((isFixed && !overrides) || (operator === '?=' && before && !unknownIn(before.value))) return
    const appends = operator === '+=' && before
    const isSimple = appends ? before.isSimple : operator.startsWith(':')
    const kept = appends ? null : ((before ?? this.scope(name))?.value ?? '')
    const isLiteral = operator !== '!=' && !`${kept}${assignment.value}`.includes('$')
    let written = assignment.value
    if (doubt) written = unknowns.choice(doubt, isLiteral ? [kept, written] : undefined)
    else if (operator === '!=') written = unknowns.command(place, 'the command after “!=”')
    const added = isSimple ? this.expand(written, place) : written
    const value = appends && before.value ? before.value + (added && ` ${added}`) : added
    // Messages about a function call name the line that holds it.
    const source =
      appends && !/\$[({](?:shell|wildcard)/.test(added) ? (before.place ?? place) : place
    table.set(target ?? name, {
      value,
      isSimple,
      origin: overrides ? 'override' : 'file',
      place: source,
    })
  }

  private tableFor(name: string, target: string): Map<string, Variable> {
    const tables = target.includes('%') ? this.byPattern : this.byTarget
    const table = tables.get(name) ?? new Map<string, Variable>()
    tables.set(name, table)
    return table
  }

  /** A target's automatic variables, then its own, those of the targets that it is built for, and the global ones. */
  scopeOf({ name: target, parent }: Dependent, automatics: Automatics): Scope {
    return (name) => {
      if (/^[@<^+?*][DF]$/.test(name)) {
        const value =
          name[1] === 'F' ? `$(notdir $${name[0]})` : `$(patsubst %/,%,$(dir $${name[0]}))`
        return { ...automatic(value), isSimple: false }
      }
      if (/^[@<^+?*|]$/.test(name)) return automatic(automaticValue(name, target, automatics))
      let found = this.specific(name, target)
      // MS is the time of one recipe, so prerequisites do not inherit it.
      const inherits = name !== 'MS' && (this.byTarget.has(name) || this.byPattern.has(name))
      for (let above = parent; inherits && above && !found; above = above.parent) {
        this.expander.budget.charge('matches', 1)
        found = this.specific(name, above.name)
      }
      return found ?? this.global.get(name)
    }
  }

  private specific(name: string, target: string): Variable | undefined {
    const own = this.byTarget.get(name)?.get(target)
    if (own) return own
    const patterns = [...(this.byPattern.get(name) ?? [])]
    this.expander.budget.charge('matches', patterns.length)
    return patterns.findLast(([pattern]) => stemOf(pattern, target) !== null)?.[1]
  }
}
