/** Where a file has its rules, as refusals and warnings name them. */
import type { ScenarioDocument } from '../document.ts'
import { quoteValue } from '../refusal.ts'
import type { Rule, RuleNeed } from '../schema/rule-schema.ts'

export interface RuleInFile {
  readonly rule: Rule
  readonly place: string
  /** Its need, and the former ones. */
  readonly needs: readonly { readonly need: RuleNeed; readonly place: string }[]
}

export const placedRules = ({ rules }: ScenarioDocument): RuleInFile[] =>
  (rules?.roles ?? []).flatMap((role, i) =>
    role.rules.map((rule, j) => {
      const place = `rules: roles[${i}]: rules[${j}] ${quoteValue(rule.id)}`
      const current = rule.need ? [{ need: rule.need, place: `${place}: need` }] : []
      const former = (rule.formerNeeds ?? []).map((need, k) => ({
        need,
        place: `${place}: formerNeeds[${k}]`,
      }))
      return { rule, place, needs: [...current, ...former] }
    }),
  )
