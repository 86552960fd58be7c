/** The processes of the file service, as a document names them. */

import type {
  ArgumentSpec,
  Arguments,
  Pid,
  Program,
  ProgramDefinition,
} from '../../../../kernel/api.ts'
import { BadInput, Fork, GetTime, NO_PROCESS, NS_PER_MS } from '../../../../kernel/api.ts'
import { resolvePath } from '../../../../trace/terminal.ts'
import { byteString } from '../../../files/model/byte-string.ts'
import { coordinator } from '../../../transactions/model/commitment/coordinator.ts'
import { participant } from '../../../transactions/model/commitment/participant.ts'
import { watcher } from '../../../transactions/model/commitment/watcher.ts'
import { joinLines, toUtf8 } from '../encoding.ts'
import { Rpc } from '../rpc.ts'
import { copiesOf, SESSION_ARGUMENTS, sessionOf } from '../session.ts'
import { HostName } from '../system-calls.ts'
import { catchUpReplica, moveFirstReplica, renameServer } from './catch-up.ts'
import { describeLogRecord } from './log-values.ts'
import { type ReplicaOptions, ReplicaSite } from './replica-site.ts'
import type { Entry } from './store.ts'
import { transactionServer } from './transaction-server.ts'

const LOG_BLOCKS = 15_000
const PARTICIPANTS = {
  servers: { type: 'processes', says: 'the file servers of all sites' },
  coordinators: { type: 'processes', says: 'the coordinators of all workstations' },
} as const satisfies Record<string, ArgumentSpec>

/** Items are `{ path, lines }`; a directory has no lines, and `present: 0` leaves an item out. */
function imageOf(args: Arguments): Entry[] {
  return args
    .operations('files')
    .filter((item) => (item as { present?: unknown }).present !== 0)
    .map((item) => {
      const { path, lines } = item as { path?: unknown; lines?: unknown }
      if (typeof path !== 'string') throw new BadInput('Each item of “files” needs a path.')
      const entry = { path: resolvePath('/', path), version: 1, modifiedMs: 1 }
      return Array.isArray(lines)
        ? { ...entry, type: 'file', data: byteString(toUtf8(joinLines(lines))) }
        : { ...entry, type: 'directory', data: '' }
    })
}

function* replicaServer(
  self: Pid,
  options: Omit<ReplicaOptions, 'name'>,
  copies: number,
  watcher: Pid,
): Program {
  const rpc = yield* Rpc.open()
  const name = yield* HostName()
  const isReboot = (yield* GetTime()) > 50 * NS_PER_MS
  if (isReboot) yield* Fork('catch-up', () => catchUpReplica(self, options.group, copies))
  yield* participant(
    {
      place: options.place,
      watcher,
      group: NO_PROCESS,
      logBlocks: LOG_BLOCKS,
      votesNo: false,
      vote: 'after-force',
      locks: 'until-decided',
    },
    {
      create: (log) => new ReplicaSite(log, rpc, { ...options, name }),
      describe: describeLogRecord,
    },
  )
}

export const FILE_PROGRAMS: readonly ProgramDefinition[] = [
  {
    name: 'file-replica',
    args: {
      servers: PARTICIPANTS.servers,
      first: { type: 'process', says: 'the first file server of its site' },
      watcher: { type: 'process', says: 'its file-watcher' },
      group: { type: 'process', says: 'the file-server group of its site' },
      copies: { type: 'number', says: 'replicas; further servers are spares' },
      naming: SESSION_ARGUMENTS.naming,
      files: { type: 'operations', default: '', says: 'initial files: path and lines' },
      capacityKB: { type: 'number', default: 256, says: 'space for file contents, KB' },
      validation: {
        type: 'word',
        default: 'on',
        words: ['on', 'off'],
        says: 'whether a commit checks the versions that were read',
      },
    },
    create(args, self) {
      const servers = args.processes('servers')
      const place = servers.indexOf(self)
      const number = place - servers.indexOf(args.process('first')) + 1
      const copies = copiesOf(args)
      const options = {
        place,
        replica: number <= copies ? number : 0,
        group: args.process('group'),
        image: imageOf(args),
        capacityBytes: args.number('capacityKB') * 1024,
        validates: args.word('validation') === 'on',
      }
      return replicaServer(self, options, copies, args.process('watcher'))
    },
  },
  {
    name: 'file-watcher',
    args: { ...PARTICIPANTS, server: { type: 'process', says: 'the file server on its host' } },
    create(args) {
      const coordinators = args.processes('coordinators')
      return watcher({
        participant: args.process('server'),
        participants: args.processes('servers'),
        coordinator: NO_PROCESS,
        coordinatorOf: (tid) => coordinators[tid % coordinators.length] ?? NO_PROCESS,
        policy: 'cooperative',
        patienceNs: 1500 * NS_PER_MS,
        impatienceNs: 0,
        againNs: 400 * NS_PER_MS,
        roundsMax: 3,
      })
    },
  },
  {
    name: 'file-coordinator',
    args: PARTICIPANTS,
    create(args, self) {
      const all = args.processes('coordinators')
      if (!all.includes(self))
        throw new BadInput('A file-coordinator must be among its “coordinators”.')
      return coordinator({
        participants: args.processes('servers'),
        among: { index: all.indexOf(self), count: all.length },
        group: NO_PROCESS,
        repliesNs: 0,
        logBlocks: LOG_BLOCKS,
        tell: 'after-force',
      })
    },
  },
  {
    name: 'shell-transactions',
    args: SESSION_ARGUMENTS,
    create: (args) => transactionServer(sessionOf(args)),
  },
  {
    name: 'file-administrator',
    args: {
      servers: PARTICIPANTS.servers,
      rename: {
        type: 'word',
        default: '',
        says: 'the first server’s new name; without one, its files move to the last server',
      },
    },
    create(args) {
      const [first = NO_PROCESS, ...others] = args.processes('servers')
      const name = args.word('rename')
      return name ? renameServer(first, name) : moveFirstReplica(first, others.at(-1) ?? first)
    },
  },
]
