import type { FoldContext, Metric } from '../../../trace/fold.ts'
import type { EntityId } from '../../../trace/record.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'

/** Mean time from a user's first query to its first choice. */
const selectionMs: Metric = {
  name: 'selectionMs',
  start(context) {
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
}

/** The most guest programs on one host at a time. */
const jobsOnBusiestHost: Metric = {
  name: 'jobsOnBusiestHost',
  start(context) {
    const running = new Map<EntityId, number>()
    let most = 0
    context.on(['programStarted', 'programEnded'], ({ entity, type }) => {
      const now = (running.get(entity) ?? 0) + (type === 'programStarted' ? 1 : -1)
      running.set(entity, now)
      most = Math.max(most, now)
    })
    return () => most
  },
}

/** Mean load of the chosen host before the start. */
const loadAtStart: Metric = {
  name: 'loadAtStart',
  start(context) {
    let started = 0
    let before = 0
    context.on('programStarted', ({ load }) => {
      started++
      before += load
    })
    return () => (started === 0 ? null : before / started)
  },
}

/** Mean time to create and destroy an environment. */
const environmentMs: Metric = {
  name: 'environmentMs',
  start(context) {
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
}

const STARTED = 'started'

/** Users who got an error or an unknown outcome. */
const usersTold: Metric = {
  name: 'usersTold',
  start(context: FoldContext) {
    let count = 0
    context.on('change:text', ({ entity, after }) => {
      if (context.localName(entity) === 'outcome' && after !== STARTED) count++
    })
    return () => count
  },
}

export const HOST_METRICS: readonly Metric[] = [
  selectionMs,
  jobsOnBusiestHost,
  loadAtStart,
  environmentMs,
  usersTold,
]
