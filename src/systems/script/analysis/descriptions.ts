import { processName } from '../../../analysis/names.ts'
import type { Descriptions } from '../../../analysis/told.ts'
import { EntityType } from '../../../trace/entities.ts'

export const descriptions = {
  messagePosted: ({ trace, entity, recipient, message }) => {
    const sender = processName(trace, trace.within(entity, EntityType.process))
    return `${sender} sends ${message}${recipient < 0 ? '' : ` to ${trace.nameOf(recipient)}`}.`
  },
  messageTaken: ({ trace, recipient, message }) =>
    `${processName(trace, recipient)} receives ${message}.`,
  waitTimedOut: ({ trace, entity }) => `${processName(trace, entity)} times out.`,
  variableSaved: ({ trace, entity, assignment }) =>
    `${processName(trace, entity)} writes ${assignment} to stable storage.`,
  scriptMarked: ({ trace, entity, label }) => `${processName(trace, entity)}: ${label}.`,
  scriptShows: ({ trace, entity, label }) => `${processName(trace, entity)} shows ${label}.`,
  scriptFailed: ({ trace, entity, error }) =>
    `${processName(trace, entity)} **fails**. ${error.replace(/\.?$/, '.')}`,
} satisfies Descriptions
