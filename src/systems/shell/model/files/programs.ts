/** The processes of the file service, as a document names them. */

import type {
  Arguments,
  Pid,
  Program,
  ProgramDefinition,
} from '../../../../simulation/kernel/api.ts'
import {
  arg,
  BadInput,
  defineProgram,
  FAN_OUT,
  Fork,
  GetTime,
  NO_PROCESS,
  Note,
  NS_PER_MS,
} from '../../../../simulation/kernel/api.ts'
import { resolvePath } from '../../../../simulation/trace/terminal.ts'
import { byteString } from '../../../files/model/byte-string.ts'
import { RepairableLog } from '../../../storage/model/log/repairable-log.ts'
import { runSite } from '../../../transactions/model/commitment/participant.ts'
import { watcher } from '../../../transactions/model/commitment/watcher.ts'
import { joinLines, toUtf8 } from '../encoding.ts'
import { Rpc } from '../rpc.ts'
import { copiesOf, SESSION_ARGUMENTS, sessionOf } from '../session.ts'
import { HostName } from '../system-calls.ts'
import { catchUpReplica, moveFirstReplica, renameServer, startRejoining } from './catch-up.ts'
import { fileCoordinator } from './file-coordinator.ts'
import { describeLogRecord } from './log-values.ts'
import { type ReplicaOptions, ReplicaSite } from './replica-site.ts'
import type { Entry } from './store.ts'
import { transactionServer } from './transaction-server.ts'

const LOG_BLOCKS = 15_000
const PARTICIPANTS = {
  servers: arg.processes('the file servers of all sites'),
  coordinators: arg.processes('the coordinators of all workstations'),
}

/** Items are `{ path, lines }`; a directory has no lines, and `present: 0` leaves an item out. */
function imageOf(args: Arguments<typeof REPLICA_ARGS>): Entry[] {
  return args.files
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
  { watcher, logBlocks }: Arguments<typeof REPLICA_ARGS>,
): Program {
  const rpc = yield* Rpc.open()
  const name = yield* HostName()
  const isReboot = (yield* GetTime()) > 50 * NS_PER_MS
  const log = yield* RepairableLog.salvage(describeLogRecord, logBlocks)
  if (!log) return yield* Note('There is no disk for the log.')
  const site = new ReplicaSite(log, rpc, { ...options, name })
  if (site.isRecovering) site.onNeeded = yield* startRejoining(self, options, log.lostBeforeMs)
  else if (isReboot)
    yield* Fork('catch-up', () => catchUpReplica(self, options.group, options.copies))
  yield* runSite(site, {
    place: options.place,
    watcher,
    group: NO_PROCESS,
    logBlocks,
    votesNo: false,
  })
}

const DAMAGE_CHECK = arg.flag(
  'whether recovery allows for the records that a damaged log has lost',
  'on',
)

const REPLICA_ARGS = {
  servers: PARTICIPANTS.servers,
  first: arg.process('the first file server of its site'),
  watcher: arg.process('its file-watcher'),
  group: arg.process('the file-server group of its site'),
  copies: arg.number('replicas; further servers are spares'),
  naming: SESSION_ARGUMENTS.naming,
  files: arg.list('initial files: path and lines', ''),
  capacityKB: arg.number('space for file contents, KB', 256),
  logBlocks: arg.number('the length of its log, in blocks', LOG_BLOCKS),
  validation: arg.flag('whether a commit checks the versions that were read', 'on'),
  damageCheck: DAMAGE_CHECK,
}

export const FILE_PROGRAMS: readonly ProgramDefinition[] = [
  defineProgram({
    name: 'file-replica',
    args: REPLICA_ARGS,
    create(args, self) {
      const servers = args.servers
      const place = servers.indexOf(self)
      const number = place - servers.indexOf(args.first) + 1
      const copies = copiesOf(args)
      const options = {
        place,
        replica: number <= copies ? number : 0,
        group: args.group,
        image: imageOf(args),
        capacityBytes: args.capacityKB * 1024,
        validates: args.validation,
        heedsDamage: args.damageCheck,
        copies,
      }
      return replicaServer(self, options, args)
    },
  }),
  defineProgram({
    name: 'file-watcher',
    args: { ...PARTICIPANTS, server: arg.process('the file server on its host') },
    create(args) {
      const parties = {
        participant: args.server,
        participants: args.servers,
        coordinator: NO_PROCESS,
      }
      const times = { inquiryTimeoutNs: 1500 * NS_PER_MS, impatienceMs: 0, againMs: 400, rounds: 3 }
      return watcher(
        { ...parties, ...times, policy: 'cooperative', inquires: true },
        args.coordinators,
      )
    },
  }),
  defineProgram({
    name: 'file-coordinator',
    args: { ...PARTICIPANTS, damageCheck: DAMAGE_CHECK, fanOut: FAN_OUT },
    create(args, self) {
      const all = args.coordinators
      if (!all.includes(self))
        throw new BadInput('A file-coordinator must be among its “coordinators”.')
      return fileCoordinator({
        participants: args.servers,
        among: { index: all.indexOf(self), count: all.length },
        group: NO_PROCESS,
        repliesNs: 0,
        fanOut: args.fanOut,
        logBlocks: LOG_BLOCKS,
        heedsDamage: args.damageCheck,
      })
    },
  }),
  defineProgram({
    name: 'shell-transactions',
    args: SESSION_ARGUMENTS,
    *create(args) {
      yield* transactionServer(yield* sessionOf(args))
    },
  }),
  defineProgram({
    name: 'file-administrator',
    args: {
      servers: PARTICIPANTS.servers,
      rename: arg.text(
        'the first server’s new name; without one, its files move to the last server',
        '',
      ),
    },
    create(args) {
      const [first = NO_PROCESS, ...others] = args.servers
      const name = args.rename
      return name ? renameServer(first, name) : moveFirstReplica(first, others.at(-1) ?? first)
    },
  }),
]
