/** Record kinds of systems/execution. */
import { entity, number, oneOf, point, stored, text } from '../../simulation/trace/declaration.ts'

/** Why no host accepted a job. */
export const JobRefusal = {
  unknown: 0,
  serverSilent: 1,
  noneNamed: 2,
  processorSilent: 3,
  queueSilent: 4,
} as const
export type JobRefusal = (typeof JobRefusal)[keyof typeof JobRefusal]
/** How a program ended: normally, access denied, load failed, or a server failed. */
export const Exit = { well: 0, notAllowed: 1, notLoaded: 2, lostTouch: 3 } as const
export type Exit = (typeof Exit)[keyof typeof Exit]

export const records = {
  // Machines that are asked for
  hostOffered: point(224, 'message', 'process, a program manager', {
    load: number(),
    program: number('that it would accept, negated if it declines'),
  }),
  hostChosen: point(225, 'message', 'process of a user', {
    manager: entity('the program manager, -1 if unknown'),
    program: number(),
  }),
  programStarted: point(226, 'message', 'process, a program manager', {
    program: number(),
    load: number('before the start'),
  }),
  programEnded: point(227, 'message', 'process, a program manager', {
    program: number(),
    load: number('programs left'),
  }),
  // Processor pool
  jobSubmitted: point(430, 'transaction', 'process of its user', {
    job: number(),
    durationMs: number('processor time'),
  }),
  jobQueued: point(431, 'message', 'process that manages the queue', {
    job: number(),
    queued: number('length of the queue'),
  }),
  jobStarted: point(432, 'transaction', 'process that computes it', { job: number() }),
  jobFinished: point(433, 'transaction', 'process that computed it', { job: number() }),
  jobRefused: point(434, 'transaction', 'process of its user: no host accepted the job', {
    job: number(),
    reason: oneOf(JobRefusal),
  }),
  processorFree: point(435, 'message', 'process that asks for a job and finds none'),
  keystrokeEchoed: point(436, 'message', 'process that typed', { latencyUs: number() }),
  jobInMemory: point(540, 'message', 'process that manages the memory', {
    job: number(),
    sizeKB: number('allocated, including the program unless it is cached'),
  }),
  textLoaded: point(541, 'message', 'process that computes', {
    program: number(),
    sizeKB: number('fetched from the file server'),
  }),
  textDropped: point(542, 'message', 'process that manages the memory', {
    program: number('evicted from the cache'),
    sizeKB: number(),
  }),
  hostNews: point(543, 'message', 'process, a run server', {
    manager: entity('the process that was asked'),
    load: stored(number('-1 for no answer'), 'b', 65536),
    freeKB: stored(number('-1 for no answer'), 'b', 1, 65536),
  }),
  hostNamed: point(544, 'message', 'process, a run server', {
    manager: entity('the process selected'),
    countedKB: number('its memory that counted in the choice'),
  }),
  // Environments
  environmentMade: point(450, 'message', "process, the guest's first", {
    creator: entity(),
    logicalHost: number(),
  }),
  programLoaded: point(451, 'message', 'process', { bytes: number() }),
  programBegun: point(452, 'transaction', 'process', {
    client: entity('the process that it works for'),
    user: number('that it works for'),
  }),
  environmentCleared: point(453, 'message', 'process that destroyed it', {
    logicalHost: number(),
    processes: number('number left in it'),
  }),
  programExited: point(454, 'transaction', 'process', {
    status: oneOf(Exit),
    lines: number('number written'),
  }),
  nameResolved: point(455, 'message', 'process, a name server', {
    client: entity(),
    file: number('that the name resolves to'),
  }),
  lineShown: point(456, 'message', 'process with a screen', { writer: entity(), line: text() }),
  openedFor: point(457, 'message', 'process, a file server', {
    client: entity(),
    user: number('negated if access is denied'),
  }),
  lineRead: point(458, 'message', 'process, a file server', {
    client: entity(),
    user: number('who opened the file'),
  }),
  lineWritten: point(459, 'message', 'process, a file server', {
    client: entity(),
    lines: number('in the file so far'),
  }),
  placementCounted: point(1500, 'message', 'run server', {
    manager: entity('the one chosen'),
    load: number('its new estimated load'),
  }),
  jobDispatched: point(1501, 'message', 'queue', { worker: entity(), job: number() }),
  resultReceived: point(1502, 'transaction', 'process on the workstation of its user', {
    job: number(),
  }),
  resultUnanswered: point(1503, 'transaction', 'process that computed it', { job: number() }),
}

/** A job number encodes its user and a sequence number. */
const JOBS_OF_A_USER = 10_000

/** `user` and `turn` from 1. */
export function jobNumber(user: number, turn: number): number {
  return user * JOBS_OF_A_USER + turn
}
export function turnOf(job: number): number {
  return job % JOBS_OF_A_USER
}
/** Each user has one program, numbered like the user. */
export function programOf(job: number): number {
  return Math.floor(job / JOBS_OF_A_USER)
}
