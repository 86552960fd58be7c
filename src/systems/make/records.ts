/** Record kinds of systems/make. */
import {
  close,
  entity,
  flag,
  hash,
  number,
  oneOf,
  open,
  point,
  text,
} from '../../simulation/trace/declaration.ts'

/** Why a virtual processor has no machine for its job. */
export const NoMachine = { serverSilent: 0, noneKnown: 1, noRoom: 2 } as const

export const records = {
  makeBegun: point(410, 'message', 'process, a master', { jobs: number(), goal: text() }),
  fileNamed: point(411, 'signal', 'process, a master', { file: number(), label: text('its name') }),
  fileNeeds: point(412, 'signal', 'process, a master', { file: number(), prerequisite: number() }),
  jobKnown: point(413, 'signal', 'process, a master', {
    file: number('that the job builds'),
    durationMs: number('of its recipe'),
  }),
  jobReady: point(414, 'packet', 'process, a master: all prerequisites of the file are built', {
    file: number(),
  }),
  jobGiven: point(415, 'message', 'process, a master', {
    worker: entity('that is to build the file'),
    file: number(),
  }),
  jobOpen: open(416, 'message', 'operation of a builder', {
    file: number(),
    label: text('its name'),
  }),
  jobClose: close(417, 'message', 'operation of a builder', {
    wasBuilt: flag('otherwise abandoned'),
    checksum: hash("of the file's contents"),
  }),
  inputOpened: point(418, 'packet', 'process, a builder', {
    file: number('that it begins to read'),
  }),
  inputRead: point(419, 'packet', 'process, a builder', {
    file: number(),
    checksum: hash('of what it read'),
  }),
  jobDone: point(420, 'message', 'process, a master', {
    worker: entity('that built the file'),
    file: number(),
  }),
  jobLost: point(421, 'message', 'process, a master', {
    worker: entity('that failed while building the file'),
    file: number(),
  }),
  makeEnded: point(422, 'transaction', 'process, a master', {
    jobs: number('number done, which is all of them'),
  }),
  programRead: point(423, 'message', 'process, a master', {
    files: number('number of output files'),
    checksum: hash('of their contents'),
  }),
  fileTouched: point(500, 'transaction', 'process, an editor', {
    file: number('that it has written'),
    checksum: hash('of the new contents'),
  }),
  writtenAt: point(501, 'packet', 'process, a master', {
    file: number(),
    modifiedMs: number('when its server last wrote it, 0 if unknown'),
  }),
  jobStale: point(502, 'packet', 'process, a master', {
    file: number('to rebuild'),
    prerequisite: number('that is newer or is rebuilt first'),
  }),
  remakeBegun: point(503, 'message', 'process, a master', {
    jobs: number('number to rerun'),
    upToDate: number('number of jobs that are up to date'),
  }),
  remakeEnded: point(504, 'transaction', 'process, a master', { jobs: number('number rerun') }),
  // A parallel make on virtual processors
  jobPlaced: point(530, 'message', 'process, a virtual processor', {
    manager: entity('of the machine that is to run the job'),
    file: number(),
  }),
  machineGone: point(531, 'message', 'process, a virtual processor', {
    manager: entity('of the machine that failed with the job'),
    file: number(),
  }),
  jobReturned: point(532, 'message', 'process, a master', {
    worker: entity('that returns the job because its machine failed'),
    file: number(),
  }),
  jobTaken: point(534, 'message', 'process, the manager of a machine', {
    jobs: number('on the machine so far'),
    file: number('of the job accepted'),
  }),
  noMachine: point(533, 'message', 'process, a virtual processor that waits and retries', {
    file: number(),
    reason: oneOf(
      NoMachine,
      'the run server is silent or knows no machine, or the machine has no room',
    ),
  }),
  jobFailed: point(548, 'message', 'process, a master', {
    worker: entity('that reports that the file cannot be built'),
    file: number(),
  }),
  makeFailed: point(549, 'transaction', 'process, a master whose last outstanding job has ended', {
    jobs: number('number done'),
    abandoned: number('number of jobs that will not be done'),
  }),
  hostSuspected: point(1510, 'message', 'virtual processor', {
    manager: entity('that failed its probes'),
    file: number(),
  }),
}
