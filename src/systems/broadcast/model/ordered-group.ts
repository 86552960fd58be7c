/** Members of a group whose messages have one order, or none: program definitions. */

import type { Arguments, ProgramDefinition } from '../../../kernel/api.ts'
import { orderedMember, type Schedule } from './ordering/ordered-member.ts'
import { unorderedMember } from './ordering/unordered-member.ts'

const ms = (args: Arguments, key: string) => Math.round(args.number(key) * 1e6)
/** Bytes that pass in about a tenth of the time until they are sent again (our choice). */
const LONG_BYTES = 3000
const NAMES = 'CABDEFGHIJKLMNOPQRSTUVWXYZ'

/** The first member is the sequencer and sends `chairLetters`; the next `senders` send `letters` each. */
function scheduleOf(args: Arguments, me: number): Schedule {
  const isSequencer = me === 0
  const isSender = me <= args.number('senders')
  const count = isSequencer ? args.number('chairLetters') : isSender ? args.number('letters') : 0
  return {
    texts: Array.from({ length: count }, (_, i) => `${NAMES[me % NAMES.length]}${i + 1}`),
    bytes: args.number('bytes'),
    startNs: ms(args, isSequencer ? 'chairMs' : 'startMs'),
    everyNs: ms(args, 'everyMs'),
  }
}

export const orderedMemberProgram: ProgramDefinition = {
  name: 'ordered-member',
  args: {
    group: { type: 'process', says: 'the group to join' },
    members: { type: 'processes', says: 'all members, the first of them the sequencer' },
    ordering: {
      type: 'word',
      default: 'pb',
      words: ['off', 'pb', 'bb', 'auto'],
      says: 'no ordering, PB, BB, or the choice by message size that Amoeba makes',
    },
    largeBytes: { type: 'number', default: 1400, says: 'size from which auto uses BB' },
    resubmit: {
      type: 'word',
      default: 'on',
      words: ['on', 'off'],
      says: 'whether a pending message is sent again in a new view',
    },
    gapMs: {
      type: 'number',
      default: 50,
      says: 'minimum time between negative acknowledgements, ms',
    },
    resilience: {
      type: 'number',
      default: 0,
      says: 'others that hold a message before it is delivered',
    },
    acks: {
      type: 'word',
      default: 'awaited',
      words: ['awaited', 'not-awaited'],
      says: 'whether the sequencer waits for those others',
    },
    historyTransfer: {
      type: 'word',
      default: 'on',
      words: ['on', 'off'],
      says: 'whether a new sequencer fetches what it lacks',
    },
    senders: { type: 'number', default: 2, says: 'members after the first that send' },
    letters: { type: 'number', default: 2, says: 'messages of each of them' },
    bytes: { type: 'number', default: 64, says: 'bytes of a message' },
    startMs: { type: 'number', default: 20, says: 'when the first messages are sent, ms' },
    everyMs: { type: 'number', default: 20, says: 'time between two messages of a sender, ms' },
    chairLetters: { type: 'number', default: 0, says: 'messages of the sequencer' },
    chairMs: { type: 'number', default: 100, says: 'when it sends its first, ms' },
    historySize: { type: 'number', default: 128, says: 'messages that a member keeps' },
    retryMs: {
      type: 'number',
      default: 50,
      says: 'retransmission timeout, ms; scaled for teaching from Amoeba’s 1,000',
    },
    tries: {
      type: 'number',
      default: 10,
      says: 'retransmissions before a member is suspected',
    },
    syncMs: {
      type: 'number',
      default: 8000,
      says: 'idle time before the sequencer polls the members, ms',
    },
    aliveMs: {
      type: 'number',
      default: 10_000,
      says: 'idle time before a member probes the sequencer, ms',
    },
    inviteMs: {
      type: 'number',
      default: 200,
      says: 'interval between election invitations, ms; scaled for teaching from Amoeba’s 2,000',
    },
  },
  create: (args, self) => {
    const members = args.processes('members')
    const me = members.indexOf(self)
    const group = args.process('group')
    const schedule = scheduleOf(args, me)
    const ordering = args.word('ordering')
    // Long messages need longer timeouts.
    const scale = Math.max(1, Math.ceil(args.number('bytes') / LONG_BYTES))
    const options = {
      bbFromBytes: { pb: Number.POSITIVE_INFINITY, bb: 0 }[ordering] ?? args.number('largeBytes'),
      resubmits: args.word('resubmit') === 'on',
      resilience: args.number('resilience'),
      acks: args.word('acks') === 'awaited' ? 'awaited' : 'not-awaited',
      historyTransfer: args.word('historyTransfer') === 'on' ? 'on' : 'off',
      historySize: args.number('historySize'),
      retryNs: ms(args, 'retryMs') * scale,
      gapNs: ms(args, 'gapMs') * scale,
      triesMax: args.number('tries'),
      syncNs: ms(args, 'syncMs'),
      aliveNs: ms(args, 'aliveMs'),
      inviteNs: ms(args, 'inviteMs'),
    } as const
    return ordering === 'off'
      ? unorderedMember(self, group, schedule)
      : orderedMember(me, members, group, schedule, options)
  },
}
