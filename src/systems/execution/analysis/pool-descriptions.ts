/** Describes the records of a processor pool. */

import { processName } from '../../../analysis/names.ts'
import { count, moment } from '../../../analysis/numbers.ts'
import type { Descriptions } from '../../../analysis/told.ts'
import { JobRefusal } from '../records.ts'
import { freeOf, loadOf } from './load-report.ts'

const WHY: Readonly<Record<number, string>> = {
  [JobRefusal.serverSilent]: 'the run server does not answer',
  [JobRefusal.noneNamed]: 'the run server knows of no processor that is up and has room',
  [JobRefusal.processorSilent]: 'the processor timed out, so the outcome is unknown',
  [JobRefusal.queueSilent]: 'the shared queue does not answer',
}

export const poolDescriptions = {
  jobSubmitted: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} submits **job ${a}**, which needs ${moment(b * 1e6)} of CPU time.`,
  jobQueued: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} queues job ${a}; **${count(b, 'job')} ${b === 1 ? 'waits' : 'wait'}** now.`,
  jobStarted: ({ trace, entity, a }) => `${processName(trace, entity)} **starts job ${a}**.`,
  jobFinished: ({ trace, entity, a }) => `${processName(trace, entity)} **finishes job ${a}**.`,
  jobRefused: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **cannot start job ${a}**: ${WHY[b] ?? 'nobody takes it'}.`,
  processorFree: ({ trace, entity }) =>
    `${processName(trace, entity)} is **idle** and requests a job.`,
  keystrokeEchoed: ({ trace, entity, a }) =>
    `${processName(trace, entity)} sees a keystroke echoed after **${moment(a * 1e3)}**.`,
  jobInMemory: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **allocates ${b} KB** for job ${a}.`,
  textLoaded: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} has **loaded program ${a}**: ${b} KB.`,
  textDropped: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **evicts program ${a}** to free ${b} KB.`,
  hostNews: ({ trace, entity, a, b }) =>
    b < 0
      ? `${processName(trace, entity)} notes that ${processName(trace, a)} **does not answer**.`
      : `${processName(trace, entity)} records the load of ${processName(trace, a)}: **${count(loadOf(b), 'job')}**, ${freeOf(b)} KB free.`,
  hostNamed: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **chooses ${processName(trace, a)}**, scoring ${b} KB of its memory.`,
  placementCounted: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **counts its placement**: the estimated load of ${processName(trace, a)} is now ${b}.`,
  jobDispatched: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **dispatches job ${b}** to ${processName(trace, a)}.`,
} satisfies Descriptions
