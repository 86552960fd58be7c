/** The programs that compare commit protocols. */

import type {
  Arguments,
  Pid,
  Program,
  ProgramDefinition,
} from '../../../../simulation/kernel/api.ts'
import {
  arg,
  defineProgram,
  Emit,
  FAN_OUT,
  fromMs,
  message,
  NO_PROCESS,
  Note,
  Result,
} from '../../../../simulation/kernel/api.ts'
import { USUAL_PLACE } from '../../../storage/model/log/log.ts'
import { beginAt, endAt, itemKey, sendLocking } from '../commitment/client-calls.ts'
import { countSites } from '../commitment/transaction.ts'
import { idSpace } from '../commitment.ts'
import { Request } from '../protocol.ts'
import { pageItem } from './logging-site.ts'
import { type ManagerOptions, VARIANTS } from './variant.ts'
import { variantCoordinator } from './variant-coordinator.ts'
import { variantParticipant } from './variant-participant.ts'

/** Each transaction moves on to the page that another client used last, so histories conflict. */
function* benchmarkClient(args: Arguments<typeof CLIENT>, self: Pid): Program {
  const { coordinator: manager, participants, clients, transactions, readOnlyPercent } = args
  const writers = participants.length - Math.round((participants.length * readOnlyPercent) / 100)
  for (let n = 0; n < transactions; n++) {
    const tid = yield* beginAt(manager)
    if (tid === null) return yield* Note('The coordinator does not reply.')
    const item = pageItem((clients.indexOf(self) + n) % clients.length)
    let sites = 0
    for (const [place, server] of participants.entries()) {
      const reply = yield* sendLocking(
        server,
        message(Request.update, tid, place < writers ? `${item} ${tid}` : item),
      )
      if (reply?.code !== Result.ok) break
      sites |= Number(reply.text)
      const access = `T${tid} ${itemKey(server, item)}`
      yield* Emit('clientRead', { value: reply.value, access })
      if (place < writers) yield* Emit('clientWrote', { value: tid, access })
    }
    yield* endAt(manager, tid, countSites(sites) === participants.length, sites)
  }
}

const PARTIES = {
  participants: arg.processes('all participants, in order'),
  clients: arg.processes('all clients; each adds a thread and a page'),
}
const MANAGER = {
  ...PARTIES,
  variant: arg.keyOf(VARIANTS, 'the commit protocol', 'presumed-abort'),
  fanOut: FAN_OUT,
  groupCommitMs: arg.number('how long a force waits for others; 0 turns group commit off', 0),
}
const COORDINATOR = arg.process('the coordinator')
const CLIENT = {
  ...PARTIES,
  coordinator: COORDINATOR,
  readOnlyPercent: arg.number('share of the participants, from the last, that are only read', 0),
  transactions: arg.number('how many it runs', 1),
}
/** The participants' timeout grows with the load, so that it does not fire in a run without faults. */
const TIMEOUT_NS_PER_BRANCH = 400e6

function managerOptions(
  args: Arguments<typeof MANAGER>,
  self: Pid,
): ManagerOptions & { readonly logBlocks: number } {
  return {
    self,
    participants: args.participants,
    group: NO_PROCESS,
    repliesNs: 0,
    fanOut: args.fanOut,
    logBlocks: USUAL_PLACE.blocks,
    variant: VARIANTS[args.variant],
    // A client's next transaction overlaps phase 2 of its last.
    threads: 2 * args.clients.length,
    groupCommitNs: fromMs(args.groupCommitMs),
  }
}

export const VARIANT_PROGRAMS: readonly ProgramDefinition[] = [
  defineProgram({
    name: 'variant-coordinator',
    args: {
      ...MANAGER,
      collecting: arg.flag('off is a mutant: presumed commit logs nothing before the vote', 'on'),
    },
    create: (args, self) =>
      variantCoordinator({
        ...managerOptions(args, self),
        ...idSpace(args, self),
        skipsCollecting: !args.collecting,
      }),
  }),
  defineProgram({
    name: 'variant-participant',
    args: {
      ...MANAGER,
      coordinator: COORDINATOR,
      outcome: arg.oneOf(
        ['commit', 'abort'],
        'with abort, the last participant votes NO',
        'commit',
      ),
      logBeforePage: arg.flag('whether a page waits for its log record; pages are on disk 2', 'on'),
      termination: arg.flag('off is a mutant: three-phase commit asks only the coordinator', 'on'),
    },
    create: (args, self) => {
      const common = managerOptions(args, self)
      const { participants, variant } = common
      const pages = args.clients.length
      return variantParticipant({
        ...common,
        coordinator: args.coordinator,
        place: participants.indexOf(self),
        pages,
        timeoutNs: TIMEOUT_NS_PER_BRANCH * (participants.length + 1) * Math.ceil(pages / 3),
        logFirst: args.logBeforePage,
        asksPeers: args.termination,
        votesNo: args.outcome === 'abort' && self === participants.at(-1),
        readersPrepare: !variant.readOnlyVotes,
        watcher: NO_PROCESS,
      })
    },
  }),
  defineProgram({
    name: 'variant-client',
    args: CLIENT,
    create: (args, self) => benchmarkClient({ ...args }, self),
  }),
]
