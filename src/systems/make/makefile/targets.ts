/** Decides how each name is made, by merging its explicit rules with an implicit one. */
import { stemOf } from './functions.ts'
import { ImplicitRules, looksLikeSource } from './implicit.ts'
import { MakefileError, NOWHERE, type Place, quoteName } from './makefile-error.ts'
import type { Makefile } from './parse.ts'
import type { RecipeLine, Rule } from './rules.ts'
import { possibleNames } from './unknowns.ts'
import type { Automatics, Dependent } from './variables.ts'

export const MAKEFILE_NAME = 'Makefile'

export interface Target extends Dependent, Automatics {
  readonly place: Place
  readonly recipe: readonly RecipeLine[]
  readonly needs: readonly string[]
  readonly orderOnly: readonly string[]
  /** The key of the preceding double-colon rule, which runs first. */
  readonly previous?: string
}

export class Targets {
  /** Sources that were not seen, and are assumed to exist. */
  readonly assumed: string[] = []
  /** For the further outputs of a recipe, the target under which it runs. */
  readonly madeWith = new Map<string, string>()
  private readonly makefile: Makefile
  private readonly implicit: ImplicitRules

  constructor(makefile: Makefile) {
    this.makefile = makefile
    this.implicit = new ImplicitRules(makefile)
  }

  /** `key` is a name, or `name\nN` for one of its earlier double-colon rules. */
  resolve(key: string, parent: Target | null): Target {
    const [name = '', part] = key.split('\n')
    if (name === MAKEFILE_NAME && !this.makefile.isRun) return this.merge(name, [])
    this.requireKnown(name)
    const rules = this.makefile.rules.explicit.get(name) ?? []
    if (rules[0]?.separator !== '::') return this.fromRules(name, rules, parent)
    const index = Number(part ?? rules.length - 1)
    const target = this.fromRules(name, rules.slice(index, index + 1), parent)
    return index > 0 ? { ...target, previous: `${name}\n${index - 1}` } : target
  }

  private requireKnown(name: string): void {
    const { expander, rules } = this.makefile
    expander.unknowns.requireKnown(name)
    expander.budget.charge('matches', rules.unknownTargets.size)
    for (const target of rules.unknownTargets)
      if (stemOf(possibleNames(target), name) !== null) expander.unknowns.requireKnown(target)
  }

  private fromRules(name: string, written: readonly Rule[], parent: Target | null): Target {
    const { phony, special } = this.makefile.rules
    // GNU make puts the rule with the recipe first, and expands them in that order.
    const main = written.findLast(({ recipe }) => recipe.length > 0)
    const rules = main ? [main, ...written.filter((rule) => rule !== main)] : [...written]
    for (const [i, rule] of rules.entries()) rules[i] = this.implicit.expanded(rule, name, rules)
    const sibling = this.madeWith.get(name)
    if (sibling) {
      const target = this.merge(name, rules)
      return { ...target, needs: [...new Set([sibling, ...target.needs])] }
    }
    const own = main && rules[0]
    if (own?.separator === '&:') this.group(name, own)
    if (own || phony.has(name)) return this.merge(name, rules, own)
    const path = this.implicit.locate(name)
    const fallback = special.get('.DEFAULT')
    const isDefault = fallback?.recipe.length && rules.length === 0 && !this.implicit.isSource(name)
    const { isRun } = this.makefile
    const mayGuess =
      !path &&
      !isRun &&
      (parent || rules.length > 0) &&
      !(isDefault && this.makefile.expander.files)
    const implicit = this.implicit.find(name) ?? (mayGuess ? this.implicit.guess(name) : undefined)
    if (implicit) this.group(name, implicit)
    if (implicit || rules.length > 0) return this.merge(name, rules, implicit)
    if (path) return this.merge(path, [])
    if (isDefault)
      return { ...this.merge(name, [], { ...fallback, needs: [], orderOnly: [] }), first: name }
    // An earlier recipe may still create it.
    if (isRun) return this.merge(name, [])
    if (parent && (looksLikeSource(name) || /^\.{0,2}\//.test(name))) {
      this.assumed.push(name)
      return this.merge(name, [])
    }
    if (!parent) throw new MakefileError(NOWHERE, `has no rule for ${quoteName(name)}`)
    throw new MakefileError(
      parent.place,
      `no rule makes ${quoteName(name)}, which ${quoteName(parent.name)} needs`,
    )
  }

  private group(name: string, { targets }: Rule): void {
    for (const each of targets) if (each !== name) this.madeWith.set(each, name)
  }

  /** The prerequisites of the rule with the recipe come first. */
  private merge(name: string, rules: readonly Rule[], main?: Rule): Target {
    const { unknowns } = this.makefile.expander
    const all = main ? [main, ...rules.filter((rule) => rule !== main)] : rules
    for (const rule of all) unknowns.requireKnown(rule.unknown)
    const recipe = main?.recipe.some(({ text }) => text.trim() !== '') ? main.recipe : []
    if (recipe.every(({ unknown }) => unknown)) unknowns.requireKnown(recipe[0]?.unknown ?? '')
    const listed = all.flatMap((rule) => rule.needs)
    const needs = new Set(listed)
    const orderOnly = [...new Set(all.flatMap((rule) => rule.orderOnly))].filter(
      (each) => !needs.has(each),
    )
    const place = (rules.find((rule) => rule === main) ?? rules[0] ?? main)?.place ?? NOWHERE
    const suffix = name.slice(name.lastIndexOf('.'))
    const stem =
      main?.stem || (this.makefile.rules.suffixes.has(suffix) ? name.slice(0, -suffix.length) : '')
    return { name, place, stem, recipe, listed, needs: [...needs], orderOnly }
  }
}
