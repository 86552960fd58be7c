/** What a program inherits from its shell. It travels with the request to start the program, so the host makes no difference. */
import type { ArgumentSpec, Arguments, Pid, Step } from '../../../kernel/api.ts'
import { Emit, JoinGroup, NO_PROCESS } from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import type { Volume } from './files/quorum-store.ts'
import { Request } from './protocol.ts'
import type { Rpc } from './rpc.ts'

export interface Session {
  directory: string
  command: number
  /** The process group of the job. */
  job: Pid
  /** Open transactions, outermost first. */
  transactions: readonly number[]
  volumes: readonly Volume[]
  runServer: Pid
  readonly terminal: Pid
  readonly coordinator: Pid
  readonly transactionServer: Pid
  readonly managers: Pid
  readonly devices: Pid
  /** A network operating system: users must name the host of every file and device. */
  readonly namesHosts: boolean
}

export const SESSION_ARGUMENTS = {
  directory: { type: 'word', default: '/', says: 'the initial working directory' },
  terminal: { type: 'process', says: 'the terminal server' },
  coordinator: { type: 'process', says: 'the workstation’s file-coordinator' },
  transactions: { type: 'process', says: 'the workstation’s shell-transactions' },
  runServers: { type: 'processes', says: 'the run server, or none' },
  managers: { type: 'process', says: 'the group of program managers' },
  devices: { type: 'process', says: 'the group of device servers' },
  files: { type: 'process', says: 'the file-server group' },
  copies: { type: 'number', says: 'replicas of each file' },
  quorum: { type: 'number', default: 0, says: 'replicas needed to read or write; 0: a majority' },
  remoteFiles: { type: 'process', default: '', says: 'the group that serves /remote' },
  remoteCopies: { type: 'number', default: 0, says: 'replicas under /remote; 0: no second site' },
  naming: {
    type: 'word',
    default: 'distributed',
    words: ['distributed', 'network'],
    says: 'location-free names, or host:name',
  },
} as const satisfies Record<string, ArgumentSpec>

/** A name that includes its host denotes a single copy. */
export const copiesOf = (args: Arguments): number =>
  args.word('naming') === 'network' ? 1 : args.number('copies')

export function sessionOf(args: Arguments): Session {
  const volume = (prefix: string, group: string, copies: number): Volume => ({
    prefix,
    group: args.process(group),
    copies,
    quorum: args.number('quorum') || Math.floor(copies / 2) + 1,
    hints: [],
  })
  const remote = args.number('remoteCopies')
  return {
    directory: args.word('directory'),
    command: 0,
    job: NO_PROCESS,
    transactions: [],
    volumes: [
      volume('/', 'files', copiesOf(args)),
      ...(remote > 0 ? [volume('/remote/', 'remoteFiles', remote)] : []),
    ],
    runServer: args.processes('runServers')[0] ?? NO_PROCESS,
    terminal: args.process('terminal'),
    coordinator: args.process('coordinator'),
    transactionServer: args.process('transactions'),
    managers: args.process('managers'),
    devices: args.process('devices'),
    namesHosts: args.word('naming') === 'network',
  }
}

export function* joinJob({ job, command }: Session): Step {
  yield* Emit(Kind.commandJoined, null, command)
  yield* JoinGroup(job)
}

/** False if the terminal did not answer. */
export function* display(rpc: Rpc, { terminal, command }: Session, text: string): Step<boolean> {
  return text === '' || (yield* rpc.call(terminal, Request.putText, { command, text })).ok
}
