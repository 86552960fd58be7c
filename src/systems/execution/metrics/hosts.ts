import { NS_PER_MS } from '../../../base/time-units.ts'
import { countOf, defineMetrics, MEAN, summaryOf } from '../../../simulation/metrics/reducers.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

const STARTED = 'started'

export const HOST_METRICS = defineMetrics({
  /** Mean time from a user's first query to its first choice. */
  selectionMs(context) {
    const since = new Map<EntityId, number>()
    const chose = new Set<EntityId>()
    let nanos = 0
    context.on('sendOpen', ({ entity, time }) => {
      const process = context.parentOf(entity)
      if (!since.has(process)) since.set(process, time)
    })
    context.on('hostChosen', ({ entity, time }) => {
      if (chose.has(entity)) return
      chose.add(entity)
      nanos += time - (since.get(entity) ?? time)
    })
    return () => (chose.size === 0 ? null : nanos / chose.size / NS_PER_MS)
  },

  /** The most guest programs on one host at a time. */
  jobsOnBusiestHost(context) {
    const running = new Map<EntityId, number>()
    let most = 0
    context.on(['programStarted', 'programEnded'], ({ entity, type }) => {
      const now = (running.get(entity) ?? 0) + (type === 'programStarted' ? 1 : -1)
      running.set(entity, now)
      most = Math.max(most, now)
    })
    return () => most
  },

  /** Mean load of the chosen host before the start. */
  loadAtStart: summaryOf('programStarted', ({ load }) => load, MEAN),

  /** Mean time to create and destroy an environment. */
  environmentMs(context) {
    const since = new Map<number, number>()
    const made = new Map<number, number>()
    let nanos = 0
    let programs = 0
    context.on(['programStarted', 'programEnded'], ({ time, program }) => since.set(program, time))
    context.on('change:placeFor', ({ time, before, after }) => {
      const program = after === 0 ? before : after
      const begun = since.get(program)
      if (begun === undefined) return
      since.delete(program)
      if (after !== 0) made.set(program, time - begun)
      else if (made.has(program)) {
        nanos += (made.get(program) as number) + time - begun
        programs++
      }
    })
    return () => (programs === 0 ? null : nanos / programs / NS_PER_MS)
  },

  /** Users who got an error or an unknown outcome. */
  usersTold: countOf(
    'change:text',
    ({ entity, after }, context) => context.localName(entity) === 'outcome' && after !== STARTED,
  ),
})
