import { answer, is, type Lesson, metricIs, outcome, step } from '../../../../document/shorthand.ts'

const ENCRYPTED = is('encryption', 'on')
const CLEAR = is('encryption', 'off')
const END = { kind: 'runEnd' }
const SECURE = { encryption: 'on', challenge: 'on', sequenceCheck: 'on' }

export const lesson: Lesson = {
  story: [
    step('problem', 'Authentication on an open network', {
      at: { ms: 0 },
      text: 'A asks S to make payments. Eve hears every packet and can send packets in A’s name.\n\nA and S have no key in common, but each shares a secret key with a trusted key service, K.',
      highlight: ['Eve', '*: Secret'],
    }),
    step('key', 'Key distribution', {
      at: { kind: 'conversationKey', entity: 'A.*' },
      text: 'K creates a **conversation key** and sends it encrypted with A’s secret key.\n\nKEY also contains a **ticket** for A to pass on: the same key and A’s name, encrypted so that only S can read them.',
      highlight: ['KEY*', 'A: Key'],
    }),
    step('encrypted', 'The call is encrypted', {
      at: { kind: 'overheard' },
      when: [ENCRYPTED],
      text: 'A encrypts “pay 10”, a sequence number and a checksum with the conversation key. Eve hears only ciphertext.\n\nThe cipher here is a toy that stands in for DES.',
      highlight: ['CALL #1', 'Eve: Hears'],
    }),
    step('clear', 'Eve reads the call', {
      at: { kind: 'overheard' },
      when: [CLEAR],
      text: 'Without encryption, Eve can read the call, and could write one just like it.',
      highlight: ['CALL #1', 'Eve: Hears'],
    }),
    step('challenge', 'Challenge and response', {
      at: { kind: 'secureAccepted', entity: 'S.*' },
      when: [ENCRYPTED, is('challenge', 'on')],
      text: 'S does not know this conversation, so it sends a random **nonce**. A returns the ticket, and encrypts the nonce and its current sequence number.\n\nS now has the key, and proof that the call is fresh. It pays.',
      highlight: ['CHALLENGE*', 'RESPONSE*', 'S: Key'],
    }),
    step('second', 'What does security cost?', {
      at: { kind: 'rpcEnded' },
      text: 'S remembers the key and the last sequence number.',
      highlight: ['S'],
      ask: 'packets',
    }),
    step('replay', 'A replay attack', {
      at: END,
      when: [is('attack', 'replay'), is('sequenceCheck', 'on')],
      text: 'Eve needs no key to send a recording of CALL #1. It is genuine, so encryption cannot stop this **replay attack**.\n\nIts sequence number does: S has already executed #1, so it rejects the old number and does not pay again.',
      highlight: ['replayed CALL', 'old number', 'S: Paid'],
    }),
    step('paid-twice', 'The bill is paid twice', {
      at: END,
      when: [is('attack', 'replay'), is('sequenceCheck', 'off')],
      text: 'Eve sends a recording of CALL #1. It is genuine and S ignores sequence numbers, so the **replay attack** succeeds.',
      highlight: ['replayed CALL', 'S: Paid'],
    }),
    step('tamper', 'Tampering is detected', {
      at: END,
      when: [is('attack', 'tamper'), ENCRYPTED],
      text: 'Eve flips bits in the sequence number and the amount. Without the key she cannot correct the checksum, so S rejects the call.',
      highlight: ['forged CALL', 'bad checksum'],
    }),
    step('tampered', 'S pays the wrong amount', {
      at: END,
      when: [is('attack', 'tamper'), CLEAR],
      text: 'Eve flips bits in the sequence number and the amount. To S this is a new call from A.',
      highlight: ['forged CALL', 'S: Paid'],
    }),
    step('impostor', 'The server is authenticated too', {
      at: END,
      when: [is('attack', 'impersonate'), ENCRYPTED],
      text: 'Eve answered before S could. Her result was not encrypted with the conversation key, so A rejected it.',
      highlight: ['forged RESULT', 'bad checksum'],
    }),
    step('fooled', 'A believes Eve', {
      at: END,
      when: [is('attack', 'impersonate'), CLEAR],
      text: 'Eve answered before S could, and A accepted her result.',
      highlight: ['forged RESULT'],
    }),
    step('reboot', 'Is the challenge needed?', {
      at: END,
      text: 'A could save a round trip by sending the ticket with each call.',
      highlight: ['S'],
      ask: 'reboot',
    }),
  ],
  predictions: [
    {
      id: 'packets',
      question:
        'With every safeguard on, the first call takes four packets between A and S. How many does the second take?',
      overrides: { ...SECURE, calls: 2, attack: 'none' },
      premise: [metricIs('firstCallPackets', '=', 4)],
      metric: 'packetsPerCall',
      choices: [
        answer('Two: just the call and its result', '=', 2),
        answer('Four: each call is challenged', '=', 4),
        answer('Six: each call needs a new key', '=', 6),
      ],
      because:
        'Only a key holder can encrypt a higher sequence number, so the call itself proves that it is fresh. After the first call, security costs no extra packets.',
      reveal: {
        from: { kind: 'rpcEnded' },
        to: { kind: 'rpcEnded', nth: 2 },
        highlight: ['CALL #2', 'RESULT'],
      },
    },
    {
      id: 'reboot',
      question:
        'S checks tickets and sequence numbers, but never challenges. It reboots, and Eve replays CALL #1. What does S do?',
      overrides: { ...SECURE, challenge: 'off', calls: 1, attack: 'replay' },
      interventions: [{ time: 200e6, action: 'reboot', target: 'S' }],
      premise: [{ occurs: { kind: 'attackTried', after: { kind: 'crash', entity: 'S' } } }],
      metric: 'replaysExecuted',
      choices: [answer('It rejects the call', '=', 0), answer('It pays a second time', '=', 1)],
      because:
        'The reboot erased the last sequence number, and the recorded ticket is still genuine. A challenge would have stopped the replay, because Eve cannot encrypt a new nonce.',
      reveal: { from: { kind: 'rpcEnded' }, to: END, highlight: ['replayed CALL', 'S: Paid'] },
    },
  ],
  invariants: ['only-key-holders', 'keys-stay-secret'],
  suggestions: [
    { label: 'Turn the sequence check off', set: { sequenceCheck: 'off', attack: 'replay' } },
    { label: 'Let Eve alter a call', set: { attack: 'tamper' } },
    {
      label: 'Reboot S after the last call',
      action: 'reboot',
      target: 'S',
      at: { kind: 'rpcEnded', nth: -1 },
    },
  ],
  outcomes: [
    outcome('A payment is made twice', {
      when: [metricIs('replaysExecuted', '>', 0)],
      text: 'S takes a copy of an old call for a new one.',
    }),
    outcome('A forgery is accepted', {
      when: [metricIs('forgeriesAccepted', '>', 0)],
      text: 'A packet that Eve made up passes for genuine.',
    }),
    outcome('A call fails safely', {
      when: [metricIs('rpcFailures', '>', 0)],
      text: 'A gets an error, but no replay or forgery is accepted. Cryptography cannot guarantee that a server is available.',
    }),
    outcome('The challenge stops Eve', {
      when: [{ occurs: { kind: 'secureRejected', where: { reason: 'wrong nonce' } } }, ENCRYPTED],
      text: 'S does not know the conversation, so it challenges Eve’s call. Without the key Eve cannot encrypt the nonce, so S rejects her response. Nothing is paid twice.',
    }),
    outcome('The conversation stays secure', {
      when: [],
      text: 'No replay or forgery is accepted.',
    }),
  ],
  takeaway: {
    text: 'A shared key shows who wrote a message, but not when. Sequence numbers stop replays within a conversation, and a challenge stops them after the server has forgotten it.',
    today:
      'Kerberos issues tickets and session keys. TLS 1.3 early data skips the challenge, and can be replayed.',
    omits:
      'Real cryptography (the cipher is a toy), encryption time, key expiry and denial of service.',
    next: 'forged-capability',
  },
}
