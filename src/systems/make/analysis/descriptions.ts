/** Describes the records of a parallel make. */

import type { Described, Descriptions } from '../../../analysis/wording/descriptions.ts'
import { hostName, processName } from '../../../analysis/wording/names.ts'
import { count } from '../../../analysis/wording/numbers.ts'
import { madeName } from './make-index.ts'

const seconds = (ms: number) => `${Number((ms / 1000).toPrecision(3))} s`
export const NO_MACHINE = {
  serverSilent: 'the run server does not answer',
  noneKnown: 'the run server knows of none that is up',
  noRoom: 'the chosen host has no free slot',
}
const builderOf = ({ trace, entity }: Described) => processName(trace, trace.parentOf(entity))

export const descriptions = {
  makeBegun: ({ who, jobs, goal }) =>
    `${who} has read its makefile: **${goal}** takes ${count(jobs, 'job')}.`,
  fileNamed: ({ who, file, label }) => `${who} calls file ${file} **${label}**.`,
  fileNeeds: ({ trace, entity, file, prerequisite }) =>
    `Building **${madeName(trace, entity, file)}** needs ${madeName(trace, entity, prerequisite)}.`,
  jobKnown: ({ trace, entity, file, durationMs }) =>
    `Building **${madeName(trace, entity, file)}** takes ${seconds(durationMs)} of CPU time.`,
  jobReady: ({ trace, entity, file }) =>
    `the target **${madeName(trace, entity, file)}** is ready to build.`,
  jobGiven: ({ trace, entity, who, worker, file }) =>
    `${who} **assigns ${madeName(trace, entity, file)}** to ${processName(trace, worker)}.`,
  jobOpen: (record) => `${builderOf(record)} **begins ${record.label}**.`,
  jobClose: (record) =>
    record.wasBuilt
      ? `${builderOf(record)} has built and written its target.`
      : `${builderOf(record)} **abandons its job**: the file server does not answer.`,
  inputOpened: ({ trace, entity, who, file }) =>
    `${who} opens **${madeName(trace, entity, file)}**.`,
  inputRead: ({ trace, entity, who, file }) => `${who} has read ${madeName(trace, entity, file)}.`,
  jobDone: ({ trace, entity, who, worker, file }) =>
    `${who} hears from ${processName(trace, worker)}: **${madeName(trace, entity, file)} is built**.`,
  jobLost: ({ trace, entity, who, worker, file }) =>
    `${who} **requeues ${madeName(trace, entity, file)}**: ${processName(trace, worker)} is presumed to have failed.`,
  jobPlaced: ({ trace, entity, who, manager, file }) =>
    `${who} **sends ${madeName(trace, entity, file)} to ${hostName(trace, manager)}**, the run server’s choice.`,
  machineGone: ({ trace, entity, who, manager, file }) =>
    `${who} finds that **${hostName(trace, manager)} is gone**, and ${madeName(trace, entity, file)} with it: it gives the job back.`,
  jobReturned: ({ trace, entity, who, worker, file }) =>
    `${who} **has ${madeName(trace, entity, file)} back** from ${processName(trace, worker)}, whose machine did not finish it.`,
  jobTaken: ({ trace, entity, host, jobs, file }) =>
    `${host} **takes ${madeName(trace, entity, file)}**: ${jobs === 1 ? 'it has no other job' : `it has ${jobs} jobs now, which share its processor`}.`,
  noMachine: ({ trace, entity, who, file, reason }) =>
    `${who} **has no machine for ${madeName(trace, entity, file)}**, and asks again: ${NO_MACHINE[reason]}.`,
  jobFailed: ({ trace, entity, who, worker, file }) =>
    `${who} hears from ${processName(trace, worker)}: **${madeName(trace, entity, file)} cannot be made**. It assigns no more jobs.`,
  makeFailed: ({ who, jobs, abandoned }) =>
    `${who}: **the make has failed**. ${count(jobs, 'job')} ${jobs === 1 ? 'is' : 'are'} done, ${abandoned} will not be.`,
  makeEnded: ({ who, jobs }) => `${who}: **everything is built**, ${count(jobs, 'job')}.`,
  fileTouched: ({ trace, entity, who, file }) =>
    `${who} **has edited ${madeName(trace, entity, file)}**: its dependants are out of date.`,
  writtenAt: ({ trace, entity, file, modifiedMs }) =>
    modifiedMs === 0
      ? `The file server knows of no write to **${madeName(trace, entity, file)}**.`
      : `The file server wrote **${madeName(trace, entity, file)}** at ${seconds(modifiedMs)}.`,
  jobStale: ({ trace, entity, who, file, prerequisite }) =>
    `${who} finds that **${madeName(trace, entity, file)} is out of date**: ${file === prerequisite ? 'it has no timestamp' : `it is older than ${madeName(trace, entity, prerequisite)}, or that will be rebuilt`}.`,
  remakeBegun: ({ who, jobs, upToDate }) =>
    `${who} **rebuilds ${count(jobs, 'file')}**; ${count(upToDate, 'file')} ${upToDate === 1 ? 'stays' : 'stay'} unchanged.`,
  remakeEnded: ({ who, jobs }) =>
    `${who}: **everything is up to date**, ${count(jobs, 'job')} rerun.`,
  programRead: ({ who, checksum }) =>
    `${who} reads the output; its checksum is ${(checksum >>> 0).toString(16).padStart(8, '0')}.`,
  hostSuspected: ({ trace, who, manager }) =>
    `${who} **suspects that ${hostName(trace, manager)} has failed**.`,
} satisfies Descriptions
