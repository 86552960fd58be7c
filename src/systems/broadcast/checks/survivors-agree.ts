import { type Checker, EndReason, type KnownLimit, NOT_AT_REST } from '../../../checks/api.ts'
import { GroupLimits, stoppedLimit } from './group-limits.ts'
import { memberLogs } from './member-logs.ts'

export const survivorsAgree: Checker = {
  id: 'survivors-agree',
  label: 'uniform, ordered delivery',
  says: 'A message that any member delivers is delivered by all survivors at the same position, unless more members fail than the resilience degree allows.',
  start(context, verdict) {
    const limits = new GroupLimits(context)
    let noMajority: KnownLimit | null = null
    context.on('memberStopped', ({ entity, reason, index }) => {
      const limit = { ...stoppedLimit(context.nameOf(entity), reason), because: index }
      verdict.assumptionFailed(limit)
      if (reason === 'noMajority') noMajority = limit
    })
    const { logs, ended } = memberLogs(context)
    return (_, reason) => {
      if (reason !== EndReason.quiescent) return verdict.notJudged(NOT_AT_REST)
      const longest = Math.max(0, ...[...logs.values()].map((log) => log.length))
      if (longest > 0) verdict.exercised()
      for (const [process, log] of logs) {
        if (ended.has(process)) continue
        for (const [other, theirs] of logs) {
          const position = theirs.findIndex((text, i) => log[i] !== text)
          if (position < 0) continue
          const limit =
            limits.lostWithHolders(other, position + 1, theirs[position]) ??
            (position < log.length
              ? limits.lostWithHolders(process, position + 1, log[position])
              : (limits.excluded(process) ?? (2 * ended.size >= logs.size ? noMajority : null)))
          if (limit) verdict.assumptionFailed(limit)
          else
            verdict.broken(
              log.some((text) => text === theirs[position])
                ? `${context.nameOf(other)} and ${context.nameOf(process)} delivered different messages at position ${position + 1}.`
                : `${context.nameOf(other)} delivered a message at position ${position + 1} that ${context.nameOf(process)} never did.`,
            )
          break
        }
      }
    }
  },
}
