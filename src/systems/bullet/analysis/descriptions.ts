/** Describes the records of immutable files and directories. */

import type { Descriptions } from '../../../analysis/descriptions.ts'
import { processName } from '../../../analysis/names.ts'
import { versionWord } from '../../../analysis/version-name.ts'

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
  storeMounted: ({ trace, entity, versions }) =>
    `${processName(trace, entity)} has read its disk: **${versions === 1 ? '1 version' : `${versions} versions`}**.`,
  versionFound: ({ trace, entity, version }) =>
    `${processName(trace, entity)} **finds ${versionWord(version)}** on its disk.`,
  versionCommitted: ({ trace, entity, version, isOnDisk }) =>
    `${processName(trace, entity)} **commits ${versionWord(version)}**, ${isOnDisk ? 'which is on its disk' : 'in memory only'}: it never changes again.`,
  versionOnDisk: ({ trace, entity, version }) =>
    `${processName(trace, entity)} has **${versionWord(version)} on its disk** now.`,
  versionGone: ({ trace, entity, version, reason }) =>
    `${processName(trace, entity)} **deletes ${versionWord(version)}**: ${GONE[reason]}.`,
  versionMissing: ({ trace, entity, version }) =>
    `${processName(trace, entity)} is asked for ${versionWord(version)} and **has no such version**.`,
  versionPart: ({ trace, entity, version, part }) =>
    `${processName(trace, entity)} sees part ${part + 1} of ${versionWord(version)}.`,
  nameLinked: ({ trace, entity, entry, version }) =>
    `${processName(trace, entity)}: name ${entry} **${version === 0 ? 'denotes nothing' : `denotes ${versionWord(version)}`}** from now on.`,
  versionReading: ({ trace, entity, version, entry }) =>
    version === 0
      ? `${processName(trace, entity)} finds that name ${entry} is unbound.`
      : `${processName(trace, entity)} reads ${versionWord(version)}, to which name ${entry} refers.`,
  versionRead: ({ trace, entity, version, outcome }) =>
    outcome === 'failed'
      ? `${processName(trace, entity)} **cannot read ${versionWord(version)}**.`
      : `${processName(trace, entity)} **has ${versionWord(version)}**${outcome === 'ownCopy' ? ' in its cache' : ''}.`,
  saveBegun: ({ trace, entity, save, entry }) =>
    `${processName(trace, entity)} **saves** name ${entry}, for the ${nth(save)} time.`,
  savePart: ({ trace, entity, part }) =>
    `${processName(trace, entity)} has part ${part + 1} of what it saves.`,
  saveEnded: ({ trace, entity, version }) =>
    version === 0
      ? `${processName(trace, entity)} **could not save**.`
      : `${processName(trace, entity)} **gets confirmation of its save**, as ${versionWord(version)}.`,
  keepsAlike: ({ trace, entity, version }) =>
    `${processName(trace, entity)} **validates or updates** a copy of ${versionWord(version)}.`,
  basedOn: ({ trace, entity, version, base }) =>
    `${processName(trace, entity)} has ${versionWord(version)}, made from ${base === 0 ? 'nothing' : versionWord(base)}, and requests the **swap**.`,
  intentionKept: ({ trace, entity, updates, isOwn }) =>
    isOwn
      ? `${processName(trace, entity)} **commits** update ${updates} by writing its commit block.`
      : `${processName(trace, entity)} **keeps its partner’s intention**, update ${updates}, on its disk.`,
  rolledForward: ({ trace, entity, updates, isRecovery }) =>
    `${processName(trace, entity)} **applies** update ${updates}${isRecovery ? ' once more' : ''} to the directory blocks.`,
  swapRefused: ({ trace, entity, entry, version }) =>
    `${processName(trace, entity)} **rejects the swap**: name ${entry} denotes ${version === 0 ? 'nothing' : versionWord(version)}, not the expected version.`,
  directoryMode: ({ trace, entity, mode, updates }) =>
    `${processName(trace, entity)} ${MODES[mode]}, after update ${updates}.`,
  partnerSilent: ({ trace, entity }) =>
    `${processName(trace, entity)} gets **no answer from its partner**.`,
} satisfies Descriptions

function nth(n: number): string {
  return ['', 'first', 'second', 'third', 'fourth'][n] ?? `${n}th`
}
