import { type Checker, NS_PER_SECOND } from '../../../simulation/checks/api.ts'
import { cachedOpens } from './cached-opens.ts'
import { fileName, report } from './limits.ts'

export const staleWithinTimeout: Checker = {
  id: 'stale-within-timeout',
  label: 'the time to live bounds staleness',
  says: 'No open returns a version that has been stale for longer than the time to live.',
  start(context, verdict) {
    const { policy, timeoutSeconds } = context.parameters
    if (policy !== 'time-out') return undefined
    const longest = Number(timeoutSeconds) * NS_PER_SECOND
    cachedOpens(context, ({ process, file, version, newest, newestSince, time, index, limit }) => {
      verdict.exercised()
      if (version >= newest || time - newestSince <= longest) return
      const seconds = Math.round((time - newestSince) / NS_PER_SECOND)
      report(
        verdict,
        limit,
        `${context.nameOf(process)} opened a version of ${fileName(file)} that had been stale for ${seconds} s.`,
        index,
      )
    })
  },
}
