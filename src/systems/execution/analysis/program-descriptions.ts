/** Describes the records of remote execution. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { processName } from '../../../analysis/wording/names.ts'
import { count } from '../../../analysis/wording/numbers.ts'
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
  environmentMade: ({ host }) =>
    `${host} creates an **address space** and a logical host for a guest.`,
  programLoaded: ({ who, bytes }) =>
    `${who} is **loaded**: ${Math.round(bytes / 1024)} KB, straight into its memory.`,
  programBegun: ({ trace, who, client }) =>
    `${who} **starts** on behalf of ${processName(trace, client)}.`,
  environmentCleared: ({ who, processes }) =>
    `${who} **destroys the environment**, and ${count(processes, 'process', 'processes')} with it.`,
  programExited: ({ who, status, lines }) =>
    `${who} ${ENDS[status]}, after ${count(lines, 'line')}.`,
  nameResolved: ({ trace, host, client, file }) =>
    `On ${host}, “${NAMES[file % 10] ?? file}” resolves to file ${file} for ${processName(trace, client)}.`,
  lineShown: ({ trace, host, writer, line }) =>
    `**${host}’s screen** shows a line of ${processName(trace, writer)}: “${line}”.`,
  openedFor: ({ trace, who, client, user }) =>
    user < 0
      ? `${who} **denies access** to ${processName(trace, client)} (user ${-user}).`
      : `${who} opens a file for ${processName(trace, client)} as user ${user}.`,
  lineRead: ({ trace, who, client, user }) =>
    `${who} reads a line of user ${user}’s open file to ${processName(trace, client)}.`,
  lineWritten: ({ trace, who, client, lines }) =>
    `${who} appends a line for ${processName(trace, client)}: ${count(lines, 'line')} by now.`,
} satisfies Descriptions
