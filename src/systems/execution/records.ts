/** Record kinds of systems/execution. */
import { ENTITY, type KindTable, NUMBER, named, STRING } from '../../trace/kind-table.ts'

/** Why no host accepted a job. */
export const JobRefusal = {
  unknown: 0,
  serverSilent: 1,
  noneNamed: 2,
  processorSilent: 3,
  queueSilent: 4,
} as const
/** How a program ended: normally, access denied, load failed, or a server failed. */
export const Exit = { well: 0, notAllowed: 1, notLoaded: 2, lostTouch: 3 } as const

export const records = {
  // machines that are asked for
  hostOffered: [224, 'point', 'message'], // entity process, a program manager; a its load; b number of the program it would take, negative if it declines
  hostChosen: [225, 'point', 'message', ENTITY], // entity process, a user's; a the program manager's process, -1 unknown; b number of the program
  programStarted: [226, 'point', 'message'], // entity process, a program manager; a number of the program; b its load before
  programEnded: [227, 'point', 'message'], // entity process, a program manager; a number of the program; b how many are left
  // processor pool
  jobSubmitted: [430, 'point', 'transaction'], // entity process of its user; a job; b processor time ms
  jobQueued: [431, 'point', 'message'], // entity process that manages the queue; a job; b queue length
  jobStarted: [432, 'point', 'transaction'], // entity process that computes it; a job
  jobFinished: [433, 'point', 'transaction'], // entity process that computed it; a job
  jobRefused: [434, 'point', 'transaction', NUMBER, named(JobRefusal)], // entity process of its user; a job that no host accepted; b JobRefusal
  processorFree: [435, 'point', 'message'], // entity process that asks for a job and finds none
  keystrokeEchoed: [436, 'point', 'message'], // entity process that typed; a echo latency us
  jobInMemory: [540, 'point', 'message'], // entity process that manages the memory; a job; b KB allocated, including the program unless cached
  textLoaded: [541, 'point', 'message'], // entity process that computes; a program; b KB of it that came from the file server
  textDropped: [542, 'point', 'message'], // entity process that manages the memory; a program evicted from the cache; b KB
  hostNews: [543, 'point', 'message', ENTITY], // entity process, a run server; a process that was asked; b load * 65536 + free KB, -1 no answer
  hostNamed: [544, 'point', 'message', ENTITY], // entity process, a run server; a process that it selects; b KB of its memory that counted
  // environments
  environmentMade: [450, 'point', 'message', ENTITY], // entity process, the guest's first; a process that made it; b its logical host
  programLoaded: [451, 'point', 'message'], // entity process; a bytes
  programBegun: [452, 'point', 'transaction', ENTITY], // entity process; a process that it works for; b user it works for
  environmentCleared: [453, 'point', 'message'], // entity process that destroyed it; a its logical host; b processes that were left in it
  programExited: [454, 'point', 'transaction', named(Exit)], // entity process; a exit status, 0 success; b lines that it wrote
  nameResolved: [455, 'point', 'message', ENTITY], // entity process, a name server; a process that asked; b file that the name resolves to
  lineShown: [456, 'point', 'message', ENTITY, STRING], // entity process with a screen; a process whose line it is; b string
  openedFor: [457, 'point', 'message', ENTITY], // entity process, a file server; a process that asked; b user, negative if access is denied
  lineRead: [458, 'point', 'message', ENTITY], // entity process, a file server; a process that reads; b user whose open file it is
  lineWritten: [459, 'point', 'message', ENTITY], // entity process, a file server; a process that writes; b lines of the file so far
  placementCounted: [1500, 'point', 'message', ENTITY], // entity run server; a entity: chosen manager; b its new estimated load
  jobDispatched: [1501, 'point', 'message', ENTITY], // entity queue; a entity: worker; b job
} as const satisfies KindTable
