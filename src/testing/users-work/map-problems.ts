/** Compares the map's word and sentence with facts that it reads from the watched run. It uses none of the code that judges. */
import { recordsOf } from '../../analysis/lesson/records.ts'
import { withoutMarks } from '../../analysis/wording/marks.ts'
import { explain } from '../../explanation/explain.ts'
import type { ExplainedRun } from '../../explanation/explanation.ts'
import { type FaultMap, faultMapOf, outcomeOf, runWith } from '../../many-runs/what-if/fault-map.ts'
import { sentenceOf } from '../../many-runs/what-if/results/window-list.ts'
import type { FaultOutcome } from '../../many-runs/what-if/results/windows.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { FAULT_KINDS } from '../../scenario/document/fault-kinds.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { Result } from '../../simulation/kernel/api.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Operation } from '../../simulation/trace/work.ts'
import { Request } from '../../systems/transactions/model/protocol.ts'
import { type ResultSweep, spread } from '../case-sweep/results.ts'

type Work = Pick<Operation, 'host' | 'state' | 'sentence' | 'isWrong' | 'isRefused' | 'isShared'>

const goalsOf = ({ model }: ExplainedRun): string[] =>
  model.setup.checks.filter(({ kind }) => kind === 'liveness').map(({ id }) => id)

const hasGoals = (run: ExplainedRun): boolean => goalsOf(run).some((id) => id !== 'quiesces')

/** Whether the Send that ends here has a reply other than a refusal or an abort. */
function isServed(trace: Trace, end: RecordIndex): boolean {
  if (trace.field(end, 'sendClose', 'result') !== 'replied') return false
  const reply = trace.bytes(trace.b(end))?.data
  const code = reply && new DataView(reply.buffer, reply.byteOffset).getUint32(0)
  return code !== Result.refused && code !== Request.aborted
}

/** A run's operations, or else the Sends of its scripts. */
function workOf(run: ExplainedRun): readonly Work[] {
  const { trace, setup, work } = run.model
  if (!setup.scripts || work().operations.length > 0) return work().operations
  return recordsOf(trace, ['sendOpen']).map(({ index, entity }) => {
    const end = trace.closeOf(index)
    const state = end === NONE ? 'waiting' : isServed(trace, end) ? 'done' : 'failed'
    return { host: trace.within(entity, EntityType.host), state }
  })
}

/** Whether all nodes of one of a protocol's classes are down at the end, so that a goal may have none to read. */
function hasLostRole({ model: { setup, outages } }: ExplainedRun): boolean {
  const running = setup.hosts.filter(
    ({ entity }) => !outages.some(({ host, end }) => host === entity && end === NONE),
  )
  const roles = new Set(running.map(({ roleLabel }) => roleLabel))
  return !!setup.protocol && setup.hosts.some(({ roleLabel }) => !roles.has(roleLabel))
}

const OWN_LOSS = /^The crashed machine does not finish its work/

/** Each claim that the outcome makes, and whether the run bears it out. */
function claimsOf(
  outcome: FaultOutcome,
  run: ExplainedRun,
  baseline: ExplainedRun,
): Record<string, boolean> {
  const { summary, model } = run
  const [word, sentence] = [outcome.result, sentenceOf(outcome)]
  const [work, usual] = [workOf(run), workOf(baseline)]
  const unmet = summary.violations.filter(({ check }) => goalsOf(run).includes(check))
  const isWrong =
    summary.violations.length > unmet.length || !!summary.error || work.some((each) => each.isWrong)
  const isSpared = ({ host, isShared }: Work): boolean =>
    !!isShared || !model.outages.some((each) => each.host === host)
  const inState = (all: readonly Work[], state: Work['state']): Work[] =>
    all.filter((each) => each.state === state && !each.isRefused)
  const [done, failed, waiting] = [
    inState(work, 'done'),
    inState(work, 'failed'),
    inState(work, 'waiting'),
  ]
  const isQuoted = (each: Work): boolean => !!each.sentence && sentence.startsWith(each.sentence)
  const isOver = summary.endReason === 'quiescent'
  const usuallyDone = inState(usual, 'done')
  // A script may meet its goals with fewer Sends, and with failures that are part of its design.
  const isOpenEnded = !!model.setup.scripts && hasGoals(run) && model.work().operations.length === 0
  const isLessDone = !isOpenEnded && done.length < usuallyDone.length
  const isUsual = ({ host, state }: Work): boolean =>
    isOpenEnded && usual.some((each) => each.host === host && each.state === state)
  const tellsOwnLoss = OWN_LOSS.test(sentence)
  const claims = {
    wrong: {},
    blocked: {
      'work waits, or a goal is unmet': waiting.length + unmet.length > 0,
      'the sentence tells of no work that has ended':
        unmet.length > 0 || ![...done, ...failed].some(isQuoted),
    },
    failed: {
      'work fails or is missing':
        isLessDone || hasLostRole(run) || work.some(({ state }) => state === 'failed'),
      'no work waits for ever': !isOver || !waiting.some(isSpared),
      'the sentence tells of no other fate':
        ![...done, ...waiting].some(isQuoted) || failed.some(isQuoted),
    },
    ok: {
      'no work fails or waits on a machine that keeps running': ![
        ...failed,
        ...(isOver ? waiting : []),
      ].some((each) => isSpared(each) && !isUsual(each)),
      'the machines that keep running do all their work':
        !isOver ||
        isOpenEnded ||
        done.filter(isSpared).length >= usuallyDone.filter(isSpared).length,
      'the sentence admits that less is done': !isOver || !isLessDone || tellsOwnLoss,
      'others do finish their work': !tellsOwnLoss || done.some(isSpared),
      'the sentence tells of no failure':
        ![...failed, ...waiting].some(isQuoted) && !/is not met/.test(sentence),
    },
    unknown: { 'there is neither work nor a goal': usual.length === 0 && !hasGoals(run) },
  }
  return {
    'exactly the runs with a violation, a wrong result or an error are wrong':
      isWrong === (word === 'wrong'),
    'an unmet goal of a protocol or script blocks':
      isWrong ||
      unmet.length === 0 ||
      word === 'blocked' ||
      !(model.setup.protocol || model.setup.scripts),
    'an added fault causes no error in the code': !summary.error,
    ...claims[word],
  }
}

