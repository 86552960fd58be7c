import {
  type Checker,
  EndReason,
  type EntityId,
  NOT_AT_REST,
} from '../../../simulation/checks/api.ts'
import { Departures, unfounded } from './departures.ts'
import { GroupLimits, viewNoun } from './group-limits.ts'
import { memberLogs } from './member-logs.ts'

export const survivorsAgree: Checker = {
  id: 'survivors-agree',
  label: 'uniform, ordered delivery',
  says: 'A message that any member delivers is delivered by all survivors at the same position, unless more members fail than the resilience degree allows.',
  start(context, verdict) {
    const limits = new GroupLimits(context)
    const departures = new Departures(context, limits)
    const { logs, ended } = memberLogs(context)
    context.on('memberStopped', ({ entity, reason, index, time }) => {
      const limit = departures.limitOf(entity, reason, time)
      if (limit) verdict.assumptionFailed({ ...limit, because: index })
      else
        verdict.broken(
          `${context.nameOf(entity)} ${unfounded(reason, viewNoun(context, entity))}.`,
          index,
        )
    })

    /** Returns whether the two logs show a violation. A member that has ended may lack messages, but not have others. */
    const judge = (process: EntityId, other: EntityId, mayLack: boolean): boolean => {
      const [log = [], theirs = []] = [logs.get(process), logs.get(other)]
      const position = theirs.findIndex((text, i) => log[i] !== text)
      if (position < 0 || (mayLack && position >= log.length)) return false
      const limit =
        limits.lostWithHolders(other, position + 1, theirs[position]) ??
        (position < log.length
          ? limits.lostWithHolders(process, position + 1, log[position])
          : (limits.excluded(process) ?? limits.majorityGone()))
      if (limit) verdict.assumptionFailed(limit)
      else
        verdict.broken(
          log.some((text) => text === theirs[position])
            ? `${context.nameOf(other)} and ${context.nameOf(process)} delivered different messages at position ${position + 1}.`
            : `${context.nameOf(other)} delivered a message at position ${position + 1} that ${context.nameOf(process)} never did.`,
        )
      return !limit
    }

    return (_, reason) => {
      if (reason !== EndReason.quiescent) return verdict.notJudged(NOT_AT_REST)
      if ([...logs.values()].some((log) => log.length > 0)) verdict.exercised()
      const members = [...logs.keys()]
      const violating = members.filter(
        (process) => !ended.has(process) && members.some((other) => judge(process, other, false)),
      )
      // The survivors' logs may be too short to show that two others have disagreed.
      if (violating.length === 0)
        members.some((process) => members.some((other) => judge(process, other, true)))
    }
  },
}
