/** Describes the records of remote execution. */

import { hostName, processName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'
import type { Descriptions } from '../../../analysis/told.ts'
import { Exit } from '../records.ts'

/** Indexed by the last digit of a file number. */
const NAMES = ['', 'rates', 'input', 'report']
const ENDS: Readonly<Record<number, string>> = {
  [Exit.well]: '**exits normally**',
  [Exit.notAllowed]: 'exits: **permission denied**',
  [Exit.notLoaded]: 'exits: it **could not be loaded**',
  [Exit.lostTouch]: 'exits with an **I/O error**',
}
export const programDescriptions = {
  environmentMade: ({ trace, entity }) =>
    `${hostName(trace, entity)} creates an **address space** and a logical host for a guest.`,
  programLoaded: ({ trace, entity, a }) =>
    `${processName(trace, entity)} is **loaded**: ${Math.round(a / 1024)} KB, straight into its memory.`,
  programBegun: ({ trace, entity, a }) =>
    `${processName(trace, entity)} **starts** on behalf of ${processName(trace, a)}.`,
  environmentCleared: ({ trace, entity, b }) =>
    `${processName(trace, entity)} **destroys the environment**, and ${count(b, 'process', 'processes')} with it.`,
  programExited: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} ${ENDS[a] ?? 'has ended'}, after ${count(b, 'line')}.`,
  nameResolved: ({ trace, entity, a, b }) =>
    `On ${hostName(trace, entity)}, “${NAMES[b % 10] ?? b}” resolves to file ${b} for ${processName(trace, a)}.`,
  lineShown: ({ trace, entity, a, b }) =>
    `**${hostName(trace, entity)}’s screen** shows a line of ${processName(trace, a)}: “${trace.string(b)}”.`,
  openedFor: ({ trace, entity, a, b }) =>
    b < 0
      ? `${processName(trace, entity)} **denies access** to ${processName(trace, a)} (user ${-b}).`
      : `${processName(trace, entity)} opens a file for ${processName(trace, a)} as user ${b}.`,
  lineRead: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} reads a line of user ${b}’s open file to ${processName(trace, a)}.`,
  lineWritten: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} appends a line for ${processName(trace, a)}: ${count(b, 'line')} by now.`,
} satisfies Descriptions
