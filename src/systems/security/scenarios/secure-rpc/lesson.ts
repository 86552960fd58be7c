import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Lesson } from '../../../../scenario/document/document.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'

const ENCRYPTED = is('encryption', 'on')
const END = { kind: 'runEnd' }
const BEGUN = { kind: 'rpcBegun' }
const KEY_KNOWN = { kind: 'conversationKey', entity: 'A.*' }
const CALLED = { kind: 'secureAuthored' }
const RETURNED = { kind: 'rpcEnded' }
const PARTIES = { lanes: ['A', 'S', 'Eve'] }
const HONEST = { ...PARTIES, messages: ['CALL*', 'CHALLENGE*', 'RESPONSE*', 'RESULT', 'pay*'] }
const PAID = { kind: 'secureAccepted', entity: 'S.*' }
const HEARD = { kind: 'overheard' }
const TICKET_OPENED = { kind: 'conversationKey', entity: 'S.*' }
const REPLAY = ['*CALL*', 'CHALLENGE*', '*RESPONSE*', 'restart', 'pay*', 'S: rejects*']
const CRASHED = { kind: 'crash' }
const ATTACK = { kind: 'attackTried' }
const rejected = (reason: string) => ({ kind: 'secureRejected', where: { reason } })
const ended = (outcome: string) => ({ kind: 'rpcEnded', where: { outcome } })
const REBOOT = { time: 200e6, action: 'reboot', target: 'S' } as const
const REPLAY_TWICE = {
  time: 200e6,
  action: 'duplicate',
  target: 'Eve.attacker/attack1/CALL.1',
} as const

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
      at: { ...PAID, nth: 2 },
      text: 'A asks S to pay 10. Eve hears the CALL, like everyone on the cable. She sends a forged one in A’s name, with a higher call number and another amount, and S pays. S needs to know who wrote a call, and that it is new.',
      show: { ...PARTIES, machines: PARTIES.lanes },
      ties: [
        { sentence: 'Eve hears', at: HEARD, highlight: ['Eve: Hears'] },
        { sentence: 'She sends', at: { ...PAID, nth: 2 } },
      ],
      keywords: { CALL: 'CALL #1', forged: 'forged CALL' },
      suggestions: [{ label: 'Turn encryption on', set: { encryption: 'on' } }],
    }),
    step('key', 'A gets a key and a ticket', {
      from: { kind: 'transmitOpen', nth: 2 },
      at: KEY_KNOWN,
      assumes: [is('encryption', 'on')],
      text: 'We start again, with encryption. A and S each share a secret key with K, a trusted key service. A’s request to K holds a **nonce**, a new random number. K returns a **conversation key**, and a **ticket** for S, which A cannot read. The reply repeats the nonce, so it cannot be an old reply that Eve recorded.',
      note: 'Why use a key service? If every pair of machines shared a key in advance, 100 machines would need 4,950 keys. With K, each needs just one.\n\nK encrypts its reply with A’s key, so Eve cannot read it. The ticket holds A’s name and a second copy of the conversation key, encrypted with S’s key. A can pass it on but cannot alter it, so S never has to ask K. The reply and the ticket each have a checksum that exposes any change, which the figure leaves out.',
      figures: ['message'],
      ties: [{ sentence: 'K returns', at: KEY_KNOWN, highlight: ['A: Conversation'] }],
      keywords: { 'conversation key': 'conversation key', ticket: 'A: ticket' },
      suggestions: [{ label: 'Crash K now', action: 'crash', target: 'K' }],
    }),
    step('encrypted', 'The call is encrypted', {
      aliases: ['tamper', 'tampered'],
      run: 'secure',
      from: CALLED,
      at: HEARD,
      text: 'A encrypts the call, its sequence number #1 and a checksum with the conversation key. Eve hears only ciphertext. If she changes it, the checksum will be wrong.',
      note: 'Encryption alone hides a message, but does not protect it from changes. Eve could flip bits in the ciphertext, and S would decrypt some other amount. The checksum lets S notice this, provided that nobody can make it fit without the key. Real systems use a **message authentication code** for this purpose, because an ordinary checksum is too weak even when it is encrypted.',
      figures: ['message'],
      ties: [{ sentence: 'Eve hears', at: HEARD, highlight: ['Eve: Hears'] }],
      keywords: { 'conversation key': 'conversation key' },
      suggestions: [{ label: 'Let Eve alter a call', set: { attack: 'tamper' } }],
    }),
    step('challenge', 'S challenges the first call', {
      aliases: ['impostor', 'fooled'],
      run: 'secure',
      historyFrom: CALLED,
      from: HEARD,
      at: RETURNED,
      assumes: [is('encryption', 'on')],
      text: 'S does not know this conversation, so it sends a CHALLENGE with a nonce of its own. A’s RESPONSE brings the ticket, from which S takes the conversation key. Only then does S pay.',
      show: HONEST,
      ties: [
        { sentence: 'A’s RESP', at: TICKET_OPENED, highlight: ['S: Conversation'] },
        { sentence: 'Only then', at: PAID, highlight: ['S: Payments'] },
      ],
      keywords: { CHALLENGE: 'CHALLENGE*', RESPONSE: 'RESPONSE*', ticket: 'A: ticket' },
    }),
    step('response', 'What the response proves', {
      run: 'secure',
      from: PAID,
      at: RETURNED,
      figures: ['message'],
      assumes: [is('encryption', 'on'), is('challenge', 'on')],
      text: 'Only K shares S’s key, so K made the ticket. S therefore knows **who** else has the conversation key: A.\n\nS’s new nonce comes back encrypted with that key, together with the number #1. So A is making call #1 **now**.',
      note: 'The ticket alone proves little, because it crosses the cable and Eve can copy it. She cannot read the key inside it, however. S chose its nonce only a moment ago, so no recording contains it, and only a holder of the conversation key can encrypt it. This is called **challenge-response authentication**. It fails if S accepts an answer to the same nonce twice in one conversation.',
      highlight: ['S’s nonce', 'name: A'],
      keywords: { ticket: 'A: ticket', 'conversation key': 'conversation key' },
    }),
    step('second', 'What does the next call cost?', {
      historyFrom: CALLED,
      from: RETURNED,
      at: { kind: 'rpcBegun', nth: 2 },
      text: 'A now asks for a second payment. Eve is still listening, so S must be sure that this call is new too.',
      show: HONEST,
      ask: 'packets',
    }),
    step('replay', 'Sequence numbers stop a replay', {
      aliases: ['paid-twice'],
      run: 'secure',
      historyFrom: { ...BEGUN, nth: 2 },
      from: ATTACK,
      at: { kind: 'secureRejected' },
      text: 'Eve needs no key to send a recording of CALL #1. It is genuine, so encryption cannot stop this **replay attack**.\n\nIts sequence number gives it away: S has already passed #1, and does not pay again.',
      show: { ...PARTIES, messages: [...REPLAY, 'RESULT'] },
      ties: [
        { sentence: 'Its seq', at: { kind: 'secureRejected' }, highlight: ['S: Last number'] },
      ],
      keywords: { recording: 'replayed*' },
      suggestions: [{ label: 'Turn the sequence check off', set: { sequenceCheck: 'off' } }],
    }),
    step('reboot', 'Is the challenge needed?', {
      from: CALLED,
      at: ATTACK,
      text: 'We start again. Suppose that each call carries the ticket, and S never challenges. S keeps the last sequence number in memory. After one payment, S reboots.',
      note: 'A sequence number shows that a call is new only to a server that remembers the previous number. After the reboot, everything in the recording is still genuine: the ticket, the ciphertext and the checksum. S could write each number to disk before it pays, but that would slow down every call. A challenge costs one round trip, and only when S does not know the conversation.',
      show: { ...PARTIES, messages: REPLAY },
      keywords: { ticket: 'A: ticket' },
      suggestions: [{ label: 'Turn the challenge on', set: { challenge: 'on' } }],
      ask: 'reboot',
    }),
    step.withoutButtons('fresh', 'A challenge stops a replay after a reboot', {
      run: 'challenged',
      historyFrom: CRASHED,
      from: ATTACK,
      at: END,
      text: 'Again S has rebooted, and Eve replays CALL #1. In the upper run, S sends a CHALLENGE with a new nonce to A, which has no call in progress and does not answer. Eve answers, but she has no key to encrypt the nonce, so S rejects the call.\n\nIn the lower run, without a challenge, S pays again.',
      note: 'A has the key, so why does it not answer? A response says that a particular call is in progress now, and A’s call ended long ago. If A answered every challenge regardless, Eve could use it to vouch for her recording.\n\nEve has also recorded A’s earlier RESPONSE, but that contains the old nonce, and S accepts only the new one.',
      figures: ['sequence'],
      show: { ...PARTIES, cards: false, messages: [...REPLAY, 'A: rejects*'] },
      compare: { run: 'replayed', historyFrom: CRASHED, from: ATTACK, at: END, place: 'below' },
      ties: [{ sentence: 'Eve answers', at: { kind: 'secureRejected', entity: 'S.*' } }],
      keywords: { CHALLENGE: 'CHALLENGE*', rejects: 'S: rejects*' },
    }),
  ],
  predictions: [
    {
      id: 'packets',
      question:
        'The first call took two packets with K and four with S. How many does the second take?',
      run: 'secure',
      metric: 'packetsPerCall',
      choices: [
        answer('Two', '=', 2),
        answer(
          'Four',
          '=',
          4,
          'A second challenge is not needed: the first gave S a current sequence number, by which it can recognize an old call.',
        ),
        answer(
          'Six',
          '=',
          6,
          'A need not ask K for a new key: the key belongs to the whole conversation, and using it does not reveal it to Eve.',
        ),
      ],
      because:
        'S remembers the last sequence number. Only a key holder can encrypt a higher one, so the call itself proves that it is no replay. After the first call, security costs no extra packets.',
      reveal: {
        to: { ...RETURNED, nth: 2 },
        ties: [{ sentence: 'After the first', at: { ...RETURNED, nth: 2 } }],
        keywords: { 'the call': 'CALL #2' },
      },
    },
    {
      id: 'reboot',
      question: 'Eve’s replay of CALL #1 arrives twice. Which copies does S pay?',
      run: 'unchallenged',
      metric: 'replaysExecuted',
      choices: [
        answer(
          'Neither of them',
          '=',
          0,
          'S could reject #1 only if it remembered that number, and it kept the number in memory.',
        ),
        answer(
          'Both of them',
          '=',
          2,
          'The sequence check still works after the reboot; S has lost only the numbers from before it.',
        ),
        answer('Only the first', '=', 1),
      ],
      because:
        'The reboot erased the last sequence number, and the ticket is genuine. S pays again. It then remembers #1, so for the second copy it only resends the result.',
      reveal: {
        to: END,
        ties: [{ sentence: 'S pays', at: { ...PAID, nth: 2 }, highlight: ['S: Payments'] }],
        keywords: { 'pays again': 'pay 10 again' },
        from: CRASHED,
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
  whatIf,
  notes,
  takeaway: {
    title: 'A key proves who, and a nonce proves when',
    picture: { run: 'secure', from: BEGUN, at: RETURNED, show: { lanes: ['K', 'A', 'S'] } },
    sources:
      'The protocol is written from memory of Birrell, “Secure Communication Using Remote Procedure Calls” (1985), and is not checked against the paper. A toy cipher stands in for DES.',
    text: 'A shared key shows who wrote a message, but not when. Sequence numbers stop replays within a conversation, and a challenge stops them after the server has forgotten it.',
    today:
      'Kerberos also gives a client and a server a shared key, but it detects replays with timestamps instead of a challenge.',
    omits: 'The model has no real cryptography, encryption time, key expiry or denial of service.',
  },
}
