/** Record kinds of systems/shell. A command's number is that of its typed line. */
import { ENTITY, type KindTable, NUMBER, STRING } from '../../trace/kind-table.ts'

export const records = {
  // terminals
  lineTyped: [1000, 'point', 'transaction', NUMBER, STRING], // entity host; a command; b string: the line
  inputAwaited: [1001, 'point', 'message', ENTITY], // entity process, a terminal server; a process that waits for a line
  lineDelivered: [1002, 'point', 'message', ENTITY, STRING], // entity process, a terminal server; a process that gets the line; b string
  textShown: [1003, 'point', 'transaction', NUMBER, STRING], // entity process, a terminal server; a command; b string
  focusChanged: [1004, 'point', 'transaction', ENTITY], // entity process, that directs input; a process that the user turns to
  readerWithdrawn: [1005, 'point', 'transaction', ENTITY], // entity process, a terminal server; a process that no longer answers
  keyPressed: [1006, 'point', 'message', NUMBER, STRING], // entity process, the typist; a number of the keystroke; b string: the key
  keyEchoed: [1007, 'point', 'message'], // entity process, the typist; a microseconds since it was due, -1 if it was not echoed; b display bytes received
  lineConsumed: [1008, 'point', 'transaction', ENTITY, STRING], // entity process, an application; a process that supplied it; b string: the line
  // commands
  promptShown: [1010, 'point', 'message', NUMBER, STRING], // entity process, a shell; a depth of open transactions; b string: the working directory
  commandBegun: [1011, 'point', 'transaction', NUMBER, STRING], // entity process, a shell; a command; b string: the line
  commandEnded: [1012, 'point', 'transaction'], // entity process, a shell; a command; b exit status
  commandJoined: [1013, 'point', 'message'], // entity process that works for a command; a command
  taskBegun: [1014, 'point', 'transaction', NUMBER, STRING], // entity process, a program; a command; b string: its command line
  taskEnded: [1015, 'point', 'transaction'], // entity process, a program; a command; b exit status
  loadReported: [1016, 'point', 'message', ENTITY], // entity process; a entity: program manager; b load that the run server now has for it, -1 unreachable
  printBegun: [1017, 'point', 'transaction', NUMBER, STRING], // entity process, a device server; a ticket; b string: the file
  printEnded: [1018, 'point', 'transaction'], // entity process, a device server; a ticket; b hash of the bytes
  // replicated files
  quorumReadBegun: [1020, 'point', 'message', NUMBER, STRING], // entity process; b string: the path
  quorumReadEnded: [1021, 'point', 'message', NUMBER, STRING], // entity process; a version; b string: the path
  changeProposed: [1022, 'point', 'message', ENTITY], // entity process; a entity: its coordinator; b transaction, whose reads and writes follow
  changeReads: [1023, 'point', 'message', NUMBER, STRING], // entity process; a version that was read; b string: the path
  changeWrites: [1024, 'point', 'message', NUMBER, STRING], // entity process; a new version; b string: the path
  replicaStored: [1025, 'point', 'message', NUMBER, STRING], // entity process, a file server; a version, negative for a deletion; b string: the path, with a final slash for a directory
  replicaCaughtUp: [1026, 'point', 'transaction'], // entity process on a file server; a files copied
  replicaAssigned: [1027, 'point', 'transaction', NUMBER, STRING], // entity process, a file server; a number of the replica that it holds, 0 none; b string: its host name
  serversSought: [1028, 'point', 'message'], // entity process that is about to query the file-server group
  hintFailed: [1029, 'point', 'message', ENTITY], // entity process; a entity: file server that did not serve the request
  workspaceOpened: [1030, 'point', 'transaction'], // entity process that holds a shell's transactions; a depth, 1 for the outermost
  workspaceClosed: [1031, 'point', 'transaction'], // entity process that holds a shell's transactions; a depth; b 1 committed, 0 not
} as const satisfies KindTable
