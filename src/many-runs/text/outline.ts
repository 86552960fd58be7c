/** What must stay the same when an action is written with another instant: the results, and the order of what is drawn. */
import { injectedIn } from '../../analysis/lesson/records.ts'
import { byRecord } from '../../analysis/lesson/sorted.ts'
import { actionResults } from '../../analysis/sandbox/action-results.ts'
import { routineOf } from '../../analysis/sandbox/routine.ts'
import { actsOn } from '../../simulation/trace/actions.ts'
import { finalRestNs } from './rest.ts'
import type { Past, TextRuns } from './text-runs.ts'

/** A disk's rotation makes the same work a little shorter or longer at another instant. */
const withoutTimes = (words: string): string => words.replace(/[\d.,]+\s(?:[nµm]?s|min)\b/g, '')

export function outlineOf(runs: TextRuns, past: Past): Promise<string> {
  return runs.ask(past, ['outline', past.latestNs], (run) => {
    const { model, summary, interventions } = run
    const time = finalRestNs(runs.document, run, past.latestNs)
    const end = { prefix: model.trace.prefix({ time, ordinal: -1 }), isSettled: true }
    const [routine, results] = [routineOf(model), actionResults(run, model)]
    const drawn = model.unfolded.all
      .filter((item) => item.at < end.prefix && routine.get(item) !== 'background')
      .map(({ at, node, label, arrivals }) => {
        const fates = arrivals.map(({ to, lost = '' }) => `${to.id} ${lost}`).sort()
        return { at, words: `${node.id} ${label} ${fates}` }
      })
    const acts = injectedIn(model.trace, interventions ?? [])
      .filter(({ intervention }) => !actsOn(intervention.action, 'message'))
      .map(({ record, intervention }) => ({
        at: record,
        words: `${intervention.action} ${intervention.target} ${results.get(intervention)?.(end).words}`,
      }))
    const ordered = [...drawn, ...acts].sort(byRecord).map(({ words }) => withoutTimes(words))
    const violated = summary.violations.map(({ check }) => check)
    return [...ordered, ...violated, summary.didNotApply.length].join('\n')
  })
}
