/** Record kinds of systems/shell. A command's number is that of its typed line. */
import {
  entity,
  flag,
  hash,
  number,
  oneOf,
  point,
  stored,
  text,
} from '../../simulation/trace/declaration.ts'
import { GROUP_ACTIONS } from '../../simulation/trace/shell-commands.ts'

/** The exit status after a failure of the system: Unix's EX_TEMPFAIL. */
export const FAULT = 75
/** The exit status after Ctrl-C. */
export const INTERRUPTED = 130

/** Sent with the exit status of a pipeline's last stage, which is that of its job. */
export const LAST_STAGE = 'last'

export const FILE_BYTES_MAX = 8192

/** The rules under which programs state their decisions. */
export const Rule = {
  repair: 'read repair',
  search: 'ends its search',
  skip: 'skips a server',
  placement: 'placement',
  lost: 'lost program',
  retry: 'retries a recipe',
  kill: 'kills a job',
  stopsWaiting: 'stops waiting',
  /** Stated at the `changeWrites` of a deletion, whose fields are those of a write. */
  deletion: 'deletion',
} as const

/** What follows it in a rule is the cause in a few words. */
export const FAILS = 'fails: '
/** The cause of a failure in which the only server with a file does not answer. */
export const UNREACHABLE = 'no file server'
/** The rule under which a command fails because no program manager answers for the host that it names. */
export const silentHostRule = (host: string): string => `${FAILS}${host} does not answer`
/** The causes that the pictures name. */
export const PICTURED_CAUSES = {
  noQuorum: 'no quorum',
  locked: 'a file is locked',
  conflict: 'a conflict',
} as const

/** What precedes a group's name in that of its entity, so that it cannot be another entity's. */
export const GROUP_ENTITY_PREFIX = 'group-'

/** The name in the trace of a server's lock on a file. */
export const lockName = (path: string): string => path.slice(1).replace(/[^A-Za-z0-9]/g, '-')

export const records = {
  // Terminals
  lineTyped: point(1000, 'transaction', 'host', { command: number(), line: text() }),
  inputAwaited: point(1001, 'message', 'process, a terminal server', {
    reader: entity('that waits for a line'),
  }),
  lineDelivered: point(1002, 'message', 'process, a terminal server', {
    reader: entity(),
    line: text(),
  }),
  textShown: point(1003, 'transaction', 'process, a terminal server', {
    command: number(),
    output: text(),
  }),
  focusChanged: point(1004, 'transaction', 'process that directs input', {
    focus: entity('the process that the user switches to'),
  }),
  readerWithdrawn: point(1005, 'transaction', 'process, a terminal server', {
    reader: entity('that no longer answers'),
  }),
  keyPressed: point(1006, 'message', 'process, the typist', {
    keystroke: number('its number'),
    key: text(),
  }),
  keyEchoed: point(1007, 'message', 'process, the typist', {
    latencyUs: number('since the key was due, -1 if it was not echoed'),
    bytes: number('display data received'),
  }),
  lineConsumed: point(1008, 'transaction', 'process, an application', {
    supplier: entity(),
    line: text(),
  }),
  faultTyped: point(1009, 'transaction', 'host, on whose terminal it is echoed', {
    line: stored(text(), 'b'),
  }),
  // Commands
  promptShown: point(1010, 'message', 'process, a shell', {
    depth: number('of open transactions'),
    directory: text('the working directory'),
  }),
  commandBegun: point(1011, 'transaction', 'process, a shell', { command: number(), line: text() }),
  commandEnded: point(1012, 'transaction', 'process, a shell', {
    command: number(),
    status: number('exit status'),
  }),
  commandJoined: point(1013, 'message', 'process that works for a command', { command: number() }),
  taskBegun: point(1014, 'transaction', 'process, a program', {
    command: stored(number(), 'a', 1, 1 << 30),
    line: text('its command line'),
    isRetry: stored(flag('whether make runs it again after losing contact'), 'a', 1 << 30, 2),
  }),
  taskEnded: point(1015, 'transaction', 'process, a program', {
    command: number(),
    status: number('exit status'),
  }),
  loadReported: point(1016, 'message', 'process', {
    manager: entity('the program manager'),
    load: number('as the run server now has it, -1 if unreachable'),
  }),
  printBegun: point(1017, 'transaction', 'process, a device server', {
    ticket: number(),
    file: text(),
  }),
  printEnded: point(1018, 'transaction', 'process, a device server', {
    ticket: number(),
    digest: hash(),
  }),
  // Replicated files
  quorumReadBegun: point(1020, 'message', 'process', { path: stored(text(), 'b') }),
  quorumReadEnded: point(1021, 'message', 'process', { version: number(), path: text() }),
  changeProposed: point(1022, 'message', "process: the transaction's reads and writes follow", {
    coordinator: entity(),
    transaction: number(),
  }),
  changeReads: point(1023, 'message', 'process', {
    version: number('that was read'),
    path: text(),
  }),
  changeWrites: point(1024, 'message', 'process', { version: number('the new one'), path: text() }),
  replicaStored: point(1025, 'message', 'process, a file server', {
    version: number('negated for a deletion'),
    path: text('with a final slash for a directory'),
  }),
  replicaCaughtUp: point(1026, 'transaction', 'process on a file server', {
    files: number('number copied'),
  }),
  replicaAssigned: point(1027, 'transaction', 'process, a file server', {
    replica: number('the number of the one it holds, 0 for none'),
    machine: text('its host name'),
  }),
  serversSought: point(1028, 'message', 'process that is about to query the file-server group'),
  hintFailed: point(1029, 'message', 'process', {
    server: entity('the file server that did not serve the request'),
  }),
  workspaceOpened: point(1030, 'transaction', "process that holds a shell's transactions", {
    depth: number('1 for the outermost'),
  }),
  workspaceClosed: point(1031, 'transaction', "process that holds a shell's transactions", {
    depth: number(),
    wasCommitted: flag(),
  }),
  replicaDamaged: point(1032, 'transaction', 'process, a file server: its log has lost records'),
  replicaRejoined: point(1033, 'transaction', 'process, a file server: it has made up for them'),
  // Named groups
  groupAddressed: point(1034, 'transaction', 'process that runs the command `group`', {
    action: oneOf(GROUP_ACTIONS),
    group: text('its name'),
  }),
  groupAnswered: point(1035, 'transaction', 'process that runs the command `group`', {
    answers: number('the members that are known to have joined, left, replied or ended'),
  }),
  textReceived: point(1036, 'transaction', 'process, a member of a named group', {
    sender: entity(),
    text: text(),
  }),
}
