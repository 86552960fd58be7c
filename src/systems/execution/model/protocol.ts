import { COMMON_REQUESTS, codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  /** Host selection. The value is a time in ms or a load. */
  whoIsWilling: [65, 'host query'],
  start: [66, 'start a program'],
  finished: [67, 'program finished'],
  status: [68, 'poll load'],
  whichHost: [69, 'which host'],
  /** The value is +1 or −1; for a reservation, a program number or 0. */
  owners: [103, 'owner load'],
  hold: [104, 'reserve slot'],
  /** Remote execution. The value is a process, a name, a file or a handle. */
  runThere: [240, 'execute'],
  awaitStart: [241, 'await start'],
  whatIsCalled: [242, 'resolve name'],
  openFor: [243, 'open file'],
  readLine: [244, 'read a line'],
  showLine: [245, 'show a line'],
  exited: [246, 'program ended'],
  waitForEnd: [247, 'wait for exit'],
  kill: [248, 'kill program'],
  foreground: [249, 'set foreground'],
  writeLine: [250, 'write a line'],
  interrupt: [251, 'interrupt'],
  /** From the poller: any request in the last `value` ms? To the poller: wake up. */
  anyAsked: [293, 'poller idle check'],
  /** A shared queue's reply to a waiting worker: request a job now. */
  jobAvailable: [1500, 'job available'],
  /** From a worker to the job's workstation. The value is the job. */
  jobResult: [1501, 'job result'],
} as const satisfies Protocol

export const Request = codesOf({ ...COMMON_REQUESTS, ...protocol })
