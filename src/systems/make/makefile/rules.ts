/** The rule database: explicit, static pattern, double-colon and pattern rules, and the special targets. */
import type { Expander } from './expand.ts'
import { stemOf, withStem, wordsIn } from './functions.ts'
import type { Line } from './lines.ts'
import { MakefileError, type Place, quoteName } from './makefile-error.ts'
import { unknownIn } from './unknowns.ts'

export interface Rule {
  readonly targets: readonly string[]
  readonly needs: readonly string[]
  readonly orderOnly: readonly string[]
  /** Shared by all targets of one line, and filled as the following lines are read. */
  readonly recipe: RecipeLine[]
  readonly place: Place
  readonly separator: ':' | '::' | '&:'
  /** What `%` matched. */
  readonly stem: string
  /** The marker of the unknown condition that the rule is under, or ''. */
  readonly unknown: string
}
export interface RecipeLine extends Line {
  readonly unknown: string
}

const SUFFIXES =
  '.out .a .ln .o .c .cc .C .cpp .p .f .F .m .r .y .l .s .S .mod .def .h .info .dvi .tex .texi .w .sh .el'

const SPECIAL: ReadonlySet<string> = new Set(
  wordsIn(`.PHONY .SUFFIXES .DEFAULT .PRECIOUS .INTERMEDIATE .SECONDARY .SECONDEXPANSION .DELETE_ON_ERROR
    .IGNORE .LOW_RESOLUTION_TIME .SILENT .EXPORT_ALL_VARIABLES .NOTPARALLEL .ONESHELL .POSIX`),
)

export class Rules {
  readonly explicit = new Map<string, Rule[]>()
  readonly patterns: Rule[] = []
  readonly special = new Map<string, Rule>()
  readonly phony = new Set<string>()
  readonly suffixes = new Set(wordsIn(SUFFIXES))
  /** Every explicit target and prerequisite. */
  readonly mentioned = new Set<string>()
  readonly unknownTargets = new Set<string>()
  private readonly expander: Expander

  constructor(expander: Expander) {
    this.expander = expander
  }

  add(rule: Rule, staticPattern: string | null): void {
    const { budget } = this.expander
    const { targets, needs, orderOnly } = rule
    budget.charge('definitions', targets.length)
    budget.charge('prerequisites', targets.length * (needs.length + orderOnly.length))
    for (const name of targets) if (unknownIn(name)) this.unknownTargets.add(name)
    if (staticPattern === null && targets.some((name) => name.includes('%'))) {
      this.patterns.push(rule)
      return
    }
    for (const name of targets) {
      if (SPECIAL.has(name)) this.addSpecial(name, rule)
      else if (!unknownIn(name))
        this.addExplicit(
          name,
          staticPattern === null ? rule : this.instance(rule, staticPattern, name),
        )
    }
  }

  private addSpecial(name: string, rule: Rule): void {
    this.special.set(name, rule)
    if (name === '.PHONY') for (const each of rule.needs) this.phony.add(each)
    if (name !== '.SUFFIXES') return
    if (rule.needs.length === 0) this.suffixes.clear()
    for (const each of rule.needs) this.suffixes.add(each)
  }

  private addExplicit(name: string, rule: Rule): void {
    const rules = this.explicit.get(name) ?? []
    if (!rules[0]) this.expander.budget.charge('files', 1)
    else if ((rules[0].separator === '::') !== (rule.separator === '::'))
      throw new MakefileError(rule.place, `${quoteName(name)} has both : and :: rules`)
    rules.push(rule)
    this.explicit.set(name, rules)
    for (const each of [name, ...rule.needs, ...rule.orderOnly]) this.mentioned.add(each)
  }

  private instance(rule: Rule, pattern: string, name: string): Rule {
    if (unknownIn(pattern)) return { ...rule, unknown: unknownIn(pattern) }
    if (!pattern.includes('%'))
      throw new MakefileError(
        rule.place,
        `what stands between two colons is a pattern with a %, and ${quoteName(pattern)} has none`,
      )
    const stem = stemOf(pattern, name)
    if (stem === null) {
      this.expander.unknowns.note(
        rule.place,
        `${quoteName(name)} does not match the pattern ${quoteName(pattern)}`,
      )
      return { ...rule, needs: [], orderOnly: [] }
    }
    const fill = (word: string): string => {
      this.expander.budget.charge('characters', word.length + stem.length)
      return withStem(word, stem)
    }
    return { ...rule, stem, needs: rule.needs.map(fill), orderOnly: rule.orderOnly.map(fill) }
  }
}
