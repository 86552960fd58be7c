/** Describes the records of a pipeline. */

import type { Descriptions } from '../../../analysis/descriptions.ts'
import { processName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'

export const descriptions = {
  recordTaken: ({ trace, entity, item }) => `${processName(trace, entity)} reads record ${item}.`,
  recordPassed: ({ trace, entity, item }) =>
    `${processName(trace, entity)} **outputs record ${item}**.`,
  pipeLevel: ({ trace, entity, items, capacity }) =>
    `${processName(trace, entity)} holds ${items} of ${count(capacity, 'record')}${items === capacity ? ': it is **full**' : items === 0 ? ': it is **empty**' : ''}.`,
  streamEnded: ({ trace, entity, items }) =>
    `For ${processName(trace, entity)} **the stream has ended**, after ${count(items, 'record')}.`,
  pipeBroken: ({ trace, entity, items, reason }) =>
    reason === 'terminated'
      ? `${processName(trace, entity)} stops on a **broken pipe**.`
      : `${processName(trace, entity)} **has no answer** from the buffer that it writes to, and stops: ${count(items, 'record')} acknowledged.`,
  streamCut: ({ trace, entity, items }) =>
    `For ${processName(trace, entity)} the stream is **aborted** after ${count(items, 'record')}.`,
  writerSilent: ({ trace, entity, writer, reason }) =>
    reason === 'terminated'
      ? `${processName(trace, entity)} probes ${processName(trace, writer)}: **there is no such process**. The reader gets an error.`
      : `${processName(trace, entity)} **times out on ${processName(trace, writer)}**. The reader gets an error.`,
  readerMissing: ({ trace, entity, reader }) =>
    `${processName(trace, entity)} probes ${processName(trace, reader)}: **it has ended**. The writer gets an error.`,
  stageKnown: ({ trace, entity, durationUs }) =>
    `${processName(trace, entity)} takes ${Number((durationUs / 1000).toPrecision(3))} ms for a record.`,
} satisfies Descriptions
