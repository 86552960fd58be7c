import { reworded, rule, struck } from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'

const FIXED = is('backoff', 'off')
const EXPERIMENTAL = is('network', 'eth3')
const RANGE =
  'The range is 0–1 after a frame’s first collision, 0–3 after its second, 0–7 after its third, and so on up to 0–1,023.'
const SIGNALS = { historyFrom: { ms: 0 }, from: { ms: 0.01 }, figures: ['topology', 'space-time'] }
const END = { kind: 'runEnd' }
const ended = (outcome: string) => ({ kind: 'frameDone', where: { outcome } })

const always: Rule[] = [
  rule('pad', 'Queue each new frame, padded to at least 64 bytes.', {
    evidence: [{ kind: 'frameQueued' }],
    changes: [struck(is('padding', 'off'), ', padded to at least 64 bytes')],
    need: {
      overrides: { frameBytes: 8 },
      without: { padding: 'off' },
      scene:
        'S1 has only 8 bytes to send, and S2, 2.5 km away, starts to send just before S1’s signal reaches it.',
      harm: {
        title: 'S1 never learns that its frame is lost',
        text: 'S1’s frame of 8 bytes ends before S2’s signal reaches S1, so S1 hears no collision and is done. S2 discards the damaged frame, which is never sent again.',
        ...SIGNALS,
        at: { kind: 'damaged', entity: 'S1/frame1' },
      },
      otherwise: {
        title: 'S1 hears the collision, and sends again',
        text: 'The padded frame outlasts the round trip, so S1 is still sending when S2’s signal arrives. It backs off, and its second attempt is received.',
        ...SIGNALS,
        at: { kind: 'accepted', entity: 'S1/frame1' },
      },
    },
  }),
  rule(
    'defer',
    'For each queued frame in turn, listen first. Defer while a signal is passing, and for 9.6 µs after it.',
    {
      standing: true,
      evidence: [{ kind: 'deferOpen' }],
      changes: [reworded(EXPERIMENTAL, ', and for 9.6 µs after it')],
    },
  ),
  rule('send', 'Then send that frame, and keep listening.', {
    evidence: [{ kind: 'transmitOpen' }],
  }),
  rule('finish', 'If you hear no other signal before the frame ends, remove it from your queue.', {
    evidence: [ended('sent')],
  }),
  rule('receive', 'Accept an intact frame that is addressed to you.', {
    evidence: [{ kind: 'accepted', by: 'receiver' }],
  }),
  rule('restart', 'A station that restarts has lost the frames in its queue.', {
    part: 'simulation',
    evidence: [{ kind: 'reboot' }],
    example: { interventions: [fault(0.015, 'reboot', 'S2')] },
  }),
]

const recovery: Rule[] = [
  rule(
    'jam',
    'If you hear another signal while you send a frame, break it off, and send a short jam signal.',
    { evidence: [{ kind: 'collision' }] },
  ),
  rule(
    'back-off',
    `Back off for a random number of slots of 51.2 µs, and return to rule {rule:defer}. ${RANGE}`,
    {
      evidence: [{ kind: 'backoffOpen' }],
      changes: [
        struck(FIXED, 'a random number of slots', 'one slot'),
        struck(FIXED, RANGE),
        reworded(EXPERIMENTAL, '51.2', '38'),
        reworded(EXPERIMENTAL, '1,023', '255'),
      ],
      need: {
        without: { backoff: 'off' },
        scene: 'S1 and S2 each have one frame to send, and their first attempts collide.',
        harm: {
          title: 'Both stations give up',
          text: 'After each collision both stations wait one slot, so they start almost together and collide again. After 16 attempts, neither frame has got through.',
          ...SIGNALS,
          at: END,
        },
        otherwise: {
          title: 'Both frames get through',
          text: 'S2 draws 0 slots and S1 draws 1, so S1 hears S2’s second attempt and defers. Each frame needs only two attempts.',
          ...SIGNALS,
          at: END,
        },
      },
    },
  ),
  rule('give-up', 'But after a frame’s 16th collision, give up, and remove it from your queue.', {
    evidence: [ended('abandoned')],
    example: { overrides: { backoff: 'off' } },
  }),
  rule('discard', 'If you receive a damaged frame, discard it, and tell nobody.', {
    evidence: [{ kind: 'damaged', by: 'receiver' }],
    example: { overrides: { cableMetres: 8000 } },
  }),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'A station', machines: ['S*'], rules: always },
    { name: 'After a collision', machines: ['S*'], rules: recovery },
  ],
  details: [
    { text: 'Every frame begins with a preamble, which a station finishes before it jams.' },
    {
      text: 'A station sends when its wait in rule {rule:defer} is over, even if a new signal has arrived by then.',
    },
  ],
}
