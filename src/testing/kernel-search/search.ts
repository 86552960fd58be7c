/** Runs and judges one plan of the kernel's search, and shrinks a plan that fails. */
import type { RunOptions } from '../../scenario/runner/run.ts'
import { Oracle, type Problem } from './oracle.ts'
import type { Hop, Plan, Request } from './plan.ts'
import { runPlan } from './scenario.ts'

export interface Judgement {
  readonly problems: readonly Problem[]
  readonly reached: ReadonlySet<string>
}

export function judge(plan: Plan, more: Partial<RunOptions> = {}): Judgement {
  let oracle!: Oracle
  const { violations, endReason } = runPlan(plan, {
    level: 'nothing',
    checks: true,
    ...more,
    observer(context) {
      oracle = new Oracle(plan, context)
      more.observer?.(context)
      context.on('processDestroyed', ({ entity, reason }) => {
        if (reason === 'failure')
          oracle.problems.push({ kind: 'throws', says: `${context.nameOf(entity)} failed.` })
      })
    },
  })
  const hasEnded = endReason === 'quiescent' || endReason === 'time'
  if (hasEnded) oracle.end()
  const problems = [
    ...(hasEnded ? [] : [{ kind: 'throws', says: endReason }]),
    ...oracle.problems,
    ...violations.map(({ check, says }) => ({ kind: check, says })),
  ]
  return { problems, reached: oracle.reached }
}

const without = <T>(list: readonly T[], from = 0): T[][] =>
  list.map((_, i) => list.filter((_, other) => other !== i)).slice(from)

const varied = <T>(list: readonly T[], vary: (item: T) => T[]): T[][] =>
  list.flatMap((item, i) => vary(item).map((other) => list.with(i, other)))

const withoutKeys = <T extends object>(item: T, keys: readonly string[]): T[] =>
  keys
    .filter((key) => key in item)
    .map((key) => Object.fromEntries(Object.entries(item).filter(([name]) => name !== key)) as T)

function simplerHops(hop: Hop): Hop[] {
  const lighter = withoutKeys(hop, [
    'move',
    'asks',
    'repliesWithSegment',
    'declinedBy',
    'repliesLate',
  ])
  return hop.waitMs > 0 ? [...lighter, { ...hop, waitMs: 0 }] : lighter
}

function simplerRequests(request: Request): Request[] {
  const routes = [...without(request.hops), ...varied(request.hops, simplerHops)]
  return [
    ...routes.filter(({ length }) => length > 0).map((hops) => ({ ...request, hops })),
    ...withoutKeys(request, ['looksUp']),
    ...(request.pauseMs > 0 ? [{ ...request, pauseMs: 0 }] : []),
  ]
}

function simplerPlans(plan: Plan): Plan[] {
  const single = <T extends Plan['senders'][number]>(party: T): T[] =>
    party.threads > 0 ? [{ ...party, threads: 0 }] : []
  const optional = Object.keys(plan.options).filter(
    (key) => !['aliens', 'enquireMs', 'probeMs', 'silenceMs'].includes(key),
  )
  // The first request stays, because hops ask for it.
  const requests = [...without(plan.requests, 1), ...varied(plan.requests, simplerRequests)]
  return [
    ...without(plan.faults).map((faults) => ({ ...plan, faults })),
    ...without(plan.migrationsMs).map((migrationsMs) => ({ ...plan, migrationsMs })),
    ...(plan.lossPercent > 0 ? [{ ...plan, lossPercent: 0 }] : []),
    ...withoutKeys(plan.options, optional).map((options) => ({ ...plan, options })),
    ...varied(plan.servers, single).map((servers) => ({ ...plan, servers })),
    ...varied(plan.senders, single).map((senders) => ({ ...plan, senders })),
    ...requests.map((requests) => ({ ...plan, requests })),
  ]
}

/** Leaves out one thing after another, as long as a problem of this kind remains. */
export function shrink(plan: Plan, kind: string): Plan {
  let [smallest, place, misses] = [plan, 0, 0]
  for (let others = simplerPlans(plan); misses < others.length;) {
    const other = others[place % others.length] as Plan
    if (judge(other).problems.some((problem) => problem.kind === kind))
      [smallest, others, misses, place] = [other, simplerPlans(other), 0, place % others.length]
    else [place, misses] = [place + 1, misses + 1]
  }
  return smallest
}
