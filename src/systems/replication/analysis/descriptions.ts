/** Describes the records of replicated files. */

import { hostName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'
import type { Descriptions } from '../../../analysis/told.ts'
import { CopyFound } from '../records.ts'

const copies = (n: number) => (n === 1 ? '1 replica' : `${n} replicas`)
const few = (a: number, b: number) =>
  b === 0 ? 'the writer does not answer' : `${a} of the required ${copies(b)} answered`

export const descriptions = {
  copyReadBegun: ({ trace, entity, a }) =>
    `${hostName(trace, entity)} begins to **read the file**: ${copies(a)} must answer.`,
  copyReadEnded: ({ trace, entity, a, b }) =>
    `${hostName(trace, entity)} has **read version ${a}**, the newest of ${count(b, 'answer')}.`,
  copyReadRefused: ({ trace, entity, a, b }) =>
    `${hostName(trace, entity)} **cannot read**: ${few(a, b)}.`,
  copyWriteBegun: ({ trace, entity, a }) =>
    `${hostName(trace, entity)} begins to **write the file**: ${copies(a)} must store it.`,
  copyWriteCommitted: ({ trace, entity, a, b }) =>
    `**Version ${a} is committed**: ${hostName(trace, entity)} has acknowledgements from ${copies(b)}.`,
  copyWriteRefused: ({ trace, entity, a, b }) =>
    `${hostName(trace, entity)} reports a **failed write, outcome unknown**: ${few(a, b)}.`,
  copyServed: ({ trace, entity, a, b }) =>
    `${hostName(trace, entity)} replies to ${hostName(trace, a)} with **version ${b}**.`,
  copyStored: ({ trace, entity, a }) =>
    `${hostName(trace, entity)} has **version ${a} on its disk**.`,
  copyFound: ({ trace, entity, a, b }) =>
    b === CopyFound.whole
      ? `${hostName(trace, entity)} finds **version ${a}** on its disk.`
      : `${hostName(trace, entity)} finds version ${a} on its disk, and **may have lost** a later one.`,
  copyHeldBack: ({ trace, entity, a }) =>
    `${hostName(trace, entity)} **rejects** a request from ${hostName(trace, a)}: it has not caught up.`,
  copyCaughtUp: ({ trace, entity, a }) =>
    `${hostName(trace, entity)} has **caught up** and serves version ${a}.`,
} satisfies Descriptions
