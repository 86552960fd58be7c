/** The programs that compare commit protocols. */

import type {
  ArgumentSpec,
  Arguments,
  Pid,
  Program,
  ProgramDefinition,
} from '../../../../kernel/api.ts'
import { Emit, message, NO_PROCESS, Note, Result } from '../../../../kernel/api.ts'
import { Kind } from '../../../../trace/kinds.ts'
import { USUAL_PLACE } from '../../../storage/model/log/log.ts'
import { nanos, numberArgument, wordArgument } from '../argument-specs.ts'
import { beginAt, endAt, itemKey, sendLocking } from '../commitment/client-calls.ts'
import { countSites } from '../commitment/transaction.ts'
import { idSpace } from '../commitment.ts'
import { Request } from '../protocol.ts'
import { pageItem } from './logging-site.ts'
import { type ManagerOptions, PRESUMED_ABORT, VARIANTS } from './variant.ts'
import { variantCoordinator } from './variant-coordinator.ts'
import { variantParticipant } from './variant-participant.ts'

interface Workload {
  readonly manager: Pid
  readonly participants: readonly Pid[]
  readonly writers: number
  readonly transactions: number
  readonly firstPage: number
  readonly pages: number
}

/** Each transaction moves on to the page that another client used last, so histories conflict. */
function* benchmarkClient({
  manager,
  participants,
  writers,
  transactions,
  firstPage,
  pages,
}: Workload): Program {
  for (let n = 0; n < transactions; n++) {
    const tid = yield* beginAt(manager)
    if (tid === null) return yield* Note('The coordinator does not reply.')
    const item = pageItem((firstPage + n) % pages)
    let sites = 0
    for (const [place, server] of participants.entries()) {
      const reply = yield* sendLocking(
        server,
        message(Request.update, tid, place < writers ? `${item} ${tid}` : item),
      )
      if (reply?.code !== Result.ok) break
      sites |= Number(reply.text)
      const access = `T${tid} ${itemKey(server, item)}`
      yield* Emit(Kind.clientRead, null, reply.value, access)
      if (place < writers) yield* Emit(Kind.clientWrote, null, tid, access)
    }
    yield* endAt(manager, tid, countSites(sites) === participants.length, sites)
  }
}

const PARTIES: ProgramDefinition['args'] = {
  participants: { type: 'processes', says: 'all participants, in order' },
  clients: { type: 'processes', says: 'all clients; each adds a thread and a page' },
}
const MANAGER: ProgramDefinition['args'] = {
  ...PARTIES,
  variant: {
    type: 'word',
    default: 'presumed-abort',
    words: Object.keys(VARIANTS),
    says: 'the commit protocol',
  },
  groupCommitMs: numberArgument('how long a force waits for others; 0 turns group commit off', 0),
}
const COORDINATOR: ArgumentSpec = { type: 'process', says: 'the coordinator' }
/** The participants' timeout grows with the load, so that it does not fire in a run without faults. */
const TIMEOUT_NS_PER_BRANCH = 400e6

function managerOptions(
  args: Arguments,
  self: Pid,
): ManagerOptions & { readonly logBlocks: number } {
  return {
    self,
    participants: args.processes('participants'),
    group: NO_PROCESS,
    repliesNs: 0,
    logBlocks: USUAL_PLACE.blocks,
    variant: VARIANTS[args.word('variant')] ?? PRESUMED_ABORT,
    // A client's next transaction overlaps phase 2 of its last.
    threads: 2 * args.processes('clients').length,
    groupCommitNs: nanos(args, 'groupCommitMs'),
  }
}

export const VARIANT_PROGRAMS: readonly ProgramDefinition[] = [
  {
    name: 'variant-coordinator',
    args: {
      ...MANAGER,
      collecting: wordArgument(
        'off is a mutant: presumed commit logs nothing before the vote',
        'on',
        'off',
      ),
    },
    create: (args, self) =>
      variantCoordinator({
        ...managerOptions(args, self),
        ...idSpace(args, self),
        tell: 'after-force',
        skipsCollecting: args.word('collecting') === 'off',
      }),
  },
  {
    name: 'variant-participant',
    args: {
      ...MANAGER,
      coordinator: COORDINATOR,
      outcome: wordArgument('with abort, the last participant votes NO', 'commit', 'abort'),
      logBeforePage: wordArgument(
        'whether a page waits for its log record; pages are on disk 2',
        'on',
        'off',
      ),
      termination: wordArgument(
        'off is a mutant: three-phase commit asks only the coordinator',
        'on',
        'off',
      ),
    },
    create: (args, self) => {
      const common = managerOptions(args, self)
      const { participants, variant } = common
      const pages = args.processes('clients').length
      return variantParticipant({
        ...common,
        coordinator: args.process('coordinator'),
        place: participants.indexOf(self),
        pages,
        timeoutNs: TIMEOUT_NS_PER_BRANCH * (participants.length + 1) * Math.ceil(pages / 3),
        logFirst: args.word('logBeforePage') === 'on',
        asksPeers: args.word('termination') === 'on',
        votesNo: args.word('outcome') === 'abort' && self === participants.at(-1),
        readersPrepare: !variant.readOnlyVotes,
        watcher: NO_PROCESS,
        vote: 'after-force',
        locks: 'until-decided',
      })
    },
  },
  {
    name: 'variant-client',
    args: {
      ...PARTIES,
      coordinator: COORDINATOR,
      readOnlyPercent: numberArgument(
        'share of the participants, from the last, that are only read',
        0,
      ),
      transactions: numberArgument('how many it runs', 1),
    },
    create: (args, self) => {
      const participants = args.processes('participants')
      const clients = args.processes('clients')
      return benchmarkClient({
        manager: args.process('coordinator'),
        participants,
        writers:
          participants.length -
          Math.round((participants.length * args.number('readOnlyPercent')) / 100),
        transactions: args.number('transactions'),
        firstPage: clients.indexOf(self),
        pages: clients.length,
      })
    },
  },
]
