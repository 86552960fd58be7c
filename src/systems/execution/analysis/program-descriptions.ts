/** Describes the records of remote execution. */

import type { Descriptions } from '../../../analysis/descriptions.ts'
import { hostName, processName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'
import type { Exit } from '../records.ts'

/** Indexed by the last digit of a file number. */
const NAMES = ['', 'rates', 'input', 'report']
const ENDS: Readonly<Record<keyof typeof Exit, string>> = {
  well: '**exits normally**',
  notAllowed: 'exits: **permission denied**',
  notLoaded: 'exits: it **could not be loaded**',
  lostTouch: 'exits with an **I/O error**',
}
export const programDescriptions = {
  environmentMade: ({ trace, entity }) =>
    `${hostName(trace, entity)} creates an **address space** and a logical host for a guest.`,
  programLoaded: ({ trace, entity, bytes }) =>
    `${processName(trace, entity)} is **loaded**: ${Math.round(bytes / 1024)} KB, straight into its memory.`,
  programBegun: ({ trace, entity, client }) =>
    `${processName(trace, entity)} **starts** on behalf of ${processName(trace, client)}.`,
  environmentCleared: ({ trace, entity, processes }) =>
    `${processName(trace, entity)} **destroys the environment**, and ${count(processes, 'process', 'processes')} with it.`,
  programExited: ({ trace, entity, status, lines }) =>
    `${processName(trace, entity)} ${ENDS[status]}, after ${count(lines, 'line')}.`,
  nameResolved: ({ trace, entity, client, file }) =>
    `On ${hostName(trace, entity)}, “${NAMES[file % 10] ?? file}” resolves to file ${file} for ${processName(trace, client)}.`,
  lineShown: ({ trace, entity, writer, line }) =>
    `**${hostName(trace, entity)}’s screen** shows a line of ${processName(trace, writer)}: “${line}”.`,
  openedFor: ({ trace, entity, client, user }) =>
    user < 0
      ? `${processName(trace, entity)} **denies access** to ${processName(trace, client)} (user ${-user}).`
      : `${processName(trace, entity)} opens a file for ${processName(trace, client)} as user ${user}.`,
  lineRead: ({ trace, entity, client, user }) =>
    `${processName(trace, entity)} reads a line of user ${user}’s open file to ${processName(trace, client)}.`,
  lineWritten: ({ trace, entity, client, lines }) =>
    `${processName(trace, entity)} appends a line for ${processName(trace, client)}: ${count(lines, 'line')} by now.`,
} satisfies Descriptions
