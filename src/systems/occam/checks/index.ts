import type { Checker, EntityId, KnownLimit } from '../../../simulation/checks/api.ts'
import { CHANNEL_KINDS, livenessCheck, NONE, WaitForGraph } from '../../../simulation/checks/api.ts'

const meetTogether: Checker = {
  id: 'meet-together',
  label: 'an output waits for its input',
  says: 'An output completes only after the process at the other end has input the same value.',
  start(context, verdict) {
    const taken = new Map<string, number>()
    context.on('occamInput', ({ entity, partner, value }) =>
      taken.set(`${partner} ${entity}`, value),
    )
    context.on('occamOutput', ({ entity, partner, value, index }) => {
      verdict.exercised()
      if (taken.get(`${entity} ${partner}`) !== value)
        verdict.broken(
          `${context.nameOf(entity)} continues before ${context.nameOf(partner)} has input ${value}.`,
          index,
        )
      taken.delete(`${entity} ${partner}`)
    })
  },
}

const channelsProgress = livenessCheck({
  id: 'channels-progress',
  label: 'every process finishes',
  says: 'Every Occam process completes its inputs and outputs.',
  deadlineMs: 1000,
  track(context, operations, faults) {
    const graph = new WaitForGraph()
    /** The last frame that each host has missed. */
    const missed = new Map<EntityId, EntityId>()
    context.on(CHANNEL_KINDS, (at) => graph.apply(at))
    context.on(['lost', 'damaged', 'overrun', 'ignored'], ({ entity, receiver }) =>
      missed.set(receiver, entity),
    )
    const deathOf = (process: EntityId): string | null => {
      if (process === NONE) return 'its partner never started'
      if (faults.isDown(process, 0)) return `${context.nameOf(faults.hostOf(process))} crashed`
      return faults.wasKilled(process) ? faults.deathOf(process) : null
    }
    const explain = (process: EntityId): KnownLimit | null => {
      const chain = [process, ...graph.awaitedBy(process)]
      const death = chain.map(deathOf).find((each) => each !== null)
      if (death)
        return {
          limit: 'process-gone',
          says: `It waits, directly or not, for a process that has stopped: ${death}.`,
        }
      const host = chain.map((each) => faults.hostOf(each)).find((each) => missed.has(each))
      if (host === undefined) return null
      return {
        limit: 'link-error',
        says: `It depends on ${context.nameOf(host)}, which missed ${context.nameOf(missed.get(host) ?? NONE)}, and links do not retransmit.`,
      }
    }
    context.on('occamWaits', (at) => {
      const { entity, direction } = at
      operations.begin([entity], at, {
        what: direction === 'output' ? 'its output' : 'its input',
        limit: () => explain(entity),
      })
    })
    context.on('occamFinished', ({ entity }) => operations.finish([entity]))
  },
})

export const checkers: readonly Checker[] = [meetTogether, channelsProgress]
