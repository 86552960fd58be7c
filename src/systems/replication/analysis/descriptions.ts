/** Describes the records of replicated files. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { hostName } from '../../../analysis/wording/names.ts'
import { count } from '../../../analysis/wording/numbers.ts'

const replicas = (n: number) => (n === 1 ? '1 replica' : `${n} replicas`)
const few = (copies: number, quorum: number) =>
  quorum === 0
    ? 'the writer does not answer'
    : `${copies} of the required ${replicas(quorum)} answered`

export const descriptions = {
  copyReadBegun: ({ host, quorum }) =>
    `${host} begins to **read the file**: ${replicas(quorum)} must answer.`,
  copyReadEnded: ({ host, version, copies }) =>
    `${host} has **read version ${version}**, the newest of ${count(copies, 'answer')}.`,
  copyReadRefused: ({ host, copies, quorum }) => `${host} **cannot read**: ${few(copies, quorum)}.`,
  copyWriteBegun: ({ host, quorum }) =>
    `${host} begins to **write the file**: ${replicas(quorum)} must store it.`,
  copyWriteCommitted: ({ host, version, copies }) =>
    `**Version ${version} is committed**: ${host} has acknowledgements from ${replicas(copies)}.`,
  copyWriteRefused: ({ host, copies, quorum }) =>
    `${host} reports a **failed write**: ${few(copies, quorum)}.`,
  copyServed: ({ trace, host, client, version }) =>
    `${host} replies to ${hostName(trace, client)} with **version ${version}**.`,
  copyStored: ({ host, version }) => `${host} has **version ${version} on its disk**.`,
  copyFound: ({ host, version, state }) =>
    state === 'whole'
      ? `${host} finds **version ${version}** on its disk.`
      : `${host} finds version ${version} on its disk, and **may have lost** a later one.`,
  copyHeldBack: ({ trace, host, client }) =>
    `${host} **rejects** a request from ${hostName(trace, client)}: it has not caught up.`,
  copyCaughtUp: ({ host, version }) => `${host} has **caught up** and serves version ${version}.`,
} satisfies Descriptions
