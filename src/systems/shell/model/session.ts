/** What a program inherits from its shell. It travels with the request to start the program, so the host makes no difference. */
import type { Arguments, Pid, Step } from '../../../simulation/kernel/api.ts'
import { arg, Emit, JoinGroup, NO_PROCESS } from '../../../simulation/kernel/api.ts'
import type { Volume } from './files/quorum-store.ts'
import { Request } from './protocol.ts'
import type { Rpc } from './rpc.ts'
import { HostName } from './system-calls.ts'

export interface Session {
  directory: string
  command: number
  /** The process group of the job. */
  job: Pid
  /** Names the program to the fences: the time its job began, ms, and then a number for each generation. */
  program: string
  /** How many programs it has started. */
  children: number
  /** The exit status that it will report if its commit succeeds. */
  status: number
  /** Open transactions, outermost first. */
  transactions: readonly number[]
  volumes: readonly Volume[]
  runServer: Pid
  readonly workstation: string
  readonly terminal: Pid
  readonly coordinator: Pid
  readonly transactionServer: Pid
  readonly managers: Pid
  readonly devices: Pid
  /** A network operating system: users must name the host of every file and device. */
  readonly namesHosts: boolean
}

export const SESSION_ARGUMENTS = {
  directory: arg.text('the initial working directory', '/'),
  terminal: arg.process('the terminal server'),
  coordinator: arg.process('the workstation’s file-coordinator'),
  transactions: arg.process('the workstation’s shell-transactions'),
  runServers: arg.processes('the run server, or none'),
  managers: arg.process('the group of program managers'),
  devices: arg.process('the group of device servers'),
  files: arg.process('the file-server group'),
  copies: arg.number('replicas of each file'),
  quorum: arg.number('replicas needed to read or write; 0: a majority', 0),
  remoteFiles: arg.process('the group that serves /remote', ''),
  remoteCopies: arg.number('replicas under /remote; 0: no second site', 0),
  naming: arg.oneOf(['distributed', 'network'], 'location-free names, or host:name', 'distributed'),
}

/** A name that includes its host denotes a single copy. */
export const copiesOf = (
  args: Pick<Arguments<typeof SESSION_ARGUMENTS>, 'naming' | 'copies'>,
): number => (args.naming === 'network' ? 1 : args.copies)

export function* sessionOf(args: Arguments<typeof SESSION_ARGUMENTS>): Step<Session> {
  const volume = (prefix: string, group: Pid, copies: number): Volume => ({
    prefix,
    group,
    copies,
    quorum: args.quorum || Math.floor(copies / 2) + 1,
    hints: [],
  })
  const remote = args.remoteCopies
  return {
    directory: args.directory,
    command: 0,
    job: NO_PROCESS,
    program: '',
    children: 0,
    status: 0,
    transactions: [],
    volumes: [
      volume('/', args.files, copiesOf(args)),
      ...(remote > 0 ? [volume('/remote/', args.remoteFiles, remote)] : []),
    ],
    runServer: args.runServers[0] ?? NO_PROCESS,
    workstation: yield* HostName(),
    terminal: args.terminal,
    coordinator: args.coordinator,
    transactionServer: args.transactions,
    managers: args.managers,
    devices: args.devices,
    namesHosts: args.naming === 'network',
  }
}

export const childSession = (parent: Session): Session => ({
  ...parent,
  program: `${parent.program}.${++parent.children}`,
  children: 0,
})

export function* joinJob({ job, command }: Session): Step {
  yield* Emit('commandJoined', { command })
  yield* JoinGroup(job)
}

/** False if the terminal did not answer. */
export function* display(
  rpc: Rpc,
  { terminal, command, program }: Session,
  text: string,
): Step<boolean> {
  return text === '' || (yield* rpc.call(terminal, Request.putText, { command, text, program })).ok
}
