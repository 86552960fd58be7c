/** Members of a group whose messages have one order, or none: program definitions. */

import {
  type Arguments,
  arg,
  defineProgram,
  fromMs,
  Note,
  type Program,
  Transmit,
} from '../../../simulation/kernel/api.ts'
import { runMember } from './ordering/event-loop.ts'
import { Member, type MemberOptions } from './ordering/member.ts'
import { OLD_HISTORY_ARG, type Schedule } from './ordering/peer.ts'
import { unorderedMember } from './ordering/unordered-member.ts'

/** Bytes that pass in about a tenth of the time until they are sent again (our choice). */
const LONG_BYTES = 3000
const NAMES = 'CABDEFGHIJKLMNOPQRSTUVWXYZ'

const textOf = (me: number, number: number): string => `${NAMES[me % NAMES.length]}${number}`

/** The first member is the sequencer and sends `chairLetters`; the next `senders` send `letters` each. */
function scheduleOf(args: Arguments<typeof MEMBER_ARGS>, me: number): Schedule {
  const isSequencer = me === 0
  const isSender = me <= args.senders
  const count = isSequencer ? args.chairLetters : isSender ? args.letters : 0
  return {
    texts: Array.from({ length: args.byHand ? 0 : count }, (_, i) => textOf(me, i + 1)),
    bytes: args.bytes,
    startNs: fromMs(isSequencer ? args.chairMs : args.startMs),
    everyNs: fromMs(args.everyMs),
  }
}

const MEMBER_ARGS = {
  group: arg.process('the group to join'),
  members: arg.processes('all members, the first of them the sequencer'),
  ordering: arg.oneOf(
    ['off', 'pb', 'bb', 'auto'],
    'no ordering, PB, BB, or the choice by message size that Amoeba makes',
    'pb',
  ),
  largeBytes: arg.number('size from which auto uses BB', 1400),
  resubmit: arg.flag('whether a pending message is sent again in a new view', 'on'),
  gapMs: arg.number('minimum time between negative acknowledgements, ms', 50),
  resilience: arg.number('others that hold a message before it is delivered', 0),
  acks: arg.oneOf(
    ['awaited', 'not-awaited'],
    'whether the sequencer waits for those others',
    'awaited',
  ),
  historyTransfer: arg.flag('whether a new sequencer fetches what it lacks', 'on'),
  inherited: arg.oneOf(
    ['awaits-acks', 'counts-votes'],
    'how a new sequencer learns that others hold an undelivered message',
    'awaits-acks',
  ),
  oldHistory: OLD_HISTORY_ARG,
  senders: arg.number('members after the first that send', 2),
  letters: arg.number('messages of each of them', 2),
  bytes: arg.number('bytes of a message', 64),
  startMs: arg.number('when the first messages are sent, ms', 20),
  everyMs: arg.number('time between two messages of a sender, ms', 20),
  chairLetters: arg.number('messages of the sequencer', 0),
  chairMs: arg.number('when it sends its first, ms', 100),
  byHand: arg.BY_HAND,
  rejoins: arg.flag('whether a restarted member rejoins the group', 'off'),
  historySize: arg.number('messages that a member keeps', 128),
  retryMs: arg.number('retransmission timeout, ms; scaled for teaching from Amoeba’s 1,000', 50),
  tries: arg.number('retransmissions before a member is suspected', 10),
  syncMs: arg.number('idle time before the sequencer polls the members, ms', 8000),
  aliveMs: arg.number('idle time before a member probes the sequencer, ms', 10_000),
  inviteMs: arg.number(
    'interval between election invitations, ms; scaled for teaching from Amoeba’s 2,000',
    200,
  ),
}

/** What a machine keeps on its disk, so that a restarted member does not reuse the numbers of its messages. */
interface Disk {
  starts: number
  messages: number
}

const disks = new WeakMap<object, Disk>()

function diskOf(args: object): Disk {
  const disk = disks.get(args) ?? { starts: 0, messages: 0 }
  disks.set(args, disk)
  return disk
}

function* rejoining(member: Member, schedule: Schedule, disk: Disk): Program {
  member.messagesSent = disk.messages
  yield* runMember(member, schedule, disk.starts++ > 0)
}

export const orderedMemberProgram = defineProgram({
  name: 'ordered-member',
  args: MEMBER_ARGS,
  create: (args, self) => {
    const members = args.members
    const me = members.indexOf(self)
    const group = args.group
    const schedule = scheduleOf(args, me)
    const ordering = args.ordering
    // Long messages need longer timeouts.
    const scale = Math.max(1, Math.ceil(args.bytes / LONG_BYTES))
    const options: MemberOptions = {
      bbFromBytes:
        ordering === 'pb' ? Number.POSITIVE_INFINITY : ordering === 'bb' ? 0 : args.largeBytes,

      resilience: args.resilience,

      historySize: args.historySize,
      oldHistory: args.oldHistory,
      retryNs: fromMs(args.retryMs) * scale,
      gapNs: fromMs(args.gapMs) * scale,
      retriesMax: args.tries,
      syncNs: fromMs(args.syncMs),
      probeNs: fromMs(args.aliveMs),
      inviteNs: fromMs(args.inviteMs),
      mutant: {
        acceptsAtOnce: args.acks === 'not-awaited',
        countsVotesAsAcks: args.inherited === 'counts-votes',
        forgetsPending: !args.resubmit,
        skipsHistoryTransfer: !args.historyTransfer,
      },
    }
    if (ordering === 'off') return unorderedMember(self, group, schedule)
    const member = new Member(me, members, group, options)
    return args.rejoins ? rejoining(member, schedule, diskOf(args)) : runMember(member, schedule)
  },
  operations: (args, member) => ({
    offers: [{ name: 'send', label: 'Multicast a message', args: [] }],
    isDescribed: true,
    start(self) {
      const me = args.members.indexOf(member)
      // The user's messages are numbered after the workload's.
      let number = scheduleOf(args, me).texts.length + diskOf(args).messages
      return function* () {
        const text = textOf(me, ++number)
        if (args.rejoins) diskOf(args).messages++
        const about = { of: self, what: 'call', number }
        yield* Note(text)
        yield* Transmit(member, { type: 'REQUEST', words: [], text, filler: 0, about })
        return undefined
      }
    },
  }),
})
