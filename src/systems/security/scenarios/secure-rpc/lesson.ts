import type { Lesson, StoryStep } from '../../../../document/document.ts'
import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, metricIs } from '../../../../document/shorthand.ts'

const ENCRYPTED = is('encryption', 'on')
const END = { kind: 'runEnd' }
const BEGUN = { kind: 'rpcBegun' }
const KEY_KNOWN = { kind: 'conversationKey', entity: 'A.*' }
const CALLED = { kind: 'secureAuthored' }
const RETURNED = { kind: 'rpcEnded' }
const PARTIES = { machines: ['A', 'S', 'Eve'], cards: false }
const HONEST = { machines: ['A', 'S'], cards: false }
const REPLAY = ['*CALL*', 'CHALLENGE*', '*RESPONSE*', 'restart', 'pay*', 'S: rejects*']
const ATTACK = { kind: 'attackTried' }
const rejected = (reason: string) => ({ kind: 'secureRejected', where: { reason } })
const ended = (outcome: string) => ({ kind: 'rpcEnded', where: { outcome } })
const REBOOT = { time: 200e6, action: 'reboot', target: 'S' } as const
const REPLAY_TWICE = {
  time: 200e6,
  action: 'duplicate',
  target: 'Eve.attacker/attack1/CALL.1',
} as const

/** The latest message, opened below the sequence diagram. */
const opened = (
  at: StoryStep['at'],
  ...highlight: string[]
): NonNullable<StoryStep['compare']> => ({
  at,
  figures: ['message'],
  highlight,
  place: 'below',
})

