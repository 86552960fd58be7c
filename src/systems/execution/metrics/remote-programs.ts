/** Metrics of remote execution. */

import type { Metric } from '../../../trace/fold.ts'
import { foreignContext } from '../../../trace/foreign-context.ts'
import type { EntityId } from '../../../trace/record.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'
import { updateOutcome } from '../../groups/metrics/groups.ts'

/** Mean time to create and destroy an environment. */
const setupMs: Metric = {
  name: 'setupMs',
  start(context) {
    const asked = new Map<EntityId, number>()
    const making = new Map<number, number>()
    let nanos = 0
    let environments = 0
    context.on('received', ({ receiver, time }) => void asked.set(receiver, time))
    context.on('environmentMade', ({ creator, logicalHost, time }) => {
      making.set(logicalHost, time - (asked.get(creator) ?? time))
    })
    context.on('environmentCleared', ({ entity, logicalHost, time }) => {
      const made = making.get(logicalHost)
      if (made === undefined) return
      nanos += made + time - (asked.get(entity) ?? time)
      environments++
    })
    return () => (environments === 0 ? null : nanos / environments / NS_PER_MS)
  },
}

/** Mean time from the command to the first instruction. */
const startMs: Metric = {
  name: 'startMs',
  start(context) {
    const since = new Map<EntityId, number>()
    let nanos = 0
    let begun = 0
    context.on('sendOpen', ({ entity, time }) => {
      const process = context.parentOf(entity)
      if (!since.has(process)) since.set(process, time)
    })
    context.on('programBegun', ({ client, time }) => {
      nanos += time - (since.get(client) ?? time)
      begun++
    })
    return () => (begun === 0 ? null : nanos / begun / NS_PER_MS)
  },
}

/** Operations that used another user's environment. */
const foreignLookups: Metric = {
  name: 'foreignLookups',
  start(context) {
    let foreign = 0
    foreignContext(context, {
      used: (what) => {
        if (what.foreign) foreign++
      },
    })
    return () => foreign
  },
}

/** The shell's result and the lines written; in a run without these files, the outcome of an update. */
const outcomeState: Metric = {
  name: 'outcomeState',
  start(context) {
    const ofUpdate = updateOutcome.start(context)
    let files = false
    let outcome = 'waiting'
    let lines = 0
    let foreign = false
    context.on(['openedFor', 'processCreated'], (record) => {
      files ||= record.type === 'openedFor' || record.program === 'command'
    })
    context.on('change:text', ({ entity, after }) => {
      if (context.localName(entity) === 'outcome') outcome = after
    })
    context.on('lineWritten', (record) => {
      lines = record.lines
    })
    foreignContext(context, {
      used: (what) => {
        foreign ||= what.foreign
      },
    })
    return (endNs) => {
      if (!files) return ofUpdate(endNs)
      const how = foreign ? `${outcome}, as a stranger` : outcome
      return `${how}, ${lines} line${lines === 1 ? '' : 's'}`
    }
  },
}

export const REMOTE_PROGRAM_METRICS: readonly Metric[] = [
  setupMs,
  startMs,
  foreignLookups,
  outcomeState,
]
