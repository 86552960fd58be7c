/** A script states no operations. Its Sends are taken as its work. */
import { isReply } from '../analysis/lesson/exchanges.ts'
import type { Item, LessonModel } from '../analysis/lesson/model.ts'
import { recordsOf } from '../analysis/lesson/records.ts'
import { cached } from '../base/cached.ts'
import { groupBy } from '../base/group-by.ts'
import type { WrittenCase } from '../scenario/document/schema/case-schema.ts'
import { EntityType } from '../simulation/trace/entities.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Trace } from '../simulation/trace/trace.ts'
import { done, type Fate, failed, type Operation, waiting } from '../simulation/trace/work.ts'
import { type Ending, endingOf, findingOf, goalsOf, type Trial } from './ending.ts'
import type { ExplainedRun } from './explanation.ts'
import { operationsOf, pairsOf, type TimedOperation } from './operations.ts'
import { judgedWork } from './work-at-end.ts'

function fateOf(trace: Trace, end: RecordIndex, name: string, reply: Item | undefined): Fate {
  if (end === NONE) return waiting('a reply', `${name} waits for a reply`)
  const result = trace.field(end, 'sendClose', 'result')
  if (result === 'crashed') return failed(result, `${name} is cut short by a crash`)
  if (result !== 'replied') return failed(result, `${name} gets no reply`)
  return reply?.tone === 'loss'
    ? failed(reply.label, `${name} gets the reply ${reply.label}`)
    : done(result, `${name} is answered`)
}

function requestsOf({ trace, unfolded }: LessonModel): Operation[] {
  const messages = unfolded.all.filter(
    ({ type, entity }) => type === 'message' && entity >= 0 && entity !== NONE,
  )
  const exchanges = groupBy(messages, ({ entity }) => trace.within(entity, EntityType.exchange))
  return recordsOf(trace, ['sendOpen']).map(({ index: start, entity }) => {
    const drawn = exchanges.get(entity) ?? []
    const request = drawn.findLast((each) => !isReply(each) && !each.dashed)
    const [host, end] = [trace.within(entity, EntityType.host), trace.closeOf(start)]
    const name = `${trace.nameOf(host)}’s request${request ? ` “${request.label}”` : ''}`
    const fate = fateOf(trace, end, name, drawn.findLast(isReply))
    return { host, label: 'request', plural: 'requests', start, end, ...fate }
  })
}

const withRequestsAsWork = cached((run: ExplainedRun): ExplainedRun => {
  const work = { ...run.model.work(), operations: requestsOf(run.model) }
  return { ...run, model: { ...run.model, work: () => work } }
})

/** Null unless the baseline is such a script. A server may still have work to do after its reply, so a success claims only the replies. */
export function trialOfRequests(given: ExplainedRun, usual: ExplainedRun): Trial | null {
  if (!usual.model.setup.scripts || usual.model.work().operations.length > 0) return null
  const [run, baseline] = [withRequestsAsWork(given), withRequestsAsWork(usual)]
  return { run, baseline, pairs: pairsOf(run, baseline), success: 'Every request is answered' }
}

/** A live script's first request that waits, or else that fails. A fate that the baseline has too is part of the design, as in an election. */
export function unservedRequest({ run, baseline, pairs }: Trial): TimedOperation | undefined {
  const usual = new Set(operationsOf(baseline).map(({ sentence }) => sentence))
  const { waiting, losses } = judgedWork(run, baseline, pairs)
  return [...waiting, ...losses.flatMap(({ after }) => after ?? [])].find(
    ({ result, sentence }) => result !== 'crashed' && !usual.has(sentence),
  )
}

/** A script may meet its goals with other requests than the baseline's, but a met goal hides no request that fails. */
export function endingOfScript(
  trial: Trial,
  requests: Trial,
  effect?: WrittenCase['effect'],
): Ending {
  if (goalsOf(trial.baseline).length === 0)
    return endingOf({ ...requests, subject: unservedRequest(requests)?.index }, effect)
  const ending = endingOf(trial, effect)
  if (effect) return ending
  const request =
    ending.result === 'ok' || ending.result === 'unknown' ? unservedRequest(requests) : undefined
  if (!request) return ending
  const result = request.state === 'waiting' ? 'blocked' : 'failed'
  return { result, ...findingOf(trial.run, request), message: ending.evidence }
}
