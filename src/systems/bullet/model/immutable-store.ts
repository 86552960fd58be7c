/** The server of files that never change and its workers: program definitions. */
import type { Pid, Program } from '../../../simulation/kernel/api.ts'
import { Allocate, arg, Delay, defineProgram, message } from '../../../simulation/kernel/api.ts'
import { ask, copyVersions } from './immutable-store/client.ts'
import { PART_BYTES, PARTS_MAX } from './immutable-store/identifiers.ts'
import { immutableStore, Refused, sweepStore } from './immutable-store/server.ts'
import { Request } from './protocol.ts'

const HOUR_NS = 3600e9

export const immutableStoreProgram = defineProgram({
  name: 'immutable-store',
  args: {
    servers: arg.processes('all servers of such files'),
    files: arg.number('files that there may be at once', 16),
    diskBlocks: arg.number('blocks for what is in them', 1024),
    ttlHours: arg.number('time to live of an unused version, hours', 24),
    sweepSeconds: arg.number('from one sweep to the next', 60),
    changes: arg.oneOf(
      ['until-committed', 'always'],
      'how long a file may be changed',
      'until-committed',
    ),
  },
  create: (args, self) =>
    immutableStore({
      place: Math.max(0, args.servers.indexOf(self)),
      slots: args.files,
      dataBlocks: args.diskBlocks,
      ttlHours: args.ttlHours,
      changes: args.changes,
      sweepNs: Math.round(args.sweepSeconds * 1e9),
    }),
})

export const storeSweeperProgram = defineProgram({
  name: 'store-sweeper',
  args: { server: arg.process('whose files it sweeps') },
  create: (args) => sweepStore(args.server),
})

function* copier(server: Pid, others: readonly Pid[], safe: boolean): Program {
  const room = yield* Allocate(PART_BYTES * PARTS_MAX)
  yield* copyVersions(server, others, room, safe)
}

export const storeCopierProgram = defineProgram({
  name: 'store-copier',
  args: {
    server: arg.process('whose new files it copies'),
    servers: arg.processes('all servers'),
    safe: arg.flag('whether copies go to the disk', 'on'),
  },
  create: (args) => {
    const server = args.server
    const others = args.servers.filter((each) => each !== server)
    return copier(server, others, args.safe)
  },
})

/** The hourly garbage collector: marks named versions, then ages all. It skips a round if a lookup fails. */
function* keeper(names: Pid, servers: readonly Pid[], count: number, hours: number): Program {
  for (let hour = 1; hour <= hours; hour++) {
    yield* Delay(HOUR_NS)
    const used: number[] = []
    let heard = true
    for (let name = 1; name <= count; name++) {
      const got = yield* ask(names, message(Request.lookUp, name))
      if (got.value !== null) used.push(got.value)
      else heard &&= got.why === Refused.noSuchName
    }
    if (!heard) continue
    for (const server of servers) {
      for (const version of used) yield* ask(server, message(Request.touch, version))
      yield* ask(server, message(Request.age))
    }
  }
}

export const storeKeeperProgram = defineProgram({
  name: 'store-keeper',
  args: {
    names: arg.process('the server that stores the names'),
    servers: arg.processes('all servers'),
    nameCount: arg.number('names that there are', 2),
    hours: arg.number('how long it goes on', 0),
  },
  create: (args) => keeper(args.names, args.servers, args.nameCount, args.hours),
})
