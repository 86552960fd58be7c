import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { processName } from '../../../analysis/wording/names.ts'

export const descriptions = {
  ejectInvoked: ({ who }) => `${who} invokes the mailbox.`,
  ejectReturned: ({ who, messages }) => `${who} gets a reply: the message count is ${messages}.`,
  ejectUnavailable: ({ who }) => `${who} gives up its invocation.`,
  ejectActivated: ({ who, contents }) => `${who} **activates** the mailbox with [${contents}].`,
  ejectChanged: ({ who, contents }) => `${who} now holds messages [${contents}].`,
  ejectDeactivated: ({ who, reason }) => `${who} deactivates the mailbox: ${reason}.`,
  ejectSuspected: ({ who }) => `${who} suspects that the holder has crashed.`,
  ejectStoring: ({ who, contents }) => `${who} starts writing [${contents}] to disk.`,
  ejectStored: ({ who, contents }) => `${who} has [${contents}] on disk.`,
  ejectAssigned: ({ trace, who, holder, epoch }) =>
    `${who} assigns epoch ${epoch} to ${processName(trace, holder)}.`,
  ejectCheckpointed: ({ who }) => `${who} completes a **checkpoint**.`,
} satisfies Descriptions
