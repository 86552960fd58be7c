/** Program definitions for two-phase commit. */

import type { Arguments, Pid, ProcessLookup } from '../../../simulation/kernel/api.ts'
import { arg, defineProgram, FAN_OUT, fromMs, NO_PROCESS } from '../../../simulation/kernel/api.ts'
import { Coordinator, coordinator } from './commitment/coordinator.ts'
import { EarlyCoordinator, faultyVote } from './commitment/mutants.ts'
import { participant } from './commitment/participant.ts'
import type { IdSpace } from './commitment/transaction.ts'
import { WATCHER_ARGS, watcher } from './commitment/watcher.ts'

const PARTICIPANTS = arg.processes('all participants, in order')
const TRANSPORT = {
  transport: arg.oneOf(
    ['unicast', 'group'],
    'whether requests are unicast or multicast',
    'unicast',
  ),
  group: arg.process('the group of the participants'),
}

const LOG_BLOCKS = arg.number('size of the log in blocks', 1024)

function groupOf(args: Arguments<typeof TRANSPORT>): Pid {
  return args.transport === 'group' ? args.group : NO_PROCESS
}

const issuers = (args: ProcessLookup): Pid[] =>
  ['commit-coordinator', 'variant-coordinator', 'recovery-manager'].flatMap(args.running)

/** Gives each of several coordinators its own transaction ids. */
export function idSpace(args: ProcessLookup, self: Pid): IdSpace {
  const all = issuers(args)
  return all.length > 1 ? { among: { index: all.indexOf(self), count: all.length } } : {}
}

export const coordinatorProgram = defineProgram({
  name: 'commit-coordinator',
  args: {
    ...TRANSPORT,
    participants: PARTICIPANTS,
    logBlocks: LOG_BLOCKS,
    fanOut: FAN_OUT,
    repliesMs: arg.number('time for the replies to one Send to the group, ms', 100),
    tell: arg.oneOf(
      ['after-force', 'before-force'],
      'whether participants are told when the decision is on the disk, or before',
      'after-force',
    ),
  },
  create: (args, self) =>
    coordinator(
      {
        ...idSpace(args, self),
        participants: args.participants,
        group: groupOf(args),
        fanOut: args.fanOut,
        repliesNs: fromMs(args.repliesMs),
        logBlocks: args.logBlocks,
      },
      args.tell === 'before-force' ? EarlyCoordinator : Coordinator,
    ),
})

export const participantProgram = defineProgram({
  name: 'commit-participant',
  args: {
    ...TRANSPORT,
    participants: PARTICIPANTS,
    logBlocks: LOG_BLOCKS,
    watchers: arg.processes('their watchers, in the same order'),
    noVotes: arg.number('how many of them, from the first, vote no', 0),
    idleRounds: arg.number(
      'rounds of inquiries about one transaction after which an unprepared one aborts; 0 for never',
      0,
    ),
    vote: arg.oneOf(
      ['after-force', 'before-force'],
      'whether it votes after forcing PREPARED, or before',
      'after-force',
    ),
    locks: arg.oneOf(
      ['until-decided', 'until-voted'],
      'how long it holds its locks',
      'until-decided',
    ),
  },
  create: (args, self) => {
    const place = args.participants.indexOf(self)
    return participant({
      place,
      watcher: args.watchers[place] ?? NO_PROCESS,
      group: groupOf(args),
      logBlocks: args.logBlocks,
      idleRounds: args.idleRounds,
      votesNo: place < args.noVotes,
      ...faultyVote(args.vote === 'before-force', args.locks === 'until-voted'),
    })
  },
})

export const watcherProgram = defineProgram({
  name: 'commit-watcher',
  args: {
    coordinator: arg.process('the coordinator'),
    participants: PARTICIPANTS,
    watchers: arg.processes('all watchers, in the same order'),
    staggerMs: arg.number('how much longer it waits than the watcher before it, ms', 0),
    ...WATCHER_ARGS,
  },
  create: (args, self) => {
    const place = args.watchers.indexOf(self)
    const participant = args.participants[place] ?? NO_PROCESS
    const inquiryTimeoutNs =
      fromMs(args.patienceMs) * (args.participants.length + 1) + fromMs(args.staggerMs) * place
    return watcher({ ...args, participant, inquiryTimeoutNs }, issuers(args))
  },
})
