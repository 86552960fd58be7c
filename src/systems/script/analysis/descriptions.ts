import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { processName } from '../../../analysis/wording/names.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { ValueWriter } from '../../../simulation/trace/script-display.ts'

/** Without the run's setup it only keeps right-to-left fields in order. */
const writer = new ValueWriter()

export const descriptions = {
  messagePosted: ({ trace, entity, recipient, message }) => {
    const sender = processName(trace, trace.within(entity, EntityType.process))
    return `${sender} sends ${writer.message(message)}${recipient < 0 ? '' : ` to ${trace.nameOf(recipient)}`}.`
  },
  messageTaken: ({ trace, recipient, message }) =>
    `${processName(trace, recipient)} receives ${writer.message(message)}.`,
  waitTimedOut: ({ who }) => `${who} times out.`,
  variableSaved: ({ who, assignment }) => `${who} writes ${assignment} to stable storage.`,
  scriptMarked: ({ who, label }) => `${who}: ${label}.`,
  scriptShows: ({ who, label }) => `${who} shows ${label}.`,
  scriptFailed: ({ who, error }) => `${who} **fails**. ${error.replace(/\.?$/, '.')}`,
} satisfies Descriptions
