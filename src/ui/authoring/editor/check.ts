/** Checks a draft: first with the loader, then by a trial run, which finds bad arguments and endless loops. */
import known from 'virtual:known'
import { moment } from '../../../analysis/wording/numbers.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { Refused } from '../../../scenario/document/refusal.ts'
import type { UpgradedScenario } from '../../../scenario/upgrade/scenario.ts'
import type { RunSummary } from '../../../simulation/trace/setup.ts'
import type { SimulationClient } from '../../../worker/client.ts'
import { HOST_LIMITS, loadDocument } from '../../store/links/own-document.ts'
import { endedWords } from '../../views/transport/end-reason.ts'
import { type Problem, problemAt, scriptFailures } from './problem.ts'

export type Verdict =
  | ({ readonly ok: true } & UpgradedScenario)
  | { readonly ok: false; readonly problem: Problem; readonly others?: readonly Problem[] }

/** The simulator's own budget takes minutes to use up, which is too long to wait after each edit. */
export const PREVIEW_RECORDS_MAX = 1_000_000

export function loadDraft(text: string): Verdict {
  const load = loadDocument(text, { hosts: HOST_LIMITS.file }, known)
  if (load.ok) return load
  const located = ({ place, sentence }: Refused): Problem => problemAt(text, place, sentence)
  return { ok: false, problem: located(load), others: load.others?.map(located) ?? [] }
}

function endError(text: string, summary: RunSummary): Problem | null {
  const { endReason } = summary
  if (endReason === 'quiescent' || endReason === 'time') return null
  const words = endedWords(summary)
  if (endReason === 'eventsAtOneInstant')
    return (
      scriptFailures(text, summary, 'error').at(-1) ?? problemAt(text, 'processes', `${words}.`)
    )
  if (endReason === 'eventBudget')
    return problemAt(text, 'until', `${words}. Set an earlier end in “until”.`)
  return problemAt(text, 'processes', `${words}: ${endReason}`)
}

/** Only a warning: the run may be meant to be long, and it still opens as a lesson. */
function tooLong(text: string, simulatedNs: number): Problem {
  const sentence = `The run is too long to preview: it has over a million records after ${moment(simulatedNs)}. Look for a loop that never ends, or set an earlier end in “until”.`
  return problemAt(text, 'until', sentence, 'warning')
}

/** Returns a function that cancels the check. */
export function checkDraft(
  text: string,
  simulator: Pick<SimulationClient, 'run'>,
  report: (verdict: Verdict) => void,
): () => void {
  const loaded = loadDraft(text)
  if (!loaded.ok) {
    report(loaded)
    return () => undefined
  }
  // A cancelled run may still answer.
  let wanted = true
  const finish = (problem: Problem | null): void => {
    if (wanted) report(problem ? { ok: false, problem } : loaded)
    wanted = false
  }
  const { document } = loaded
  const cancel = simulator.run(
    { document, inputs: defaultInputs(document), level: 'everything' },
    {
      chunk: ({ first, count, simulatedNs }) => {
        if (!wanted || first + count <= PREVIEW_RECORDS_MAX) return undefined
        finish(tooLong(text, simulatedNs))
        cancel()
        return undefined
      },
      done: (summary) => finish(endError(text, summary)),
      failed: (sentence, place) => finish(problemAt(text, place ?? '', sentence)),
      died: (_what, _ns, last) => {
        if (last) finish(problemAt(text, '', 'The simulator stopped while running this scenario.'))
      },
    },
  )
  return () => {
    wanted = false
    cancel()
  }
}
