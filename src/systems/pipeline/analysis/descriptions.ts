/** Describes the records of a pipeline. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { processName } from '../../../analysis/wording/names.ts'
import { count } from '../../../analysis/wording/numbers.ts'

export const descriptions = {
  recordTaken: ({ who, item }) => `${who} reads record ${item}.`,
  recordPassed: ({ who, item }) => `${who} **outputs record ${item}**.`,
  pipeLevel: ({ who, items, capacity }) =>
    `${who} holds ${items} of ${count(capacity, 'record')}${items === capacity ? ': it is **full**' : items === 0 ? ': it is **empty**' : ''}.`,
  streamEnded: ({ who, items }) =>
    `For ${who} **the stream has ended**, after ${count(items, 'record')}.`,
  pipeBroken: ({ who, items, reason }) =>
    reason === 'terminated'
      ? `${who} stops on a **broken pipe**.`
      : `${who} **has no answer** from the buffer that it writes to, and stops: ${count(items, 'record')} acknowledged.`,
  streamCut: ({ who, items }) =>
    `For ${who} the stream is **aborted** after ${count(items, 'record')}.`,
  writerSilent: ({ trace, who, writer, reason }) =>
    reason === 'terminated'
      ? `${who} probes ${processName(trace, writer)}: **there is no such process**. The reader gets an error.`
      : `${who} **times out on ${processName(trace, writer)}**. The reader gets an error.`,
  readerMissing: ({ trace, who, reader }) =>
    `${who} probes ${processName(trace, reader)}: **it has ended**. The writer gets an error.`,
  stageKnown: ({ who, durationUs }) =>
    `${who} takes ${Number((durationUs / 1000).toPrecision(3))} ms for a record.`,
} satisfies Descriptions
