/** Describes the records of immutable files and directories. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { versionWord } from '../../../analysis/wording/version-name.ts'

const MODES = {
  waits: '**waits for its partner** before it serves',
  oneCopy: 'serves **alone**',
  twoCopies: 'serves **with its partner**',
}
const GONE = {
  destroyed: 'a client requested it',
  collected: 'its time to live expired',
  neverCommitted: 'it was never committed',
}

export const descriptions = {
  storeMounted: ({ who, versions }) =>
    `${who} has read its disk: **${versions === 1 ? '1 version' : `${versions} versions`}**.`,
  versionFound: ({ who, version }) => `${who} **finds ${versionWord(version)}** on its disk.`,
  versionCommitted: ({ who, version, isOnDisk }) =>
    `${who} **commits ${versionWord(version)}**, ${isOnDisk ? 'which is on its disk' : 'in memory only'}: it never changes again.`,
  versionOnDisk: ({ who, version }) => `${who} has **${versionWord(version)} on its disk** now.`,
  versionGone: ({ who, version, reason }) =>
    `${who} **deletes ${versionWord(version)}**: ${GONE[reason]}.`,
  versionMissing: ({ who, version }) =>
    `${who} is asked for ${versionWord(version)} and **has no such version**.`,
  versionPart: ({ who, version, part }) =>
    `${who} sees part ${part + 1} of ${versionWord(version)}.`,
  nameLinked: ({ who, entry, version }) =>
    `${who}: name ${entry} **${version === 0 ? 'denotes nothing' : `denotes ${versionWord(version)}`}** from now on.`,
  versionReading: ({ who, version, entry }) =>
    version === 0
      ? `${who} finds that name ${entry} is unbound.`
      : `${who} reads ${versionWord(version)}, to which name ${entry} refers.`,
  versionRead: ({ who, version, outcome }) =>
    outcome === 'failed'
      ? `${who} **cannot read ${versionWord(version)}**.`
      : `${who} **has ${versionWord(version)}**${outcome === 'ownCopy' ? ' in its cache' : ''}.`,
  saveBegun: ({ who, save, entry }) => `${who} **saves** name ${entry}, for the ${nth(save)} time.`,
  savePart: ({ who, part }) => `${who} has part ${part + 1} of what it saves.`,
  saveEnded: ({ who, version }) =>
    version === 0
      ? `${who} **gets no confirmation of its save**.`
      : `${who} **gets confirmation of its save**, as ${versionWord(version)}.`,
  keepsAlike: ({ who, version }) =>
    `${who} **validates or updates** a copy of ${versionWord(version)}.`,
  basedOn: ({ who, version, base }) =>
    `${who} has ${versionWord(version)}, made from ${base === 0 ? 'nothing' : versionWord(base)}, and requests the **swap**.`,
  intentionKept: ({ who, updates, isOwn }) =>
    isOwn
      ? `${who} **commits** update ${updates} by writing its commit block.`
      : `${who} **keeps its partner’s intention**, update ${updates}, on its disk.`,
  rolledForward: ({ who, updates, isRecovery }) =>
    `${who} **applies** update ${updates}${isRecovery ? ' once more' : ''} to the directory blocks.`,
  swapRefused: ({ who, entry, version }) =>
    `${who} **rejects the swap**: name ${entry} denotes ${version === 0 ? 'nothing' : versionWord(version)}, not the expected version.`,
  directoryMode: ({ who, mode, updates }) => `${who} ${MODES[mode]}, after update ${updates}.`,
  partnerSilent: ({ who }) => `${who} gets **no answer from its partner**.`,
} satisfies Descriptions

function nth(n: number): string {
  return ['', 'first', 'second', 'third', 'fourth'][n] ?? `${n}th`
}
