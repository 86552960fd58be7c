/** Program definitions for two-phase commit. */

import type { ArgumentSpec, Arguments, Pid, ProgramDefinition } from '../../../kernel/api.ts'
import { NO_PROCESS } from '../../../kernel/api.ts'
import { nanos } from './argument-specs.ts'
import { type CoordinatorOptions, coordinator } from './commitment/coordinator.ts'
import { participant } from './commitment/participant.ts'
import { watcher } from './commitment/watcher.ts'

const PARTICIPANTS: ArgumentSpec = { type: 'processes', says: 'all participants, in order' }
const TRANSPORT = {
  transport: {
    type: 'word',
    default: 'unicast',
    words: ['unicast', 'group'],
    says: 'whether requests are unicast or multicast',
  },
  group: { type: 'process', says: 'the group of the participants' },
} as const satisfies Record<string, ArgumentSpec>

const LOG_BLOCKS: ArgumentSpec = {
  type: 'number',
  default: 1024,
  says: 'size of the log in blocks',
}

function groupOf(args: Arguments): Pid {
  return args.word('transport') === 'group' ? args.process('group') : NO_PROCESS
}

const issuers = (args: Arguments): Pid[] =>
  ['commit-coordinator', 'variant-coordinator', 'recovery-manager'].flatMap(args.running)

/** Gives each of several coordinators its own transaction ids. */
export function idSpace(args: Arguments, self: Pid): Pick<CoordinatorOptions, 'among'> {
  const all = issuers(args)
  return all.length > 1 ? { among: { index: all.indexOf(self), count: all.length } } : {}
}

export const coordinatorProgram: ProgramDefinition = {
  name: 'commit-coordinator',
  args: {
    ...TRANSPORT,
    participants: PARTICIPANTS,
    logBlocks: LOG_BLOCKS,
    repliesMs: {
      type: 'number',
      default: 100,
      says: 'time for the replies to one Send to the group, ms',
    },
    tell: {
      type: 'word',
      default: 'after-force',
      words: ['after-force', 'before-force'],
      says: 'whether participants are told when the decision is on the disk, or before',
    },
  },
  create: (args, self) =>
    coordinator({
      ...idSpace(args, self),
      participants: args.processes('participants'),
      group: groupOf(args),
      repliesNs: nanos(args, 'repliesMs'),
      logBlocks: args.number('logBlocks'),
      tell: args.word('tell') === 'after-force' ? 'after-force' : 'before-force',
    }),
}

export const participantProgram: ProgramDefinition = {
  name: 'commit-participant',
  args: {
    ...TRANSPORT,
    participants: PARTICIPANTS,
    logBlocks: LOG_BLOCKS,
    watchers: { type: 'processes', says: 'their watchers, in the same order' },
    noVotes: { type: 'number', default: 0, says: 'how many of them, from the first, vote no' },
    vote: {
      type: 'word',
      default: 'after-force',
      words: ['after-force', 'before-force'],
      says: 'whether it votes after forcing PREPARED, or before',
    },
    locks: {
      type: 'word',
      default: 'until-decided',
      words: ['until-decided', 'until-voted'],
      says: 'how long it holds its locks',
    },
  },
  create: (args, self) => {
    const place = args.processes('participants').indexOf(self)
    return participant({
      place,
      watcher: args.processes('watchers')[place] ?? NO_PROCESS,
      group: groupOf(args),
      logBlocks: args.number('logBlocks'),
      votesNo: place < args.number('noVotes'),
      vote: args.word('vote') === 'after-force' ? 'after-force' : 'before-force',
      locks: args.word('locks') === 'until-decided' ? 'until-decided' : 'until-voted',
    })
  },
}

const POLICIES = ['patient', 'cooperative', 'impatient'] as const

export const watcherProgram: ProgramDefinition = {
  name: 'commit-watcher',
  args: {
    coordinator: { type: 'process', says: 'the coordinator' },
    participants: PARTICIPANTS,
    watchers: { type: 'processes', says: 'all watchers, in the same order' },
    inquires: {
      type: 'word',
      default: 'on',
      words: ['on', 'off'],
      says: 'off is a mutant: it never asks for the decision',
    },
    policy: {
      type: 'word',
      default: 'patient',
      words: POLICIES,
      says: 'asks the coordinator, asks the other participants too, or aborts by itself',
    },
    patienceMs: {
      type: 'number',
      default: 100,
      says: 'timeout before the first inquiry, multiplied by participants + 1, ms',
    },
    impatienceMs: {
      type: 'number',
      default: 1000,
      says: 'timeout for a unilateral abort, ms',
    },
    againMs: { type: 'number', default: 400, says: 'initial interval between inquiries, ms' },
    rounds: {
      type: 'number',
      default: 200,
      says: 'most rounds of inquiries; it also stops after an hour',
    },
  },
  create: (args, self) => {
    const participants = args.processes('participants')
    const place = args.processes('watchers').indexOf(self)
    const coordinators = issuers(args)
    return watcher({
      coordinatorOf: (tid) =>
        coordinators[tid % coordinators.length] ?? args.process('coordinator'),
      participant: participants[place] ?? NO_PROCESS,
      coordinator: args.process('coordinator'),
      participants,
      silent: args.word('inquires') === 'off',
      policy: POLICIES.find((policy) => policy === args.word('policy')) ?? 'patient',
      patienceNs: nanos(args, 'patienceMs') * (participants.length + 1),
      impatienceNs: nanos(args, 'impatienceMs'),
      againNs: nanos(args, 'againMs'),
      roundsMax: args.number('rounds'),
    })
  },
}
