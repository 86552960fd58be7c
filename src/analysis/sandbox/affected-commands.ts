/** Finds the first command of a simulated user that each crash or partition affects. It reads records, because a model has only the recent messages. */
import { cached } from '../../base/cached.ts'
import { countBelow } from '../../base/search.ts'
import { EntityType } from '../../trace/entities.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import type { LessonModel, Outage, Partition } from '../lesson/model.ts'
import { indexesOf, recordsOf } from '../lesson/records.ts'
import { sentTo } from '../sent-to.ts'
import { type TypedCommand, typedCommandsOf } from './typed-commands.ts'

export interface Affected {
  /** When the fault begins, in ns. */
  readonly faultNs: number
  /** The record at which the command meets it. */
  readonly at: RecordIndex
  readonly command: TypedCommand
}

type Meeting = Omit<Affected, 'faultNs'>

const hostOf = (trace: Trace, entity: EntityId): EntityId => trace.within(entity, EntityType.host)

const commandsByProcess = cached(
  (trace: Trace) =>
    new Map(recordsOf(trace, ['commandJoined']).map(({ entity, command }) => [entity, command])),
)

function runningAt(
  trace: Trace,
  at: RecordIndex,
  isWanted: (command: TypedCommand) => boolean,
): Meeting | undefined {
  const command = typedCommandsOf(trace).simulated.find(
    (each) => each.at < at && at <= each.end && isWanted(each),
  )
  return command && { at, command }
}

/** A workstation's own processes, such as its shell, work for the command during which they began the exchange. */
function senderAt(trace: Trace, at: RecordIndex, exchange: EntityId): Meeting | undefined {
  const joined = commandsByProcess(trace).get(trace.within(exchange, EntityType.process))
  const [machine, begun = 0] = [trace.nameOf(hostOf(trace, exchange)), ...trace.recordsOf(exchange)]
  return runningAt(trace, at, (each) =>
    joined ? each.command === joined : each.host === machine && each.at < begun,
  )
}

/** Every frame passes every machine, so only a loss at one of the exchange's two ends counts. */
function firstStopped(trace: Trace, fault: Outage | Partition): Meeting | undefined {
  const losses = indexesOf(trace, 'lost')
  for (const at of losses.slice(countBelow(losses, fault.at), countBelow(losses, fault.end))) {
    const { entity, receiver, reason } = trace.read(at, 'lost')
    const exchange = trace.within(entity, EntityType.exchange)
    const isByFault = 'host' in fault ? receiver === fault.host : reason === 'cut'
    if (!isByFault || exchange === NONE) continue
    const ends = [exchange, sentTo(trace, exchange)].map((each) => hostOf(trace, each))
    const meeting = ends.includes(receiver) && senderAt(trace, at, exchange)
    if (meeting) return meeting
  }
  return undefined
}

/** The command whose shell or program is on the machine when it crashes. */
function struckBy(trace: Trace, { host, at }: Outage): Meeting | undefined {
  const machine = trace.nameOf(host)
  const before = trace.firstAt(trace.time(at)) - 1
  const changes = recordsOf(trace, ['taskBegun', 'taskEnded', 'processDestroyed'], 0, before)
  const latest = new Map(changes.map((each) => [each.entity, each]))
  const lost = [...latest.values()].flatMap((each) =>
    each.type === 'taskBegun' && each.host === machine ? each.command : [],
  )
  return runningAt(trace, at, (each) => each.host === machine || lost.includes(each.command))
}

export const affectedCommandsOf = cached(
  ({ trace, outages, partitions }: LessonModel): Affected[] =>
    [...outages, ...partitions]
      .flatMap((fault) => {
        const meeting = ('host' in fault && struckBy(trace, fault)) || firstStopped(trace, fault)
        return meeting ? { ...meeting, faultNs: trace.time(fault.at) } : []
      })
      .sort((a, b) => a.at - b.at),
)
