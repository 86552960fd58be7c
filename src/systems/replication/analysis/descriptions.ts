/** Describes the records of replicated files. */

import type { Descriptions } from '../../../analysis/descriptions.ts'
import { hostName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'

const replicas = (n: number) => (n === 1 ? '1 replica' : `${n} replicas`)
const few = (copies: number, quorum: number) =>
  quorum === 0
    ? 'the writer does not answer'
    : `${copies} of the required ${replicas(quorum)} answered`

export const descriptions = {
  copyReadBegun: ({ trace, entity, quorum }) =>
    `${hostName(trace, entity)} begins to **read the file**: ${replicas(quorum)} must answer.`,
  copyReadEnded: ({ trace, entity, version, copies }) =>
    `${hostName(trace, entity)} has **read version ${version}**, the newest of ${count(copies, 'answer')}.`,
  copyReadRefused: ({ trace, entity, copies, quorum }) =>
    `${hostName(trace, entity)} **cannot read**: ${few(copies, quorum)}.`,
  copyWriteBegun: ({ trace, entity, quorum }) =>
    `${hostName(trace, entity)} begins to **write the file**: ${replicas(quorum)} must store it.`,
  copyWriteCommitted: ({ trace, entity, version, copies }) =>
    `**Version ${version} is committed**: ${hostName(trace, entity)} has acknowledgements from ${replicas(copies)}.`,
  copyWriteRefused: ({ trace, entity, copies, quorum }) =>
    `${hostName(trace, entity)} reports a **failed write, outcome unknown**: ${few(copies, quorum)}.`,
  copyServed: ({ trace, entity, client, version }) =>
    `${hostName(trace, entity)} replies to ${hostName(trace, client)} with **version ${version}**.`,
  copyStored: ({ trace, entity, version }) =>
    `${hostName(trace, entity)} has **version ${version} on its disk**.`,
  copyFound: ({ trace, entity, version, state }) =>
    state === 'whole'
      ? `${hostName(trace, entity)} finds **version ${version}** on its disk.`
      : `${hostName(trace, entity)} finds version ${version} on its disk, and **may have lost** a later one.`,
  copyHeldBack: ({ trace, entity, client }) =>
    `${hostName(trace, entity)} **rejects** a request from ${hostName(trace, client)}: it has not caught up.`,
  copyCaughtUp: ({ trace, entity, version }) =>
    `${hostName(trace, entity)} has **caught up** and serves version ${version}.`,
} satisfies Descriptions
