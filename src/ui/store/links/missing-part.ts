/** Names the part of a lesson that a link asks for, if this version lacks it. The rest of the link still opens. */
import { nearest } from '../../../base/nearest.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { MAY_BE_NEWER } from '../../../scenario/document/refusal.ts'
import { declaredRules } from '../../../scenario/document/rules/rule-runs.ts'
import { stepIndex } from '../../../scenario/document/story/active-steps.ts'
import { pageIndex } from '../../../scenario/document/story/pages.ts'
import type { LinkState } from '../../../sharing/links/state.ts'
import { demonstrationInputs } from '../changes/demonstration-inputs.ts'

type Parts = Pick<LinkState, 'page' | 'demonstration'>

function missingPart(document: ScenarioDocument, { page, demonstration }: Parts): string {
  if (page && pageIndex(document, page) < 0) return `step “${page.step}”, so it opens at its start`
  if (page?.question && stepIndex(document, page.question) < 0) return `question “${page.question}”`
  if (!demonstration || demonstrationInputs(document, demonstration, null)) return ''
  const { rule } = demonstration
  const ids = declaredRules(document).map(({ id }) => id)
  return ids.includes(rule)
    ? `run that shows why the rule “${rule}” is needed`
    : `rule “${rule}”${nearest(rule, ids)}`
}

/** Empty if nothing is missing. */
export function missingPartNotice(document: ScenarioDocument, link: Parts): string {
  const part = missingPart(document, link)
  return part && `This lesson has no ${part}. ${MAY_BE_NEWER}`
}
