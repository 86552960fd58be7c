import {
  answer,
  answerBetween,
  atLeast,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const END = { kind: 'runEnd' }
const ATTACK_ENDS = { kind: 'rpcEnded', entity: 'Mallory.*' }
const FRIEND_READS = { kind: 'rpcEnded', entity: 'B.*' }

export const lesson: Lesson = {
  story: [
    step('problem', 'Protection with capabilities', {
      at: { ms: 0 },
      text: 'The file server S keeps no list of who may do what. It serves anyone who presents a **capability**: 128 bits that name a file and some rights.\n\nUsers keep capabilities in their own memory, so Mallory can edit hers.',
      figure: 'layout',
      highlight: ['S', 'Mallory'],
    }),
    step('create', 'The owner’s capability', {
      at: { kind: 'capabilityHeld' },
      text: 'A creates a file. S picks a random secret R for it and returns a capability: the server’s port, the object number, all rights, and R as the **check field**.',
      figure: 'capabilities',
      highlight: ['Original', 'A: Rights'],
    }),
    step('restrict', 'Restricting the rights', {
      at: { kind: 'capabilityHeld', nth: 2 },
      text: 'A asks S for a read-only version. Its check is F(R xor rights), where F is a public **one-way function**, so it does not reveal R.\n\nF here is a toy stand-in.',
      figure: 'capabilities',
      highlight: ['Restricted'],
    }),
    step('share', 'Sharing is copying', {
      at: FRIEND_READS,
      text: 'A gives the read-only capability to B and to Mallory, without telling S.\n\nB presents it in a READ. A server that knows R can verify it by recomputing the check.',
      highlight: ['GIVE', 'READ', 'DATA*'],
    }),
    step('stolen', 'A false server', {
      at: FRIEND_READS,
      when: [is('attack', 'impersonate'), is('fBox', 'off')],
      text: 'Without an F-box, Mallory can listen on S’s public port. She answers LOCATE first, receives B’s capability and returns false data.',
      highlight: ['Mallory: HEREIS', 'DATA*', '*: Port'],
    }),
    step('refused', 'A forged right', {
      at: ATTACK_ENDS,
      when: [is('attack', 'flip'), is('checkField', 'on'), atLeast('checkBits', 24)],
      text: 'Mallory sets the write bit. S recomputes the check for these rights, gets a different value, and refuses.\n\nTo compute the correct check, Mallory would need R.',
      figure: 'capabilities',
      highlight: ['From Mallory', 'Recomputed', 'bad check'],
    }),
    step('forged', 'The forgery succeeds', {
      at: ATTACK_ENDS,
      when: [is('attack', 'flip'), is('checkField', 'off')],
      text: 'Mallory sets the write bit. S ignores the check, believes the rights, and lets her overwrite the file.',
      highlight: ['WRITE', 'S: File 1'],
    }),
    step('guess', 'Can Mallory guess the check?', {
      at: END,
      text: 'Each guess costs one request to S.',
      figure: 'capabilities',
      ask: 'guess',
    }),
    step('impostor', 'Can Mallory pose as the server?', {
      at: END,
      text: 'An **F-box** in each interface applies F to any port that its machine listens on: S listens on a secret G, and clients send to P = F(G).',
      figure: 'ports',
      highlight: ['S: Port'],
      ask: 'impostor',
    }),
    step('copy', 'Can Mallory copy a capability?', {
      at: END,
      text: 'Every machine on an Ethernet can hear every frame.',
      highlight: ['RESTRICT'],
      ask: 'copy',
    }),
  ],
  predictions: [
    {
      id: 'guess',
      question:
        'Suppose that the check had only 8 bits, and Mallory tried one value after another. What would happen?',
      overrides: {
        attack: 'guess',
        checkBits: 8,
        checkField: 'on',
        fBox: 'on',
        transfer: 'clear',
        reads: 1,
      },
      premise: [{ occurs: { kind: 'attackTried', where: { attack: 'guess' } } }],
      metric: 'guessesNeeded',
      choices: [
        answer('She fails: she still does not know R', '=', 'none'),
        answerBetween('She succeeds within 256 guesses', 1, 256),
      ],
      because:
        'One of the 256 values must be right, and Mallory overwrites the file. With Amoeba’s 48 bits and 1.4 ms per request, the search would take about 6,000 years on average.',
      reveal: {
        from: { kind: 'attackTried', nth: -1 },
        to: END,
        figure: 'capabilities',
        highlight: ['Recomputed', 'guess*', 'S: File 1'],
      },
    },
    {
      id: 'impostor',
      question:
        'Mallory, behind her F-box, listens on the public port P. Who receives B’s request?',
      overrides: { attack: 'impersonate', fBox: 'on', reads: 1 },
      premise: [
        {
          occurs: {
            kind: 'rpcBegun',
            entity: 'B.*',
            after: { kind: 'portListening', entity: 'Mallory.*' },
          },
        },
      ],
      metric: 'requestsStolen',
      choices: [answer('Mallory, whose machine answers faster', '=', 1), answer('Only S', '=', 0)],
      because:
        'Mallory’s F-box turns P into F(P), a port to which nobody sends. To receive on P she would need G, and F cannot be inverted.',
      reveal: {
        from: { kind: 'attackTried' },
        to: FRIEND_READS,
        figure: 'ports',
        highlight: ['*: Port', 'Mallory'],
      },
    },
    {
      id: 'copy',
      question:
        'Mallory taps the cable, copies A’s own capability from the unencrypted RESTRICT request, and uses it to write. What does S do?',
      overrides: { attack: 'copy', transfer: 'clear', reads: 1 },
      premise: [{ occurs: { kind: 'attackTried', where: { attack: 'use a copy' } } }],
      metric: 'operationsRefused',
      choices: [
        answer('It refuses: Mallory is not the owner', '=', 1),
        answer('It overwrites the file', '=', 0),
      ],
      because:
        'The copy is genuine, and a capability does not name its holder. The check stops forgery, not theft. On a network that can be tapped, capabilities must be encrypted.',
      reveal: {
        from: { kind: 'attackTried' },
        to: END,
        figure: 'capabilities',
        highlight: ['Original', 'From Mallory', 'S: File 1'],
      },
    },
  ],
  invariants: ['rights-shrink', 'port-matches'],
  suggestions: [
    { label: 'Turn the check field off', set: { checkField: 'off', attack: 'flip' } },
    { label: 'Remove the F-boxes', set: { fBox: 'off', attack: 'impersonate' } },
  ],
  outcomes: [
    outcome('Mallory overwrites the file', {
      when: [{ occurs: { kind: 'objectStored', where: { value: 0 } } }],
      text: 'S accepts a capability that nobody gave to Mallory.',
    }),
    outcome('A request reaches Mallory', {
      when: [metricIs('requestsStolen', '>', 0)],
      text: 'Without an F-box, anyone can listen on a public port.',
    }),
    outcome('The capabilities become useless', {
      when: [{ occurs: { kind: 'crash', entity: 'S', after: { kind: 'objectStored' } } }],
      text: 'This server keeps the file and its secret R only in memory. Without R, no capability for the file can be verified. Changing R is also how an owner revokes them all.',
    }),
    outcome('The protection holds', {
      when: [],
      text: 'Mallory neither writes the file nor receives a request for S.',
    }),
  ],
  takeaway: {
    text: 'A one-way function lets untrusted users hold their own rights, and lets a server prove that a port is its own. But whoever learns a capability can use it.',
    today: 'Signed URLs, bearer tokens and macaroons.',
    omits: 'A real one-way function, key distribution, revocation and disk storage.',
    next: 'immutable-versions',
  },
}