const LOSS =
  /^(the resent |the message )?(.+) from (\S+) (does not reach|no longer reaches|is discarded by|to) (.+?)( is lost in .*)?$/

/** The names of the messages that a script posts and that no script takes. */
function untakenIn({ model: { trace } }: ExplainedRun): string[] {
  const taken = recordsOf(trace, ['messageTaken']).map(({ entity }) => entity)
  return recordsOf(trace, ['messagePosted']).flatMap(({ entity }) =>
    taken.includes(entity) ? [] : trace.nameOf(entity),
  )
}

/** The claims of the clause that follows an unmet goal. */
function claimsOfClause(
  outcome: FaultOutcome,
  run: ExplainedRun,
  { document, baseline }: FaultMap,
): Record<string, boolean> {
  const clause = /” is not met; (.*)/.exec(sentenceOf(outcome))?.[1]
  if (!clause) return {}
  const { trace, unfolded } = run.model
  const [, article, name, sender, verb, receivers = ''] = LOSS.exec(clause) ?? []
  // Only a long label may lose its fields.
  const isNamed = (label: string): boolean =>
    label === name || (label.length > 32 && label.startsWith(`${name}`.replace(/…$/, '')))
  const copies = unfolded.all
    .filter(({ label, node }) => node.name === sender && isNamed(label))
    .filter(({ dashed }) => dashed || article !== 'the resent ')
    .flatMap(({ arrivals, entity }) => arrivals.map((each) => ({ ...each, entity })))
    .filter(({ to }) => receivers.split(/, | and /).includes(to.name) || /–|^\d/.test(receivers))
  const lost = copies.filter((each) => each.lost)
  const since = verb === 'no longer reaches' ? Math.min(...lost.map(({ at }) => at)) : 0
  // Beside the code, a text in a message's fields has quotation marks.
  const isTold = (showsCode: boolean): boolean =>
    !!explain({ document, run, baseline, showsCode })
      ?.steps.at(-1)
      ?.causes.map(({ sentence }) => withoutMarks(sentence).replaceAll("'", ''))
      .some(
        (each) =>
          each.includes(`${name}`) &&
          each.includes(`from ${sender} `) &&
          /does not reach|is lost|is discarded/.test(each),
      )
  const untaken = untakenIn(baseline)
  return {
    'the clause names a lost message by its whole name': lost.length > 0,
    'no copy of that message arrives': copies.every(({ lost, at }) => lost || at < since),
    'Watch it tells of that loss, with and without the code': isTold(true) && isTold(false),
    'the run without the fault has a use for that message': copies.every(
      ({ entity }) => !untaken.includes(trace.nameOf(trace.within(entity, EntityType.exchange))),
    ),
  }
}

/** Tries up to `most` faults of each kind, without the written cases. A test passes a flawed `judged`, to see this fail. */
export async function mapProblems(
  { whatIf: _cases, ...document }: ScenarioDocument,
  most: number,
  judged = outcomeOf,
): Promise<ResultSweep> {
  const sweep: ResultSweep = { counts: {}, problems: [] }
  for (const kind of FAULT_KINDS) {
    const map = await faultMapOf(document, defaultInputs(document), kind)
    for (const { fault } of spread(map.points, most)) {
      const run = await runWith(map, fault)
      const outcome = judged(map, run)
      const { result } = outcome
      sweep.counts[result] = (sweep.counts[result] ?? 0) + 1
      const told = `${formatIntervention(fault)}: ${sentenceOf(outcome)} (${result})`
      const claims = {
        ...claimsOf(outcome, run, map.baseline),
        ...claimsOfClause(outcome, run, map),
      }
      for (const [claim, isTrue] of Object.entries(claims))
        if (!isTrue) sweep.problems.push(`${told}. It is false that ${claim}.`)
    }
  }
  return sweep
}

/** The time in which a signal crosses the cable. */
const MARGIN_NS = 2000

/**
 * Tries both ends of up to `most` stretches, which must have the result that their band shows. A restart is left out: it
 * sets timers anew, so its outcome can change at any instant.
 */
export async function edgeProblems(document: ScenarioDocument, most: number): Promise<string[]> {
  const problems: string[] = []
  for (const kind of ['crash', 'isolate'] as const) {
    const map = await faultMapOf(document, defaultInputs(document), kind)
    const wide = map.points.filter(({ fromNs, toNs }) => toNs - fromNs > 2 * MARGIN_NS)
    for (const { fault, fromNs, toNs } of spread(wide, most)) {
      const results: string[] = []
      for (const time of [fromNs + MARGIN_NS, fault.time, toNs - MARGIN_NS])
        results.push(outcomeOf(map, await runWith(map, { ...fault, time })).result)
      if (new Set(results).size > 1)
        problems.push(`${formatIntervention(fault)}, from ${fromNs} to ${toNs} ns: ${results}`)
    }
  }
  return problems
}