export const lesson: Lesson = {
  runs: [
    run('clear', 'Without encryption', {
      overrides: { encryption: 'off', challenge: 'off', attack: 'tamper', calls: 1 },
    }),
    run('secure', 'With every safeguard', { overrides: { calls: 2 } }),
    run('unchallenged', 'Without a challenge: the replay arrives twice', {
      overrides: { challenge: 'off', calls: 1 },
      interventions: [REBOOT, REPLAY_TWICE],
    }),
    run('replayed', 'Without a challenge', {
      overrides: { challenge: 'off', calls: 1 },
      interventions: [REBOOT],
    }),
    run('challenged', 'With a challenge', {
      overrides: { calls: 1 },
      interventions: [REBOOT],
    }),
  ],
  story: [
    step('problem', 'Anyone can read and forge a call', {
      aliases: ['clear'],
      run: 'clear',
      from: CALLED,
      at: { kind: 'secureAccepted', entity: 'S.*', nth: 2 },
      text: 'A asks S to pay 10. Eve hears the call, changes the amount, and sends it in A’s name. S pays.\n\nS needs to know who wrote a call, and that the call is new.',
      show: PARTIES,
      highlight: ['forged CALL'],
      suggestions: [{ label: 'Turn encryption on', set: { encryption: 'on' } }],
    }),
    step('key', 'A gets a key and a ticket', {
      from: BEGUN,
      at: KEY_KNOWN,
      text: 'A and S each share a secret key with the trusted key service K. K creates a **conversation key** for them, and a **ticket** that only S can read.\n\nThe reply repeats A’s **nonce**, a new random number, so it cannot be a recording.',
      show: { machines: ['K', 'A'], cards: false },
      compare: opened(KEY_KNOWN, 'conversation key'),
      invariants: ['keys-stay-secret'],
      suggestions: [{ label: 'Crash K now', action: 'crash', target: 'K' }],
    }),
    step('encrypted', 'The call is encrypted', {
      aliases: ['tamper', 'tampered'],
      run: 'secure',
      from: CALLED,
      at: { kind: 'overheard' },
      text: 'A encrypts the call, a sequence number and a checksum with the conversation key.\n\nEve hears only ciphertext. If she changes it, the checksum will be wrong.',
      show: PARTIES,
      highlight: ['hears *'],
      compare: opened({ kind: 'overheard' }),
      suggestions: [{ label: 'Let Eve alter a call', set: { attack: 'tamper' } }],
    }),
    step('challenge', 'S challenges the first call', {
      aliases: ['impostor', 'fooled'],
      run: 'secure',
      from: CALLED,
      at: RETURNED,
      text: 'S does not know this conversation, so it sends a nonce of its own. A encrypts the nonce and adds the ticket.\n\nS takes the key from the ticket. The nonce proves that A is calling now, so S pays.',
      show: HONEST,
      highlight: ['RESPONSE*'],
      compare: opened(RETURNED, 'S’s nonce'),
    }),
    step('second', 'What does the next call cost?', {
      from: CALLED,
      at: { kind: 'rpcBegun', nth: 2 },
      text: 'S remembers the key and the last sequence number.',
      show: { machines: ['A', 'S'] },
      highlight: ['S: Conversation key', 'S: Last number'],
      ask: 'packets',
    }),
    step('replay', 'Sequence numbers stop a replay', {
      aliases: ['paid-twice'],
      run: 'secure',
      from: CALLED,
      at: { kind: 'secureRejected' },
      text: 'Eve needs no key to send a recording of CALL #1. It is genuine, so encryption cannot stop this **replay attack**.\n\nIts sequence number does: S has already passed #1, and does not pay again.',
      show: { machines: PARTIES.machines, messages: [...REPLAY, 'RESULT'] },
      highlight: ['replayed CALL*', 'S: Last number'],
      invariants: ['only-key-holders'],
      suggestions: [{ label: 'Turn the sequence check off', set: { sequenceCheck: 'off' } }],
    }),
    step('reboot', 'Is the challenge needed?', {
      from: CALLED,
      at: ATTACK,
      text: 'Here A sends the ticket with each call, and S checks sequence numbers but never challenges. Then S reboots.',
      show: { machines: PARTIES.machines, lanes: PARTIES.machines },
      highlight: ['CALL #1 + ticket', 'S: Challenges'],
      suggestions: [{ label: 'Turn the challenge on', set: { challenge: 'on' } }],
      ask: 'reboot',
    }),
    step.withoutButtons('fresh', 'A challenge stops a replay after a reboot', {
      run: 'replayed',
      from: { kind: 'crash' },
      at: END,
      text: 'A server that has forgotten the conversation cannot tell an old call from a new one, unless it sends a new nonce.\n\nThe CHALLENGE is addressed to A. Eve hears it and answers, but she cannot encrypt the nonce, so S does not pay.',
      show: { ...PARTIES, lanes: PARTIES.machines, messages: REPLAY },
      highlight: ['pay 10 again'],
      compare: {
        run: 'challenged',
        from: { kind: 'crash' },
        at: END,
        highlight: ['rejects*'],
        place: 'below',
      },
    }),
  ],
  predictions: [
    {
      id: 'packets',
      question: 'The first call took four packets. How many does the second take?',
      run: 'secure',
      metric: 'packetsPerCall',
      choices: [
        answer('Two: the call and its result', '=', 2),
        answer('Four: each call is challenged', '=', 4),
        answer('Six: each call needs a new key', '=', 6),
      ],
      because:
        'Only a key holder can encrypt a higher sequence number, so the call itself proves that it is new. After the first call, security costs no extra packets.',
      reveal: { to: { kind: 'rpcEnded', nth: 2 }, highlight: ['CALL #2', 'S: Last number'] },
    },
    {
      id: 'reboot',
      question:
        'Eve replays CALL #1, and it reaches S twice. How many of the two copies does S pay?',
      run: 'unchallenged',
      metric: 'replaysExecuted',
      choices: [
        answer('Neither of them', '=', 0),
        answer('Both of them', '=', 2),
        answer('Only the first', '=', 1),
      ],
      because:
        'The reboot erased the last sequence number, and the recorded ticket is still genuine. S pays once, and only then knows #1 again.',
      reveal: {
        from: { kind: 'crash' },
        to: END,
        show: { machines: ['S', 'Eve'], messages: REPLAY },
        highlight: ['pay 10 again', 'S: Paid'],
      },
    },
  ],
  invariants: ['only-key-holders', 'keys-stay-secret'],
  suggestions: [{ label: 'Let Eve answer in S’s name', set: { attack: 'impersonate' } }],
  outcomes: [
    outcome('A payment is made twice', {
      when: [metricIs('replaysExecuted', '>', 0)],
      witness: { kind: 'secureAccepted', entity: 'S.*', after: ATTACK },
      figures: ['sequence'],
      text: 'S takes a copy of an old call for a new one.',
    }),
    outcome('The call does not need K', {
      when: [{ never: { kind: 'reboot', entity: 'K' } }],
      witness: { ...ended('ok'), after: { kind: 'crash', entity: 'K' } },
      text: 'S learns the conversation key from the ticket, and never asks K. Only a new conversation needs the key service.',
    }),
    ...['wrong nonce', 'bad ticket'].map((reason) =>
      outcome('The challenge stops Eve', {
        when: [ENCRYPTED, is('challenge', 'on')],
        witness: rejected(reason),
        figures: ['sequence'],
        text: 'S does not know the conversation, so it challenges Eve’s call. Without the key she cannot give a valid response, and S does not pay.',
      }),
    ),
    outcome('The checksum exposes the forgery', {
      when: [ENCRYPTED],
      witness: rejected('bad checksum'),
      figures: ['sequence'],
      text: 'Without the conversation key, Eve cannot give her packet a correct checksum, so its receiver rejects it.',
    }),
  ],
  takeaway: {
    title: 'A key proves who, and a nonce proves when',
    picture: {
      run: 'secure',
      from: BEGUN,
      at: RETURNED,
      show: { machines: ['K', 'A', 'S'], cards: false },
      compare: opened(RETURNED),
    },
    sources:
      'The protocol is written from memory of Birrell, “Secure Communication Using Remote Procedure Calls” (1985), and is not checked against the paper. A toy cipher stands in for DES.',
    text: 'A shared key shows who wrote a message, but not when. Sequence numbers stop replays within a conversation, and a challenge stops them after the server has forgotten it.',
    today:
      'Kerberos issues tickets and session keys. TLS 1.3 early data skips the challenge, and can be replayed.',
    omits: 'The model has no real cryptography, encryption time, key expiry or denial of service.',
    next: 'forged-capability',
  },
}
