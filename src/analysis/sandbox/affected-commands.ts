/** Finds the commands that each fault affects. It reads records, because a model has only the recent messages. */
import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { countBelow } from '../../base/search.ts'
import { NS_PER_US } from '../../base/time-units.ts'
import { actsOn, episodesOf } from '../../simulation/trace/actions.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { type ActionName, Kind } from '../../simulation/trace/kinds.ts'
import { isSimulatedCommand } from '../../simulation/trace/other-users.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { LessonModel, Outage, Partition } from '../lesson/model.ts'
import { indexesOf, recordsOf } from '../lesson/records.ts'
import { sentTo } from '../sent-to.ts'
import { targetEntity } from '../wording/describe-intervention.ts'
import { programsAt } from './command-programs.ts'
import { type TypedCommand, typedCommandsOf } from './typed-commands.ts'

export interface Affected {
  /** When the fault begins, in ns. */
  readonly faultNs: number
  /** The record at which the command meets it. */
  readonly at: RecordIndex
  readonly command: TypedCommand
}

const FULL_SPEED_PERCENT = 100
/** The first leads to an outage, and the others keep nobody waiting. */
const WITHOUT_OWN_MEETING: readonly ActionName[] = ['interrupt', 'replace', 'duplicate']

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
): Meeting[] {
  return typedCommandsOf(trace)
    .all.filter((each) => each.at < at && at <= each.end && isWanted(each))
    .map((command) => ({ at, command }))
}

/** A workstation's own processes, such as its shell, work for the command during which they began the exchange. */
function senderAt(trace: Trace, at: RecordIndex, exchange: EntityId): Meeting[] {
  const joined = commandsByProcess(trace).get(trace.within(exchange, EntityType.process))
  const [machine, begun = 0] = [trace.nameOf(hostOf(trace, exchange)), ...trace.recordsOf(exchange)]
  return runningAt(trace, at, (each) =>
    joined ? each.command === joined : each.host === machine && each.at < begun,
  )
}

const between = (
  records: readonly RecordIndex[],
  from: RecordIndex,
  to: RecordIndex,
): RecordIndex[] => records.slice(countBelow(records, from), countBelow(records, to))

const receiverOf = (trace: Trace, exchange: EntityId): EntityId =>
  hostOf(trace, sentTo(trace, exchange))

/** Every frame passes every machine, so only a loss at one of the exchange's two ends counts. */
function stoppedBy(trace: Trace, fault: Outage | Partition): Meeting[] {
  return between(indexesOf(trace, 'lost'), fault.at, fault.end).flatMap((at) => {
    const { entity, receiver, reason } = trace.read(at, 'lost')
    const exchange = trace.within(entity, EntityType.exchange)
    const isByFault = 'host' in fault ? receiver === fault.host : reason === 'cut'
    if (!isByFault || exchange === NONE) return []
    const ends = [hostOf(trace, exchange), receiverOf(trace, exchange)]
    return ends.includes(receiver) ? senderAt(trace, at, exchange) : []
  })
}

/** The commands whose shell or program is on the machine when the fault begins. */
function struckBy(trace: Trace, { host, at }: Omit<Outage, 'end'>): Meeting[] {
  const machine = trace.nameOf(host)
  const lost = programsAt(trace, trace.firstAt(trace.time(at))).flatMap((each) =>
    each.host === machine ? each.command : [],
  )
  return runningAt(trace, at, (each) => each.host === machine || lost.includes(each.command))
}

/** The commands that send a request to the machine, or to the process. */
function asking(trace: Trace, target: EntityId, from: RecordIndex, to: RecordIndex): Meeting[] {
  return between(indexesOf(trace, 'sendOpen'), from, to).flatMap((at) => {
    const exchange = trace.entity(at)
    const isAsked = [sentTo(trace, exchange), receiverOf(trace, exchange)].includes(target)
    return isAsked ? senderAt(trace, at + 1, exchange) : []
  })
}

/** The commands whose requests lead to a failed access. A damaged block that nobody reads affects nobody. */
function failingAtDisk(
  trace: Trace,
  disk: EntityId,
  from: RecordIndex,
  to: RecordIndex,
): Meeting[] {
  const host = hostOf(trace, disk)
  return between(trace.recordsOf(disk), from, to).flatMap((at) => {
    if (trace.kind(at) !== Kind.diskClose || trace.read(at, 'diskClose').outcome === 'done')
      return []
    for (let cause = at; cause !== NONE; cause = trace.cause(cause)) {
      const exchange = trace.within(trace.entity(cause), EntityType.exchange)
      if (exchange !== NONE && hostOf(trace, exchange) !== host)
        return senderAt(trace, at, exchange)
    }
    return runningAt(trace, at, (each) => each.host === trace.nameOf(host))
  })
}

/** For the faults that are neither an outage nor a partition. */
function meetingOther(trace: Trace, fault: Intervention, repair?: Intervention): Meeting[] {
  const { action, amount = 0, time } = fault
  const [target, at] = [targetEntity(trace, fault), trace.firstAt(time)]
  const endNs = action === 'pause' ? time + amount * NS_PER_US : repair?.time
  const end = endNs === undefined ? NONE : trace.firstAt(endNs)
  if (target === NONE || at >= trace.length) return []
  if (actsOn(action, 'disk')) return failingAtDisk(trace, target, at, end)
  if (actsOn(action, 'message')) {
    const exchange = trace.within(target, EntityType.exchange)
    const [sent = at] = trace.recordsOf(target)
    return exchange === NONE ? [] : senderAt(trace, Math.max(at, sent), exchange)
  }
  if (action === 'destroy') {
    const own = commandsByProcess(trace).get(target)
    return own
      ? runningAt(trace, at, ({ command }) => command === own)
      : asking(trace, target, at, end)
  }
  if (action !== 'pause' && (action !== 'slow' || amount >= FULL_SPEED_PERCENT)) return []
  return [...struckBy(trace, { host: target, at }), ...asking(trace, target, at, end)]
}

/** A crash that waits for a disk's next write comes later than the user's action. */
function askedNs(trace: Trace, at: RecordIndex): number {
  const cause = trace.cause(at)
  return trace.time(cause !== NONE && trace.kind(cause) === Kind.intervention ? cause : at)
}

/** Every command that meets a fault, at each record at which it does so. */
export const meetingsOf = cached(
  ({ trace, outages, partitions, inputs }: LessonModel): Affected[] => {
    const stopped = [...outages, ...partitions].flatMap((fault) =>
      [...('host' in fault ? struckBy(trace, fault) : []), ...stoppedBy(trace, fault)].map(
        (each) => ({ ...each, faultNs: askedNs(trace, fault.at) }),
      ),
    )
    const others = episodesOf(inputs?.interventions ?? []).flatMap(([fault, repair]) =>
      fault && !WITHOUT_OWN_MEETING.includes(fault.action)
        ? meetingOther(trace, fault, repair).map((each) => ({ ...each, faultNs: fault.time }))
        : [],
    )
    return [...stopped, ...others].sort((a, b) => a.at - b.at)
  },
)

/** The first command of a simulated user that each fault affects. */
export const affectedCommandsOf = cached((model: LessonModel): Affected[] => {
  const simulated = meetingsOf(model).filter(({ command }) => isSimulatedCommand(command.command))
  return [...groupBy(simulated, ({ faultNs }) => faultNs).values()].flatMap((own) =>
    own.slice(0, 1),
  )
})
