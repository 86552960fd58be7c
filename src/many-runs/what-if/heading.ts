/** A line's heading, where the evidence of its result would describe only one of a window's runs, or only half of the outcome. */

import { fewOrCounted } from '../../base/words.ts'
import { type Ending, OWN_LOSS } from '../../explanation/ending.ts'
import type { Verdict } from '../../explanation/explanation.ts'
import { NO_CHANGE } from '../../explanation/headline.ts'
import type { FaultOutcome } from './results/windows.ts'

type Told = Pick<FaultOutcome, 'title'> & { readonly verdict: Verdict }
type Headed = Pick<FaultOutcome, 'kind' | 'evidence' | 'heading'>

export function headed(ending: Ending, { verdict, title }: Told): Headed {
  const { result, evidence, kind, alsoWaiting = [] } = ending
  // Which of the machines that wait gives the evidence depends on the instant of the fault.
  if (alsoWaiting.length > 0) {
    const others = fewOrCounted(alsoWaiting, 'other machines')
    const heading = `${evidence}; ${others} also ${alsoWaiting.length === 1 ? 'waits' : 'wait'}`
    return { kind, heading, evidence: '' }
  }
  if (ending.isInherited && verdict !== 'violation')
    return { kind: `${kind} inherited`, evidence: `${evidence}, with or without this fault` }
  // What the crashed machine has asked for may still be carried out, and so it is not called lost.
  if (kind === OWN_LOSS) {
    const heading = 'The crashed machine does not finish its work, but the others finish theirs'
    return { kind, heading, evidence }
  }
  // If a fault changes nothing, the operation that it strikes would seem to be singled out on every machine's row.
  if (result === 'ok' && verdict === 'no effect' && (title === evidence || title === NO_CHANGE))
    return { kind: verdict, heading: 'No operation is affected', evidence: '' }
  // The evidence would be a result from before the fault.
  if (result === 'ok' && title === NO_CHANGE) return { kind: title, evidence: '' }
  return { kind: kind || verdict, evidence }
}
