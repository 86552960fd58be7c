import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { GroupLimits } from './group-limits.ts'
import { type MemberLogs, memberLogs } from './member-logs.ts'

export const prefixLogs: Checker = {
  id: 'prefix-logs',
  label: 'total order',
  says: 'The delivery logs of all running members are prefixes of one sequence, in which no message is repeated.',
  start(context, verdict) {
    const limits = new GroupLimits(context)
    const reported = new Set<string>()
    /** The first position at which a pair of members differs because an assumption has failed. */
    const excused = new Map<string, number>()
    const deliveredIn = new Map<EntityId, number>()
    const all: MemberLogs = memberLogs(context, (process, position, text, index) => {
      const { logs, ended } = all
      const own = logs.get(process) as readonly string[]
      const name = context.nameOf(process)
      const view = limits.currentView(process)
      deliveredIn.set(process, view)
      if (position !== own.length + 1)
        verdict.broken(`${name} delivered number ${position} after ${own.length}.`, index)
      if (own.includes(text)) verdict.broken(`${name} delivered ${text} twice.`, index)
      for (const [other, log] of logs) {
        if (other === process || ended.has(other)) continue
        const pair = `${Math.min(process, other)} ${Math.max(process, other)}`
        const theirs = log[position - 1]
        if (theirs !== undefined) verdict.exercised()
        const differs = theirs !== undefined && theirs !== text
        if (reported.has(pair) || !(differs || excused.has(pair))) continue
        // Members of one view must agree, however many others have failed.
        if (deliveredIn.get(other) !== view) {
          if (excused.has(pair)) continue
          const limit =
            limits.lostWithHolders(process, position, text) ??
            limits.lostWithHolders(other, position, theirs)
          if (limit) {
            excused.set(pair, position)
            verdict.assumptionFailed({ ...limit, because: index })
            continue
          }
        }
        reported.add(pair)
        verdict.broken(
          `${name} and ${context.nameOf(other)} delivered different messages at position ${excused.get(pair) ?? position}.`,
          index,
        )
      }
    })
  },
}
