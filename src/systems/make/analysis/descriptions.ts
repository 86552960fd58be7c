/** Describes the records of a parallel make. */

import { hostName, processName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'
import type { Descriptions, Told } from '../../../analysis/told.ts'
import { NoMachine } from '../records.ts'
import { madeName } from './make-index.ts'

const seconds = (ms: number) => `${Number((ms / 1000).toPrecision(3))} s`
const NO_MACHINE: Readonly<Record<number, string>> = {
  [NoMachine.serverSilent]: 'the run server does not answer',
  [NoMachine.noneKnown]: 'the run server knows of none that is up',
  [NoMachine.noRoom]: 'the chosen host has no free slot',
}
const builderOf = ({ trace, entity }: Told) => processName(trace, trace.parentOf(entity))

export const descriptions = {
  makeBegun: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} has read its makefile: **${trace.string(b)}** takes ${count(a, 'job')}.`,
  fileNamed: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} calls file ${a} **${trace.string(b)}**.`,
  fileNeeds: ({ trace, entity, a, b }) =>
    `Building **${madeName(trace, entity, a)}** needs ${madeName(trace, entity, b)}.`,
  jobKnown: ({ trace, entity, a, b }) =>
    `Building **${madeName(trace, entity, a)}** takes ${seconds(b)} of CPU time.`,
  jobReady: ({ trace, entity, a }) =>
    `the target **${madeName(trace, entity, a)}** is ready to build.`,
  jobGiven: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **assigns ${madeName(trace, entity, b)}** to ${processName(trace, a)}.`,
  jobOpen: (told) => `${builderOf(told)} **begins ${told.trace.string(told.b)}**.`,
  jobClose: (told) =>
    told.a === 1
      ? `${builderOf(told)} has built and written its target.`
      : `${builderOf(told)} **abandons its job**: the file server does not answer.`,
  inputOpened: ({ trace, entity, a }) =>
    `${processName(trace, entity)} opens **${madeName(trace, entity, a)}**.`,
  inputRead: ({ trace, entity, a }) =>
    `${processName(trace, entity)} has read ${madeName(trace, entity, a)}.`,
  jobDone: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} hears from ${processName(trace, a)}: **${madeName(trace, entity, b)} is built**.`,
  jobLost: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **requeues ${madeName(trace, entity, b)}**: ${processName(trace, a)} is presumed to have failed.`,
  jobPlaced: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **sends ${madeName(trace, entity, b)} to ${hostName(trace, a)}**, the run server’s choice.`,
  machineGone: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} finds that **${hostName(trace, a)} is gone**, and ${madeName(trace, entity, b)} with it: it gives the job back.`,
  jobReturned: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **has ${madeName(trace, entity, b)} back** from ${processName(trace, a)}, whose machine did not finish it.`,
  jobTaken: ({ trace, entity, a, b }) =>
    `${hostName(trace, entity)} **takes ${madeName(trace, entity, b)}**: ${a === 1 ? 'it has no other job' : `it has ${a} jobs now, which share its processor`}.`,
  noMachine: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **has no machine for ${madeName(trace, entity, a)}**, and asks again: ${NO_MACHINE[b] ?? NO_MACHINE[0]}.`,
  jobFailed: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} hears from ${processName(trace, a)}: **${madeName(trace, entity, b)} cannot be made**. It assigns no more jobs.`,
  makeFailed: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)}: **the make has failed**. ${count(a, 'job')} ${a === 1 ? 'is' : 'are'} done, ${b} will not be.`,
  makeEnded: ({ trace, entity, a }) =>
    `${processName(trace, entity)}: **everything is built**, ${count(a, 'job')}.`,
  fileTouched: ({ trace, entity, a }) =>
    `${processName(trace, entity)} **has edited ${madeName(trace, entity, a)}**: its dependants are out of date.`,
  writtenAt: ({ trace, entity, a, b }) =>
    b === 0
      ? `The file server knows of no write to **${madeName(trace, entity, a)}**.`
      : `The file server wrote **${madeName(trace, entity, a)}** at ${seconds(b)}.`,
  jobStale: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} finds that **${madeName(trace, entity, a)} is out of date**: ${a === b ? 'it has no timestamp' : `it is older than ${madeName(trace, entity, b)}, or that will be rebuilt`}.`,
  remakeBegun: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **rebuilds ${count(a, 'file')}**; ${count(b, 'file')} ${b === 1 ? 'stays' : 'stay'} unchanged.`,
  remakeEnded: ({ trace, entity, a }) =>
    `${processName(trace, entity)}: **everything is up to date**, ${count(a, 'job')} rerun.`,
  programRead: ({ trace, entity, b }) =>
    `${processName(trace, entity)} reads the output; its checksum is ${(b >>> 0).toString(16).padStart(8, '0')}.`,
  hostSuspected: ({ trace, entity, a }) =>
    `${processName(trace, entity)} **suspects that ${hostName(trace, a)} has failed**.`,
} satisfies Descriptions
