/** Runs an attempt at a challenge and judges it. */

import { runScenario } from '../../scenario/runner/run.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import { Trace } from '../../simulation/trace/trace.ts'
import { type AttemptQuestion, judge, needsTrace, type Verdict } from './results/challenge.ts'

/** Each event leaves some five records in the page’s memory: a run that nobody ends would fill it. */
export const RECORDED_EVENTS_MAX = 12_000_000

/** The default limit is the page's, so that the verdict is the one that the student saw. */
export function judgeAttempt(
  { document, challenge, inputs }: AttemptQuestion,
  eventsMax: number = RECORDED_EVENTS_MAX,
): Verdict {
  const trace = new Trace()
  let setup: RunSetup | undefined
  const summary = runScenario(
    document,
    inputs,
    {
      level: needsTrace(challenge) ? 'everything' : 'nothing',
      checks: true,
      derived: false,
      limits: { eventsMax },
    },
    { setup: (its) => (setup = its), chunk: (chunk) => trace.append(chunk) },
  )
  return judge(document, challenge, { inputs, setup: setup as RunSetup, summary, trace })
}
