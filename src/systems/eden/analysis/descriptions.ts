import type { Descriptions } from '../../../analysis/descriptions.ts'
import { processName } from '../../../analysis/names.ts'

export const descriptions = {
  ejectInvoked: ({ trace, entity }) => `${processName(trace, entity)} invokes the mailbox.`,
  ejectReturned: ({ trace, entity, messages }) =>
    `${processName(trace, entity)} gets a reply: the message count is ${messages}.`,
  ejectUnavailable: ({ trace, entity }) => `${processName(trace, entity)} gives up its invocation.`,
  ejectActivated: ({ trace, entity, contents }) =>
    `${processName(trace, entity)} **activates** the mailbox with [${contents}].`,
  ejectChanged: ({ trace, entity, contents }) =>
    `${processName(trace, entity)} now holds messages [${contents}].`,
  ejectDeactivated: ({ trace, entity, reason }) =>
    `${processName(trace, entity)} deactivates the mailbox: ${reason}.`,
  ejectSuspected: ({ trace, entity }) =>
    `${processName(trace, entity)} suspects that the holder has crashed.`,
  ejectStoring: ({ trace, entity, contents }) =>
    `${processName(trace, entity)} starts writing [${contents}] to disk.`,
  ejectStored: ({ trace, entity, contents }) =>
    `${processName(trace, entity)} has [${contents}] on disk.`,
  ejectAssigned: ({ trace, entity, holder, epoch }) =>
    `${processName(trace, entity)} assigns epoch ${epoch} to ${processName(trace, holder)}.`,
  ejectCheckpointed: ({ trace, entity }) =>
    `${processName(trace, entity)} completes a **checkpoint**.`,
} satisfies Descriptions
