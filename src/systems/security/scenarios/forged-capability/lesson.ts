import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const END = { kind: 'runEnd' }
const ATTACK_ENDS = { kind: 'rpcEnded', entity: 'Mallory.*' }
const FRIEND_READS = { kind: 'rpcEnded', entity: 'B.*' }

const S_CRASHES = { kind: 'crash', entity: 'S', after: { kind: 'objectStored' } }
const refused = (reason: string) => ({ kind: 'capabilityRefused', where: { reason } })
const answered = (reason: string) => ({ kind: 'rpcEnded', after: refused(reason) })
const ended = (outcome: string) => ({ kind: 'rpcEnded', where: { outcome } })
const REBOOT_S = [{ label: 'Reboot S now', action: 'reboot', target: 'S' }] as const
const CHECK = { figures: ['capabilities'] }
const OVERWRITTEN = { kind: 'objectStored', nth: 2 }
const sentBy = (user: string) => ({ kind: 'sendOpen', entity: `${user}.*` })

export const lesson: Lesson = {
  runs: [
    run('unchecked', 'No check field', { overrides: { checkField: 'off' } }),
    run('checked', 'With a check field'),
    run('guess', 'A check of 8 bits', { overrides: { attack: 'guess', checkBits: 8 } }),
    run('copy', 'A tapped cable', { overrides: { attack: 'copy' } }),
    run('impostor', 'A false server', { overrides: { attack: 'impersonate' } }),
  ],
  story: [
    step('forged', 'Users hold their own rights', {
      aliases: ['problem'],
      run: 'unchecked',
      from: sentBy('Mallory'),
      at: ATTACK_ENDS,
      text: 'The file server S serves anyone who presents a **capability**: S’s address (its **port**), a file’s object number, and some rights.\n\nMallory may only read, but she has edited her capability. S trusts it, and lets her overwrite the file.',
      figures: ['forgery'],
      ties: [{ sentence: 'S trusts', at: OVERWRITTEN, highlight: ['S: Contents'] }],
      keywords: { edited: 'edited', overwrite: 'S: Contents' },
      suggestions: [{ label: 'Turn the check field on', set: { checkField: 'on' } }],
    }),
    step('create', 'The owner’s capability', {
      run: 'checked',
      from: { kind: 'replied' },
      at: { kind: 'capabilityHeld' },
      assumes: [is('checkField', 'on')],
      text: 'We start again, with a server that checks. When A creates a file, S picks a random secret R and stores it with the file.\n\nA’s capability holds the server’s port, the object number, all rights, and R as its **check field**.',
      figures: ['layout'],
      ties: [{ sentence: 'A’s cap', at: { kind: 'capabilityHeld' }, highlight: ['R = *'] }],
      keywords: { 'secret R': 'S: Secret' },
    }),
    step('restrict', 'Restricting the rights', {
      run: 'checked',
      from: { kind: 'replied', nth: 2 },
      at: { kind: 'sendClose', entity: 'A.*', nth: -1 },
      assumes: [is('checkField', 'on')],
      text: 'A asks S for a read-only capability, whose check is F(R\u00a0xor\u00a0rights). F is a **one-way function**: it is easy to compute, but too hard to reverse. A gives the new capability to Mallory and B.',
      note: 'The check binds the rights to the secret. Why is R xor rights not enough? Mallory knows her rights, so she could undo the xor, recover R, and build the owner’s capability. F prevents that step backwards. F itself need not be secret: anyone may compute it, but only someone who knows R has the right input.',
      figures: ['restriction'],
      ties: [
        {
          sentence: 'A gives',
          at: { kind: 'capabilityHeld', nth: 4 },
          highlight: ['B: Capability', 'Mallory: Capability'],
        },
      ],
      suggestions: REBOOT_S,
    }),
    step('share', 'S verifies by recomputing', {
      run: 'checked',
      from: sentBy('B'),
      at: FRIEND_READS,
      assumes: [is('checkField', 'on')],
      text: 'B presents the read-only capability. S looks up the file’s secret R, and computes the check for the rights that B claims.\n\nThe result equals B’s check field, so S accepts. It needs no list of users.',
      note: 'The alternative is an **access control list**, which names the users of each file and their rights. The server must then authenticate every caller and keep the lists. With capabilities, it stores one number per file, and a user can pass on access without telling it. In return, S does not know who has access.\n\nThe owner’s capability is a special case: if it claims all rights, S compares its check with R itself.',
      ...CHECK,
      ties: [
        {
          sentence: 'The result',
          at: { kind: 'capabilityAccepted', where: { client: 'B.*' } },
          highlight: ['equal'],
        },
      ],
      keywords: { 'secret R': 'secret R', equals: 'equal' },
    }),
    step('refused', 'A forged right', {
      run: 'checked',
      from: sentBy('Mallory'),
      at: ATTACK_ENDS,
      assumes: [is('attack', 'flip')],
      text: 'Mallory again adds the right to write. For these rights S computes a different check, and refuses. To compute the correct check, she would need the secret R.',
      ...CHECK,
      ties: [{ sentence: 'For these', at: refused('bad check'), highlight: ['different'] }],
      keywords: { different: 'different', 'secret R': 'secret R' },
    }),
    step.withoutButtons('guess', 'Can Mallory guess the check?', {
      from: sentBy('Mallory'),
      at: ATTACK_ENDS,
      text: 'Suppose that S keeps its secret R of 48 bits, but shortens the check to 8 bits. Mallory sends one guess after another.',
      note: 'Each further bit doubles the number of possible checks, and on average Mallory must try half of them. Here she sends every guess to S, so the server’s speed limits the search. She could also try values of R on her own machine, until F gives the check of her read-only capability. That search needs no messages and is far faster, so 48 bits would be too few today.',
      ...CHECK,
      highlight: ['check'],
      ask: 'guess',
    }),
    step('impostor', 'Mallory cannot pose as the server', {
      aliases: ['stolen'],
      run: 'impostor',
      from: sentBy('B'),
      at: FRIEND_READS,
      text: 'An **F-box** in each network interface applies F to any port on which its machine listens. S listens on a secret G, and so receives on the public port P\u00a0=\u00a0F(G). Mallory listens on P, but receives only on F(P), so no request reaches her.',
      note: 'Clients send their capabilities to the server’s port, so a false server could collect them. The port P must be public for clients to use it, and therefore knowing P must not be enough to receive on it. To receive on P, Mallory would need G, which means inverting F. This holds only if she cannot bypass her F-box.',
      figures: ['ports'],
      ties: [
        {
          sentence: 'Mallory listens',
          at: { kind: 'capabilityAccepted', where: { client: 'B.*' } },
          highlight: ['receives on F(P)'],
        },
      ],
      keywords: { 'public port': 'receives on P' },
      show: { cards: false },
      suggestions: [{ label: 'Let Mallory listen without an F-box', set: { fBox: 'off' } }],
    }),
    step('copy', 'Can Mallory copy a capability?', {
      from: sentBy('Mallory'),
      at: sentBy('Mallory'),
      text: 'We start again, with a check of 48 bits. Mallory taps the cable, and copies A’s capability from an unencrypted request.',
      figures: ['layout'],
      keywords: { copies: 'Mallory: Capability' },
      ask: 'copy',
      suggestions: [{ label: 'Encrypt the capabilities', set: { transfer: 'encrypted' } }],
    }),
  ],
  predictions: [
    {
      id: 'guess',
      question: 'She does not know R. When does she succeed?',
      run: 'guess',
      metric: 'guessesNeeded',
      choices: [
        answerBetween('Within a few hundred guesses', 1, 256),
        answer(
          'After millions of guesses',
          '>',
          256,
          'R still has 48 bits, but she needs only the check that S expects, and 8 bits have just 256 values.',
        ),
        answer(
          'Never, without knowing R',
          '=',
          'none',
          'Without R she cannot compute the check, but she can still try each value and let S compare it.',
        ),
      ],
      because:
        'One of the 256 values must be right; here it is guess {metric:guessesNeeded}. With Amoeba’s 48 bits and 1.4 ms per request, the search would take about 6,000 years on average.',
      reveal: {
        to: END,
        ties: [{ sentence: 'One of', at: OVERWRITTEN, highlight: ['equal'] }],
        keywords: { right: 'equal' },
      },
    },
    {
      id: 'copy',
      question: 'She presents the copy in a WRITE. What does S do?',
      run: 'copy',
      metric: 'operationsRefused',
      choices: [
        answer(
          'It refuses: the check was made for A',
          '=',
          1,
          'The check depends only on R and the rights, and nothing in a capability names its holder.',
        ),
        answer(
          'It refuses, and revokes the capability',
          '>',
          1,
          'The copy has the same bits as the original, so S sees no sign of an attack.',
        ),
        answer('It lets her overwrite the file', '=', 0),
      ],
      because:
        'The copy has all rights, so S compares its check with R itself. They match, whoever presents it. The check stops forgery, not theft, so capabilities must travel encrypted.',
      reveal: {
        ...CHECK,
        to: END,
        ties: [{ sentence: 'The copy has', at: OVERWRITTEN, highlight: ['equal', 'S: Contents'] }],
        keywords: { theft: 'Mallory: Capability' },
      },
    },
  ],
  invariants: ['rights-shrink', 'port-matches'],
  suggestions: [{ label: 'Turn the check field off', set: { checkField: 'off' } }],
  outcomes: [
    outcome('S lets Mallory write', {
      when: [{ occurs: { kind: 'objectStored', where: { value: 0 } } }],
      witness: { kind: 'capabilityAccepted', where: { client: 'Mallory.*' } },
      ...CHECK,
      text: 'S accepts a capability that nobody gave to Mallory.',
    }),
    outcome('A request reaches Mallory', {
      when: [metricIs('requestsStolen', '>', 0)],
      witness: { kind: 'portDelivery', where: { recipient: 'Mallory.*' } },
      figures: ['ports'],
      text: 'Without an F-box, anyone can receive on the public port P. Mallory answers the client’s search for P before S does.',
    }),
    ...[answered('no such file'), ended('stale binding'), S_CRASHES].map((witness) =>
      outcome('The capabilities become useless', {
        when: [{ occurs: S_CRASHES }],
        witness,
        figures: ['sequence'],
        text: 'This server keeps the file and its secret R only in memory. Without R, no capability for the file can be verified.',
      }),
    ),
    outcome('S refuses the encrypted copy', {
      when: [is('attack', 'copy')],
      witness: answered('wrong key'),
      figures: ['sequence'],
      text: 'The copy is encrypted with the key of A and S. S decrypts Mallory’s request with her key, and finds no valid capability.',
    }),
    outcome('S refuses the forgery', {
      when: [is('attack', 'flip'), { never: { kind: 'intervention' } }],
      witness: refused('bad check'),
      ...CHECK,
      text: 'S recomputes the check field from the rights that Mallory claims. Hers was computed for other rights, so the two differ.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Rights that are hard to forge',
    picture: 'refused',
    sources:
      'The scheme is from Mullender and Tanenbaum (1986) and the Amoeba 5.3 sources. The one-way function F and the cipher are toy stand-ins that give no real security.',
    text: 'A one-way function lets untrusted users hold their own rights, if the check is too long to guess. It also lets a server prove that a port is its own. But whoever learns a capability can use it.',
    today:
      'A presigned URL of Amazon S3 is a capability: it names an object and a right, and whoever holds it can use it until it expires.',
    omits: 'The model has no key distribution or disk storage. Revocation is only in the Sandbox.',
  },
}
