/** Describes the records of immutable files and directories. */

import { processName } from '../../../analysis/names.ts'
import type { Descriptions } from '../../../analysis/told.ts'
import { versionWord } from '../../../analysis/version-name.ts'
import { DirectoryMode, VersionEnd, VersionRead } from '../records.ts'

const PROGRAMS = 16
const part = (value: number) => `part ${(value % PROGRAMS) + 1}`

const MODES: Readonly<Record<number, string>> = {
  [DirectoryMode.waits]: '**waits for its partner** before it serves',
  [DirectoryMode.oneCopy]: 'serves **alone**',
  [DirectoryMode.twoCopies]: 'serves **with its partner**',
}
const GONE: Readonly<Record<number, string>> = {
  [VersionEnd.destroyed]: 'a client requested it',
  [VersionEnd.collected]: 'its time to live expired',
  [VersionEnd.neverCommitted]: 'it was never committed',
}

export const descriptions = {
  storeMounted: ({ trace, entity, a }) =>
    `${processName(trace, entity)} has read its disk: **${a === 1 ? '1 version' : `${a} versions`}**.`,
  versionFound: ({ trace, entity, a }) =>
    `${processName(trace, entity)} **finds ${versionWord(a)}** on its disk.`,
  versionCommitted: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **commits ${versionWord(a)}**, ${b === 1 ? 'which is on its disk' : 'in memory only'}: it never changes again.`,
  versionOnDisk: ({ trace, entity, a }) =>
    `${processName(trace, entity)} has **${versionWord(a)} on its disk** now.`,
  versionGone: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **deletes ${versionWord(a)}**: ${GONE[b] ?? 'it is no more'}.`,
  versionMissing: ({ trace, entity, a }) =>
    `${processName(trace, entity)} is asked for ${versionWord(a)} and **has no such version**.`,
  versionPart: ({ trace, entity, a }) =>
    `${processName(trace, entity)} sees ${part(a)} of ${versionWord(Math.floor(a / PROGRAMS))}.`,
  nameLinked: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)}: name ${a} **${b === 0 ? 'denotes nothing' : `denotes ${versionWord(b)}`}** from now on.`,
  versionReading: ({ trace, entity, a, b }) =>
    a === 0
      ? `${processName(trace, entity)} finds that name ${b} is unbound.`
      : `${processName(trace, entity)} reads ${versionWord(a)}, to which name ${b} refers.`,
  versionRead: ({ trace, entity, a, b }) =>
    b === VersionRead.failed
      ? `${processName(trace, entity)} **cannot read ${versionWord(a)}**.`
      : `${processName(trace, entity)} **has ${versionWord(a)}**${b === VersionRead.ownCopy ? ' in its cache' : ''}.`,
  saveBegun: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **saves** name ${b}, for the ${nth(a)} time.`,
  savePart: ({ trace, entity, a }) =>
    `${processName(trace, entity)} has ${part(a)} of what it saves.`,
  saveEnded: ({ trace, entity, b }) =>
    b === 0
      ? `${processName(trace, entity)} **could not save**.`
      : `${processName(trace, entity)} **gets confirmation of its save**, as ${versionWord(b)}.`,
  keepsAlike: ({ trace, entity, a }) =>
    `${processName(trace, entity)} **validates or updates** a copy of ${versionWord(a)}.`,
  basedOn: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} has ${versionWord(a)}, made from ${b === 0 ? 'nothing' : versionWord(b)}, and requests the **swap**.`,
  intentionKept: ({ trace, entity, a, b }) =>
    b === 1
      ? `${processName(trace, entity)} **commits** update ${a} by writing its commit block.`
      : `${processName(trace, entity)} **keeps its partner’s intention**, update ${a}, on its disk.`,
  rolledForward: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **applies** update ${a}${b === 1 ? ' once more' : ''} to the directory blocks.`,
  swapRefused: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **rejects the swap**: name ${a} denotes ${b === 0 ? 'nothing' : versionWord(b)}, not the expected version.`,
  directoryMode: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} ${MODES[a] ?? 'goes on'}, after update ${b}.`,
  partnerSilent: ({ trace, entity }) =>
    `${processName(trace, entity)} gets **no answer from its partner**.`,
} satisfies Descriptions

function nth(n: number): string {
  return ['', 'first', 'second', 'third', 'fourth'][n] ?? `${n}th`
}
