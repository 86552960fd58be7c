/** Finds the faults that a counterexample needs, from further runs that each omit one. */
import type { InvariantStatus } from '../analysis/invariants.ts'
import { isCall } from '../simulation/trace/calls.ts'
import { NONE } from '../simulation/trace/record.ts'
import { isTyped, type RunInputs } from '../simulation/trace/run-inputs.ts'
import type { RunSummary } from '../simulation/trace/setup.ts'
import { withoutStory } from './by-hand.ts'
import type { Context } from './context.ts'
import type { Experiment } from './explanation.ts'
import { isErrorFirst, newFailures } from './failures.ts'
import { addedTo, type Fault } from './faults.ts'

const MOST_OMISSIONS = 8

/** The new failures, if they are explained beside a protocol's code. */
export function failuresBesideCode(experiment: Experiment): InvariantStatus[] {
  const { document, showsCode = document.story.length === 0 } = experiment
  return showsCode && document.protocol && !isErrorFirst(experiment) ? newFailures(experiment) : []
}

/** The inputs of runs that each omit one added fault. Their number is limited, and not their time, so that every computer finds the same. */
export function omissionsOf(experiment: Experiment): RunInputs[] {
  const { run, baseline } = experiment
  const added = addedTo(baseline, run).filter((each) => !isTyped(each) && !isCall(each))
  if (added.length < 2 || failuresBesideCode(withoutStory(experiment)).length === 0) return []
  return added.slice(0, MOST_OMISSIONS).map((fault) => ({
    ...run.inputs,
    interventions: run.inputs.interventions.filter((each) => each !== fault),
  }))
}

const fails = ({ violations, limits = [] }: RunSummary, id: string): boolean =>
  [...violations, ...limits].some(({ check }) => check === id)

const REPAIRS: Readonly<Record<string, string>> = {
  crash: 'reboot',
  'crash-before': 'reboot',
  halt: 'reboot',
  disconnect: 'reconnect',
}

/** A crash between sends names a message, whose name begins with the machine's. */
const struckBy = ({ intervention }: Fault): string | undefined => intervention.target.split('/')[0]

/**
 * A fault counts unless a run without it has the same failure. If that leaves none, all count.
 * A fault and its repair count together, or a crashed node would seem to run on, or to restart without a crash.
 */
export function necessaryFaults(context: Context, failure: InvariantStatus): Fault[] {
  const { faults, omissions = [], run } = context
  const changes = faults.filter(({ isChange, at }) => isChange && at <= (failure.record ?? NONE))
  const isHeal = ({ intervention }: Fault): boolean => intervention.action === 'heal'
  const needed = changes.filter((fault) => {
    const others = JSON.stringify(
      run.inputs.interventions.filter((each) => each !== fault.intervention),
    )
    const without = omissions.find(({ inputs }) => JSON.stringify(inputs.interventions) === others)
    return !without?.summary || isHeal(fault) || !fails(without.summary, failure.id)
  })
  if (needed.every(isHeal)) return changes
  const repairOf = (fault: Fault): Fault | undefined =>
    changes.find(
      ({ at, intervention: { action, target } }) =>
        at > fault.at &&
        target === struckBy(fault) &&
        action === REPAIRS[fault.intervention.action],
    )
  const pairs = changes.map((fault) => [fault, repairOf(fault)])
  const told = pairs.filter((pair) => needed.some((fault) => pair.includes(fault))).flat()
  return changes.filter((fault) => told.includes(fault))
}
