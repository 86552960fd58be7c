/** No record tells what has failed to happen before a timeout, so this finds the crash, partition or loss behind one. */
import { partitionsAt, sideOf } from '../analysis/lesson/cable.ts'
import type { Item, LessonModel } from '../analysis/lesson/model.ts'
import { handlerAt } from '../analysis/protocol/handlers.ts'
import { NONE, type RecordIndex } from '../trace/record.ts'
import type { Decision } from '../trace/work.ts'
import type { Context } from './context.ts'
import { triggerOfEvent } from './events.ts'

/** A protocol's timer waits for the answers to what its handler has sent, or for the machine whose message has restarted it. */
function missedByTimer(model: LessonModel, expiry: RecordIndex): RecordIndex[] {
  const { trace, unfolded, outages } = model
  const handler = handlerAt(trace, expiry)
  const timers = (trace.notes?.timers ?? []).filter(
    ({ machine, name }) => machine === handler?.node && handler.name === `on_${name}`,
  )
  const set = timers.find(({ to }) => to === expiry)?.from
  if (set === undefined) return []
  const messages = unfolded.overlapping(set, expiry, NONE)
  const lossesOf = ({ arrivals }: Item): Item['arrivals'] =>
    arrivals.filter(({ at, lost }) => lost && at > set && at < expiry)
  const frame = trace.field(set, 'handlerRan', 'message')
  const heard =
    timers.some(({ to }) => to === set) &&
    unfolded.all.find(({ type, entity }) => type === 'message' && entity === frame)
  const missed = heard
    ? [
        ...outages.filter(
          ({ host, at }) => host === heard.node.host && at > heard.at && at < expiry,
        ),
        ...messages
          .filter(({ node }) => node === heard.node)
          .flatMap(lossesOf)
          .filter(({ to }) => to.host === handler?.host),
      ]
    : messages.filter(({ at }) => handlerAt(trace, at)?.at === set).flatMap(lossesOf)
  return missed.map(({ at }) => at)
}

/** The crashes and partitions that keep a machine from those that its decision names. */
function obstaclesNamed(model: LessonModel, { at, host, act, reason }: Decision): RecordIndex[] {
  const words = `${act} ${reason}`.split(/\W+/)
  const own = model.cards.find((card) => card.host === host)
  return model.cards
    .filter(({ name }) => words.includes(name))
    .flatMap((other) => [
      ...model.outages.filter((each) => each.host === other.host && each.at < at && at < each.end),
      ...partitionsAt(model, at).filter(
        (each) => own && sideOf([each], own) !== sideOf([each], other),
      ),
    ])
    .map((obstacle) => obstacle.at)
}

/** Empty unless a timeout sets the decision off. */
export function silenceBehind(context: Context, decision: Decision): RecordIndex[] {
  const { model } = context.run
  if (context.faults.length === 0) return []
  const trigger = triggerOfEvent(context, { type: 'state', at: decision.at, label: '' })
  return trigger?.type === 'timeout' && trigger.node?.host === decision.host
    ? [...missedByTimer(model, decision.at), ...obstaclesNamed(model, decision)]
    : []
}
