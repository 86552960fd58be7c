/** Describes the records of a processor pool. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { processName } from '../../../analysis/wording/names.ts'
import { count, moment } from '../../../analysis/wording/numbers.ts'
import { jobName } from './job-names.ts'

export const REFUSALS = {
  unknown: 'no processor has accepted it',
  serverSilent: 'the run server does not answer',
  noneNamed: 'the run server’s polls have not yet found a processor that is up and has room',
  processorSilent: 'the processor to which it was sent does not answer',
  queueSilent: 'the shared queue does not answer',
}

/** Whether the workstation has heard nothing, as opposed to a refusal. */
export const isSilence = (reason: keyof typeof REFUSALS): boolean => reason.endsWith('Silent')

export const poolDescriptions = {
  jobSubmitted: (record) =>
    `${record.who} submits **${jobName(record)}**, which needs ${moment(record.durationMs * 1e6)} of CPU time.`,
  jobQueued: (record) =>
    `${record.who} queues ${jobName(record)}; **${count(record.queued, 'job')} ${record.queued === 1 ? 'waits' : 'wait'}** now.`,
  jobStarted: (record) => `${record.who} **starts ${jobName(record)}**.`,
  jobFinished: (record) => `${record.who} **finishes ${jobName(record)}**.`,
  resultReceived: (record) => `${record.who} **receives the result** of ${jobName(record)}.`,
  resultUnanswered: (record) =>
    `${record.who} **gets no reply** to the result of ${jobName(record)}.`,
  jobRefused: (record) =>
    `${record.who} **cannot start ${jobName(record)}**: ${REFUSALS[record.reason]}.`,
  processorFree: ({ who }) => `${who} is **idle** and requests a job.`,
  keystrokeEchoed: ({ who, latencyUs }) =>
    `${who} sees a keystroke echoed after **${moment(latencyUs * 1e3)}**.`,
  jobInMemory: (record) =>
    `${record.who} **allocates ${record.sizeKB} KB** for ${jobName(record)}.`,
  textLoaded: ({ who, program, sizeKB }) =>
    `${who} has **loaded program ${program}**: ${sizeKB} KB.`,
  textDropped: ({ who, program, sizeKB }) =>
    `${who} **evicts program ${program}** to free ${sizeKB} KB.`,
  hostNews: ({ trace, who, manager, load, freeKB }) =>
    load < 0
      ? `${who} notes that ${processName(trace, manager)} **does not answer**.`
      : `${who} records the load of ${processName(trace, manager)}: **${count(load, 'job')}**, ${freeKB} KB free.`,
  hostNamed: ({ trace, who, manager, countedKB }) =>
    `${who} **chooses ${processName(trace, manager)}**, scoring ${countedKB} KB of its memory.`,
  placementCounted: ({ trace, who, manager, load }) =>
    `${who} **counts its placement**: the estimated load of ${processName(trace, manager)} is now ${load}.`,
  jobDispatched: (record) =>
    `${record.who} **dispatches ${jobName(record)}** to ${processName(record.trace, record.worker)}.`,
} satisfies Descriptions
