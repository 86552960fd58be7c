import { joinWithAnd } from '../../../base/words.ts'
import type { Checker, EntityId, KnownLimit } from '../../../simulation/checks/api.ts'
import { livenessCheck, pausedTime, programOf, ServerLoad } from '../../../simulation/checks/api.ts'
import { report } from '../../files/checks/limits.ts'

const pausedClients = (hosts: readonly string[]): KnownLimit => ({
  limit: 'client-paused',
  says: `${joinWithAnd(hosts)} ${hosts.length > 1 ? 'were' : 'was'} paused, and so neither thought nor waited for the server.`,
})

/**
 * Uses the X and R that the metrics show. N is the workstations' time from one reply to the next, which leaves out
 * the cycles that the ends of the measurement cut, and those that fail.
 */
const responseTimeLaw: Checker = {
  id: 'response-time-law',
  label: 'Little’s law: N = X (R + Z)',
  says: 'The number of workstations equals throughput times the sum of response time and think time, within 2%.',
  start(context, verdict) {
    const pausedNs = pausedTime(context)
    const load = new ServerLoad(context.setup, context.warmUpNs)
    const cycles = new Map<EntityId, { begun: number; think: number; paused: number }>()
    let [elapsed, thought, paused] = [0, 0, 0]
    const pausedHosts = new Set<string>()
    context.on('thinkBegun', ({ entity, time, durationUs }) =>
      cycles.set(entity, {
        begun: cycles.get(entity)?.begun ?? time,
        think: durationUs * 1000,
        paused: 0,
      }),
    )
    context.on(['loadRequested', 'loadAnswered'], (record) => {
      const { type, entity, time } = record
      load.add(record)
      const cycle = cycles.get(entity)
      if (!cycle) return
      if (type === 'loadRequested') {
        cycle.paused = pausedNs(context.parentOf(entity), cycle.begun, time)
        return
      }
      verdict.exercised()
      if (record.isSuccess && time >= context.warmUpNs) {
        elapsed += time - cycle.begun
        thought += cycle.think
        paused += cycle.paused
        if (cycle.paused > 0) pausedHosts.add(context.nameOf(context.parentOf(entity)))
      }
      cycle.begun = time
    })
    return () => {
      const explained = load.totals.response + thought
      const tolerance = 0.02 * elapsed
      if (Math.abs(explained - elapsed) <= tolerance) return
      // A pause can only lengthen a cycle, and by no more than it lasts.
      const isCovered = explained < elapsed && elapsed - explained <= paused + tolerance
      const limit = isCovered ? pausedClients([...pausedHosts]) : null
      report(verdict, limit, `X (R + Z) is ${Math.round((100 * explained) / elapsed)}% of N.`)
    }
  },
}

const bottleneckLaw: Checker = {
  id: 'bottleneck-law',
  label: 'throughput ≤ 1 / demand',
  says: 'A server completes no more requests than the processor time per request allows.',
  start(context, verdict) {
    const demanded = new Map<EntityId, number>()
    // The program's demand is taken from its arguments; what the kernel adds is measured.
    const kernelNs = new Map<EntityId, number>()
    const begun = new Map<EntityId, number>()
    context.on('burstOpen', ({ entity, time, stage }) => {
      if (stage !== 'compute') begun.set(entity, time)
    })
    context.on('burstClose', ({ entity, time }) => {
      const host = context.parentOf(entity)
      kernelNs.set(host, (kernelNs.get(host) ?? 0) + time - (begun.get(entity) ?? time))
      begun.delete(entity)
    })
    const speedup = Number(context.parameters.serverSpeedup ?? 1)
    context.on('loadAnswered', ({ server, isSuccess, time, index }) => {
      if (!isSuccess || server < 0) return
      const args = programOf(context, server)?.args
      const total =
        (demanded.get(server) ?? 0) +
        (Number(args?.serviceMicros ?? args?.pageMicros ?? 0) * 1000) / speedup
      demanded.set(server, total)
      verdict.exercised()
      if (total + (kernelNs.get(context.parentOf(server)) ?? 0) > time)
        verdict.broken(
          `${context.nameOf(server)} completed more work than fits in the elapsed time.`,
          index,
        )
    })
  },
}

const loadIsServed = livenessCheck({
  id: 'load-is-served',
  label: 'every workstation is served',
  says: 'Every request of a surviving workstation completes or reports an error.',
  deadlineMs: 40_000,
  track(context, operations) {
    context.on('loadRequested', (at) => {
      const server = at.server
      operations.begin([at.entity], at, {
        what: 'a request',
        needs: () => (server < 0 ? [] : [server]),
      })
    })
    context.on('loadAnswered', ({ entity }) => operations.finish([entity]))
  },
})

export const checkers: readonly Checker[] = [responseTimeLaw, bottleneckLaw, loadIsServed]
