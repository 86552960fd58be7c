/** Metrics of remote execution. */

import { counting, defineMetrics, meanDuration } from '../../../simulation/metrics/reducers.ts'
import { foreignContext } from '../../../simulation/trace/foreign-context.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { updateOutcome } from '../../groups/metrics/groups.ts'

export const REMOTE_PROGRAM_METRICS = defineMetrics({
  /** Mean time to create and destroy an environment. */
  setupMs: meanDuration((context, add) => {
    const asked = new Map<EntityId, number>()
    const making = new Map<number, number>()
    context.on('received', ({ receiver, time }) => void asked.set(receiver, time))
    context.on('environmentMade', ({ creator, logicalHost, time }) => {
      making.set(logicalHost, time - (asked.get(creator) ?? time))
    })
    context.on('environmentCleared', ({ entity, logicalHost, time }) => {
      const made = making.get(logicalHost)
      if (made === undefined) return
      add(made + time - (asked.get(entity) ?? time))
    })
  }),

  /** Mean time from the command to the first instruction. */
  startMs: meanDuration((context, add) => {
    const since = new Map<EntityId, number>()
    context.on('sendOpen', ({ entity, time }) => {
      const process = context.parentOf(entity)
      if (!since.has(process)) since.set(process, time)
    })
    context.on('programBegun', ({ client, time }) => {
      add(time - (since.get(client) ?? time))
    })
  }),

  /** Operations that used another user's environment. */
  foreignLookups: counting((context, add) => {
    foreignContext(context, {
      used: (what) => {
        if (what.foreign) add()
      },
    })
  }),

  /** The shell's result and the lines written; in a run without these files, the outcome of an update. */
  outcomeState(context) {
    const ofUpdate = updateOutcome(context)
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
})
