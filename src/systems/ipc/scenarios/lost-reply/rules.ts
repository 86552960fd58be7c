import {
  decision,
  reworded,
  rule,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'

const NO_FILTER = is('duplicateTable', 'off')
const IN_MEMORY = is('duplicateTable', 'volatile')
const CHECKED = is('binding', 'checked')
const RETURNED = { kind: 'sendClose', entity: 'A.client/send1' }
const CALLED = { kind: 'sendOpen', entity: 'A.client/send1' }
const ONCE = { from: CALLED, highlight: ['duplicate', 'S: Balance'] }
const closed = (result: string) => ({ kind: 'sendClose', entity: '*/send*', where: { result } })
/** S has executed the request, and its reply is lost. */
const REBOOT = [fault(12, 'reboot', 'S')]
const CHECKING =
  'only if it is new: your duplicate filter has a lower number for its client, or none. First store its number there, in a fresh entry on disk'
const KEEPING =
  ' Save it in this call’s entry, which stays on disk for another {switch:alienRetentionMs}.'
const NOT_ON_DISK = [
  // With a checked binding, no duplicate from before a restart reaches the filter.
  reworded([IN_MEMORY, CHECKED], 'on disk', 'in memory'),
  struck(IN_MEMORY, 'on disk', 'in memory'),
]

const client: Rule[] = [
  rule('look-up', 'Before the first call, the client finds the server with **LOOKUP**.', {
    part: 'simulation',
    evidence: [{ kind: 'sendOpen', entity: '*/getpid*' }],
    changes: [
      reworded(is('byHand', 'on'), 'the first call', 'the first call, and after a failed one'),
    ],
  }),
  rule(
    'call',
    'Make one call at a time. Give it the next sequence number, send its request, and wait.',
    {
      evidence: [{ kind: 'sendOpen', entity: '*/send*' }],
      sends: ['ADD*'],
    },
  ),
  rule(
    'retransmit',
    'Resend the request after {switch:retransmitMs} without an answer, up to a fixed number of times.',
    {
      evidence: [decision('resends *')],
    },
  ),
  rule('return', 'Return the result from this call’s **REPLY**. Ignore answers to other calls.', {
    evidence: [closed('replied'), { kind: 'ignored', entity: '*/REPLY.*', by: 'receiver' }],
  }),
  rule('fail', 'Report failure after the last timeout, or on a **NACK**.', {
    evidence: [
      { kind: 'sendClose', where: { result: 'noAnswer' } },
      ...['serverLost', 'staleBinding', 'noSuchProcess'].map(closed),
    ],
    example: { interventions: [fault(12, 'crash', 'S')] },
  }),
  rule(
    'start-over',
    'Restart as a new client: forget your call, and take a new client identifier.',
    {
      evidence: [{ kind: 'reboot' }],
      example: { interventions: [fault(12, 'reboot', 'A')] },
    },
  ),
]

const server: Rule[] = [
  rule('execute', `Execute a request ${CHECKING}.`, {
    evidence: [{ kind: 'received', by: 'receiver' }],
    changes: [struck(NO_FILTER, CHECKING, 'whenever it comes'), ...NOT_ON_DISK],
    need: {
      without: { duplicateTable: 'off' },
      scene: 'A asks S to add 5 to a balance of 100, and S does so, but its reply is lost.',
      harm: {
        title: 'One call adds 5 twice',
        text: 'The reply is lost, so A sends its request again. Without a filter, S takes the copy for a new request, and the balance becomes 110.',
        at: RETURNED,
        from: CALLED,
        highlight: ['execute again', 'S: Balance'],
      },
      otherwise: {
        title: 'The call adds 5 once',
        text: 'S finds #1 in its filter, and only resends the saved reply. The balance stays at 105.',
        at: RETURNED,
        ...ONCE,
      },
    },
  }),
  rule('reply', `Send the result in a **REPLY**.${KEEPING}`, {
    evidence: [{ kind: 'replied', by: 'replier' }],
    sends: ['REPLY*'],
    changes: [struck(NO_FILTER, KEEPING), ...NOT_ON_DISK],
    need: {
      overrides: { storage: 'disk' },
      interventions: REBOOT,
      without: { duplicateTable: 'volatile' },
      scene:
        'S adds 5 to a balance of 100 on its disk, its reply is lost, and it restarts before A sends the request again.',
      harm: {
        title: 'One call adds 5 twice',
        text: 'S adds 5 to a balance on disk, its reply is lost, and it restarts with an empty filter. It takes A’s retransmission for a new request, and the balance becomes 110.',
        at: RETURNED,
        from: CALLED,
        highlight: ['not in filter', 'S: Balance'],
      },
      otherwise: {
        title: 'The call adds 5 once',
        text: 'The filter is on disk, so the restarted S still finds #1 there. It only resends the saved reply.',
        at: RETURNED,
        ...ONCE,
      },
    },
  }),
  rule(
    'filter',
    'Answer a duplicate from its entry: resend the **REPLY**, if any, or send **NACK** if you crashed before saving one. Drop an older request.',
    {
      evidence: [
        { kind: 'duplicate', by: 'receiver' },
        { kind: 'ignored', entity: '*/SEND.*', by: 'receiver' },
      ],
      sends: ['REPLY*'],
      changes: [struck.whole(NO_FILTER)],
    },
  ),
  rule(
    'boot-number',
    'But answer only **NACK** to a client that found you before your last restart. To tell, count your boots on disk. A client learns that number when it finds you, and sends it with each request.',
    {
      when: [CHECKED],
      evidence: [{ message: 'NACK*' }],
      example: {
        overrides: { duplicateTable: 'volatile', binding: 'checked' },
        interventions: REBOOT,
      },
    },
  ),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'The client', machines: ['A'], rules: client },
    { name: 'The server', machines: ['S'], rules: server },
  ],
  details: [
    { text: 'The client’s limit of retransmissions is {switch:retriesMax}.' },
    {
      when: [isNot('duplicateTable', 'off')],
      text: 'If a duplicate comes while its request is still being executed, the server answers **REPLY-PENDING**, and the client starts its count again.',
    },
  ],
  tones: { REPLY: 'reply', NACK: 'loss' },
}
