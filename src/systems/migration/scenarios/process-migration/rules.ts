import {
  absent,
  decision,
  reworded,
  rule,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'

const STOP_AND_COPY = is('method', 'freeze-and-copy')
const ended = (outcome: string) => ({ kind: 'migrationEnded', where: { outcome } })
const ENDED = { kind: 'migrationEnded' }
const NEXT_COUNT = { kind: 'change:value', entity: 'C.client/heard', after: ENDED }
/** The final copy is round 0. */
const PRE_COPY_ROUNDS = [1, 2, 3, 4, 5, 6, 7, 8]

const SMALL = { addressSpaceKB: 256 }
const withEvent = (happens: string) => ({ overrides: { ...SMALL, happens } })

const FINAL_COPY = {
  historyFrom: { kind: 'roundBegun', where: { round: 3 } },
  from: { kind: 'guestFrozen' },
  at: NEXT_COUNT,
  show: { lanes: ['C', 'Old', 'New'], messages: ['ADD', 'PAGES', 'freeze', 'resume'] },
}
const HANDOVER = {
  from: { kind: 'guestFrozen' },
  at: ENDED,
  show: {
    lanes: ['Old', 'New'],
    messages: ['freeze', 'TAKE OVER', 'STATUS?', 'resume', 'in doubt', 'delete copy'],
  },
}

const ASKS = 'keep the program frozen, and send **STATUS?** until it is answered'
const source: Rule[] = [
  rule(
    'reserve',
    'Reserve room first, with **ALLOCATE MEMORY**. Wait until the destination confirms this, and each later transfer.',
    {
      evidence: [{ kind: 'migrationRequested' }],
      sends: ['ALLOCATE MEMORY'],
    },
  ),
  rule(
    'pre-copy',
    'Copy while the program runs. Send all **PAGES**, and then, for a few rounds, the dirty ones, which have changed since you last began to send them.',
    {
      evidence: PRE_COPY_ROUNDS.map((round) => ({ kind: 'roundBegun', where: { round } })),
      sends: ['PAGES'],
      changes: [absent(STOP_AND_COPY)],
    },
  ),
  rule('freeze', 'Freeze the program, and send the **PAGES** that are still dirty.', {
    evidence: [{ kind: 'guestFrozen' }],
    sends: ['PAGES'],
    changes: [
      struck(is('rest', 'left'), ', and send the **PAGES** that are still dirty'),
      reworded(STOP_AND_COPY, 'the **PAGES** that are still dirty', 'all its **PAGES**'),
    ],
    need: {
      overrides: SMALL,
      without: { rest: 'left' },
      scene:
        'The program goes on counting C’s requests during the last round of pre-copy, and has reached 39 when Old freezes it.',
      harm: {
        title: 'The count goes back from 39 to 38',
        text: 'Old skips the pages that became dirty during the last round, and the counter’s page is among them. New resumes the program with an old count, so C gets 38 after it has already had 39.',
        ...FINAL_COPY,
        highlight: ['C: Last reply'],
      },
      otherwise: {
        title: 'The count goes on from 39 to 40',
        text: 'Old sends the last dirty pages while the program is frozen, so New resumes it with exactly the memory that it had.',
        ...FINAL_COPY,
        highlight: ['C: Last reply'],
      },
    },
  }),
  rule('defer', 'Answer its clients with **REPLY-PENDING** while it is frozen.', {
    evidence: [{ kind: 'putOffFrozen', by: 'machine' }],
    changes: [struck(is('replyPending', 'off'), '**REPLY-PENDING**', 'silence')],
  }),
  rule(
    'hand-over',
    'Hand over: send the **KERNEL STATE**, with the replies saved for repeated requests. Then send **TAKE OVER**.',
    {
      evidence: [{ kind: 'stateTaken' }, { message: 'TAKE OVER' }],
      sends: ['KERNEL STATE'],
      changes: [struck(is('answers', 'stay'), ', with the replies saved for repeated requests')],
    },
  ),
  rule('delete', 'Delete your copy on **RUNNING**.', {
    evidence: [ended('moved')],
    changes: [struck(is('oldCopy', 'kept'), 'Delete', 'Resume')],
    need: {
      overrides: SMALL,
      without: { oldCopy: 'kept' },
      scene:
        'Old freezes the program, copies the rest of it and tells New to take over, and no message is lost.',
      harm: {
        title: 'The program runs on both machines',
        text: 'New takes over and answers RUNNING, but Old resumes its own copy too. Two programs with the same process identifiers now change separate memories.',
        ...HANDOVER,
        highlight: ['resume'],
      },
      otherwise: {
        title: 'The program runs only on New',
        text: 'Old keeps its copy frozen until New answers RUNNING, and then deletes it.',
        ...HANDOVER,
        highlight: ['delete copy'],
      },
    },
  }),
  rule(
    'keep',
    'Give up, and let your copy run, if a step fails before you send **TAKE OVER**, or if you get **NOT TAKEN**.',
    {
      part: 'failure',
      evidence: [ended('stayed')],
      example: withEvent('call-lost'),
    },
  ),
  rule('ask', `If **TAKE OVER** gets no answer, ${ASKS}.`, {
    part: 'failure',
    evidence: [{ kind: 'moveInDoubt' }],
    sends: ['STATUS?'],
    changes: [
      struck(is('inDoubt', 'goes-on'), ASKS, 'resume your copy'),
      struck(is('inDoubt', 'gives-up'), ASKS, 'delete your copy'),
    ],
    example: withEvent('word-lost'),
    need: {
      ...withEvent('word-lost'),
      without: { inDoubt: 'goes-on' },
      scene:
        'Old’s TAKE OVER reaches New, but New’s answers to it and to all five resends are lost.',
      harm: {
        title: 'The program runs on both machines',
        text: 'New takes over, but each of its answers is lost. Old concludes that the handover has failed, and resumes its own copy.',
        ...HANDOVER,
        highlight: ['resume'],
      },
      otherwise: {
        title: 'The program runs only on New',
        text: 'The program runs again on New, but Old gets no answer, so it keeps its own copy frozen and asks. New answers RUNNING, and Old deletes the copy.',
        ...HANDOVER,
        highlight: ['STATUS?'],
      },
    },
  }),
  rule(
    'give-up',
    'On **UNKNOWN**, delete your copy if it is still frozen, because the destination may have run the program.',
    {
      part: 'failure',
      evidence: [ended('lost')],
      changes: [struck(is('oldCopy', 'kept'), 'delete', 'resume')],
      example: withEvent('dies-in-doubt'),
    },
  ),
  rule('restart', 'Nothing is on disk, so a machine that restarts has no copy to run or to send.', {
    part: 'simulation',
    evidence: [decision('restarts without the program')],
    example: { overrides: SMALL, interventions: [fault(350, 'reboot', 'Old')] },
  }),
]

const destination: Rule[] = [
  rule(
    'receive',
    'Give the migration a unique number, for the source to quote. Build the new copy from the pages and the state, and confirm each step.',
    {
      evidence: [{ kind: 'moveClose', entity: '*.room*/move*', where: { result: 'done' } }],
      quiet: true,
    },
  ),
  rule(
    'take-over',
    'Resume the program on the first **TAKE OVER**, and broadcast its **NEW LOCATION**.',
    {
      evidence: [decision('resumes the program')],
      sends: ['NEW LOCATION'],
    },
  ),
  rule('answer', 'Then answer **RUNNING**, now and whenever the source asks.', {
    evidence: [{ message: 'RUNNING' }],
  }),
  rule(
    'refuse',
    'Refuse a late **TAKE OVER**: if **STATUS?** comes first, answer both with **NOT TAKEN** from then on.',
    {
      part: 'failure',
      evidence: [{ message: 'NOT TAKEN' }],
      example: withEvent('call-lost'),
    },
  ),
  rule(
    'forget',
    'But never guess after a restart. If **TAKE OVER** or **STATUS?** quotes a number from before the restart, only answer **UNKNOWN**.',
    {
      part: 'failure',
      evidence: [{ message: 'UNKNOWN' }],
      example: withEvent('dies-in-doubt'),
    },
  ),
]

const client: Rule[] = [
  rule(
    'resend',
    'Resend your **ADD** until its **COUNT** comes, and follow any **NEW LOCATION**. If nobody answers, try a broadcast, and in the end give up.',
    {
      evidence: [decision('resends *'), decision('broadcasts its request')],
      example: withEvent('here-lost'),
    },
  ),
]

/** A program that migrates back reverses the two roles. */
const HOSTS = ['Old', 'New']

export const rules: ProtocolRules = {
  roles: [
    { name: 'The source', machines: HOSTS, rules: source },
    { name: 'The destination', machines: HOSTS, rules: destination },
    { name: 'The client', machines: ['C'], rules: client },
  ],
  details: [
    {
      text: 'Pre-copy ends after round {switch:roundsMax}, or sooner if few pages are dirty or their number hardly falls.',
      when: [is('method', 'pre-copy')],
    },
    {
      text: 'A request fails after six tries in a row get no answer. The client broadcasts from its third try on.',
    },
    { text: 'The answer “no such process” counts as **UNKNOWN**.' },
  ],
  tones: {
    'ALLOCATE MEMORY': 'request',
    PAGES: 'group',
    'KERNEL STATE': 'group',
    'TAKE OVER': 'request',
    'STATUS?': 'request',
    ADD: 'request',
    RUNNING: 'reply',
    COUNT: 'reply',
    'NEW LOCATION': 'group',
    'REPLY-PENDING': 'reply',
    'NOT TAKEN': 'loss',
    UNKNOWN: 'reply',
  },
}
