/** The heading of an explanation's step. */

import { rulesIn } from '../../../simulation/trace/run-rules.ts'
import type { AppState } from '../../store/app-state.ts'
import { experimentIndex, explanationHere, isAtResult } from '../../store/changes/experiment.ts'
import { demonstrationHere, placeOf } from '../../store/modes/mode.ts'
import { sceneHere } from '../../store/modes/shell.ts'

export function experimentProgress(state: AppState): string {
  const demonstration = demonstrationHere(state)
  if (demonstration) {
    const rule = rulesIn(state.run?.setup.rules).find(({ id }) => id === demonstration.rule)
    const name = rule ? `rule ${rule.number}` : 'the rule'
    return demonstration.kind === 'example' ? `An example of ${name}` : `Why is ${name} needed?`
  }
  const count = explanationHere(state)?.steps.length ?? 0
  const name =
    sceneHere(state)?.label ?? (placeOf(state) === 'sandbox' ? 'Your Sandbox' : 'Your experiment')
  if (count < 2) return name
  return `${name} · ${isAtResult(state) ? 'Result' : `Step ${experimentIndex(state) + 1} of ${count}`}`
}
