/** Record kinds of systems/make. */
import { ENTITY, type KindTable, NUMBER, named, STRING } from '../../trace/kind-table.ts'

/** Why a virtual processor has no machine for its job. */
export const NoMachine = { serverSilent: 0, noneKnown: 1, noRoom: 2 } as const

export const records = {
  makeBegun: [410, 'point', 'message', NUMBER, STRING], // entity process, a master; a jobs; b string: the goal
  fileNamed: [411, 'point', 'signal', NUMBER, STRING], // entity process, a master; a file; b string: its name
  fileNeeds: [412, 'point', 'signal'], // entity process, a master; a file; b its prerequisite
  jobKnown: [413, 'point', 'signal'], // entity process, a master; a file that a job makes; b ms that its recipe takes
  jobReady: [414, 'point', 'packet'], // entity process, a master; a file: all its prerequisites are built
  jobGiven: [415, 'point', 'message', ENTITY], // entity process, a master; a process that is to make the file b
  jobOpen: [416, 'open', 'message', NUMBER, STRING], // entity operation of a builder; a file; b string: its name
  jobClose: [417, 'close', 'message'], // entity operation of a builder; a 1 built, 0 abandoned; b checksum of the file's contents
  inputOpened: [418, 'point', 'packet'], // entity process, a builder; a file that it begins to read
  inputRead: [419, 'point', 'packet'], // entity process, a builder; a file; b checksum of what it read
  jobDone: [420, 'point', 'message', ENTITY], // entity process, a master; a process that has made the file b
  jobLost: [421, 'point', 'message', ENTITY], // entity process, a master; a process that failed while building the file b
  makeEnded: [422, 'point', 'transaction'], // entity process, a master; a jobs that are done: all
  programRead: [423, 'point', 'message'], // entity process, a master; a output files; b checksum of their contents
  fileTouched: [500, 'point', 'transaction'], // entity process, an editor; a file that it has written; b checksum of its new contents
  writtenAt: [501, 'point', 'packet'], // entity process, a master; a file; b ms at which its server wrote it last; 0: unknown
  jobStale: [502, 'point', 'packet'], // entity process, a master; a file to rebuild; b the prerequisite that is newer or is rebuilt first
  remakeBegun: [503, 'point', 'message'], // entity process, a master; a jobs to rerun; b jobs that are up to date
  remakeEnded: [504, 'point', 'transaction'], // entity process, a master; a jobs that were rerun
  // a parallel make on virtual processors
  jobPlaced: [530, 'point', 'message', ENTITY], // entity process, a virtual processor; a process, the manager of a machine that is to run the job of the file b
  machineGone: [531, 'point', 'message', ENTITY], // entity process, a virtual processor; a process, the manager of a machine that failed with the job of the file b
  jobReturned: [532, 'point', 'message', ENTITY], // entity process, a master; a process that gives the job of the file b back: its machine has failed
  jobTaken: [534, 'point', 'message'], // entity process, the manager of a machine; a jobs that the machine has so far; b file of the one that it has taken
  noMachine: [533, 'point', 'message', NUMBER, named(NoMachine)], // entity process, a virtual processor that waits and retries; a file; b why: 0 the run server is silent, 1 it knows of none, 2 the machine named has no room
  jobFailed: [548, 'point', 'message', ENTITY], // entity process, a master; a process that says that the file b cannot be made
  makeFailed: [549, 'point', 'transaction'], // entity process, a master whose last outstanding job has ended; a jobs that are done; b jobs that will not be
  hostSuspected: [1510, 'point', 'message', ENTITY], // entity virtual processor; a entity: manager that failed its probes; b file
} as const satisfies KindTable
