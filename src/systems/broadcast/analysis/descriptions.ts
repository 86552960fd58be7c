/** Describes the records of ordered broadcast. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { exchangeName, processName } from '../../../analysis/wording/names.ts'
import { count } from '../../../analysis/wording/numbers.ts'

export const descriptions = {
  memberStopped: ({ who }) => `${who} **leaves the group**.`,
  broadcast: ({ who, bytes, message }) =>
    `${who} multicasts **${message}**, ${count(bytes, 'byte')}.`,
  numbered: ({ trace, entity, sequencer, sequence }) =>
    `${processName(trace, sequencer)} gives ${exchangeName(trace, entity)} **sequence number ${sequence}**.`,
  gapSeen: ({ who, first, last }) =>
    `${who} **detects a gap** at ${first === last ? `number ${first}` : `numbers ${first} to ${last}`}.`,
  suspected: ({ trace, who, suspect }) => `${who} **suspects ${processName(trace, suspect)}**.`,
  installed: ({ who, view, members }) =>
    `${who} installs **a new view** of the group, with ${count(members, 'member')} and the identifier ${view}.`,
  held: ({ who, sequence, message }) => `${who} **holds ${message}** under number ${sequence}.`,
  tokenPassed: ({ trace, who, successor, timestamp }) =>
    `${who} **passes the token on** to ${processName(trace, successor)}, with timestamp ${timestamp}.`,
  tokenAccepted: ({ who, timestamp }) =>
    `${who} **takes the token**: timestamp ${timestamp} is the last one assigned.`,
  listBegins: ({ who, list, timestamp }) =>
    `${who} begins **list ${list}** with the history up to timestamp ${timestamp}.`,
  historyCut: ({ who, timestamp, discarded }) =>
    `${who} **discards** its history beyond number ${timestamp}: ${count(discarded, 'message')}.`,
} satisfies Descriptions
