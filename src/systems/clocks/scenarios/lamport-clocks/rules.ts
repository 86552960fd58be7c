import {
  handling,
  reworded,
  rule,
  sending,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'
import { received, seed } from './shared.ts'

const [PHYSICAL, VECTOR] = [is('clock', 'physical'), is('clock', 'vector')]
const REJECTS = is('receive', 'reject')
const STARTS = 'Your clock starts at 0.'
const TIES = ' Order events with equal timestamps by their process numbers.'
const CONTINUES = 'After a restart, continue from the last one that you saved.'
const CATCH_UP = 'first set your clock to the larger of its value and **Tm**. Then'
const FIRST_RECEIPT = {
  historyFrom: { ms: 6 },
  from: { kind: 'messageSent', entity: 'P3/message.1' },
  at: received('P2'),
  figures: ['rule'],
  show: { cards: false },
  highlight: ['e', 'f'],
}
const RISES = { title: 'A message sent at 3 is received at 4', ...FIRST_RECEIPT }
const SCENE = 'At its third event, P3 sends a message to P2, which has had only one event so far.'

const everyProcess: Rule[] = [
  rule(
    'count',
    `${STARTS} At every event, add 1 to your clock, and stamp the event with it.${TIES}`,
    {
      evidence: [{ kind: 'nodeMarked', where: { label: 'local event *' } }],
      changes: [
        struck(PHYSICAL, STARTS),
        reworded(VECTOR, STARTS, 'Your vector clock starts with a 0 for each process.'),
        struck(PHYSICAL, 'add 1 to your clock', 'read the time of day'),
        struck(is('tick', 'off'), 'add 1 to your clock', 'only read your clock'),
        reworded(VECTOR, 'your clock', 'your own entry'),
        reworded(VECTOR, 'with it', 'with the whole vector'),
        struck(is('ties', 'off'), TIES),
        reworded(VECTOR, TIES),
      ],
      need: {
        seed,
        without: { tick: 'off' },
        scene: SCENE,
        harm: {
          title: 'A message sent at 0 is received at 0',
          text: 'No process counts its events, so every clock stays at 0. The timestamps cannot show that P3 sent its message before P2 received it.',
          ...FIRST_RECEIPT,
        },
        otherwise: {
          ...RISES,
          text: 'The send is P3’s third event, so the message carries 3. P2 catches up, and adds 1 for the receipt.',
        },
      },
    },
  ),
  rule('send', 'Sending is an event. Put its timestamp in the message as **Tm**.', {
    evidence: [sending('message')],
    sends: ['Tm*'],
  }),
  rule('catch-up', `On receipt, ${CATCH_UP} stamp the receipt as an event, by rule {rule:count}.`, {
    evidence: [handling('on_message')],
    changes: [
      // Beside its vector, a process keeps a Lamport clock, and this variant compares only that.
      struck(
        [REJECTS, VECTOR],
        CATCH_UP,
        'reject the message if its Lamport timestamp is above your last one. Otherwise',
      ),
      struck(
        REJECTS,
        CATCH_UP,
        'reject the message if **Tm** is above your last timestamp. Otherwise',
      ),
      struck(is('receive', 'ignore'), CATCH_UP, 'only'),
      struck(PHYSICAL, CATCH_UP, 'only'),
      reworded(VECTOR, '**Tm**', '**Tm** in each entry'),
    ],
    need: {
      seed,
      without: { receive: 'ignore' },
      scene: SCENE,
      harm: {
        title: 'A message sent at 3 is received at 2',
        text: 'P3 sends at its third event, but P2 has had only one. P2 just adds 1, so the receipt seems to come before the send.',
        ...FIRST_RECEIPT,
      },
      otherwise: {
        ...RISES,
        text: 'P2 first advances its clock from 1 to the message’s 3. It then adds 1, so the receipt comes after the send.',
      },
    },
  }),
  rule('restart', `Save each timestamp on disk before you use it. ${CONTINUES}`, {
    standing: true,
    evidence: [{ kind: 'reboot' }],
    changes: [struck(PHYSICAL, CONTINUES)],
    example: { seed, interventions: [fault(12, 'reboot', 'P3')] },
  }),
]

export const rules: ProtocolRules = {
  roles: [{ name: 'Every process', machines: ['P*'], rules: everyProcess }],
  details: [
    {
      text: 'A process’s own counter starts at its value in “Starting clocks”, instead of 0.',
      when: [isNot('start', 'zero'), isNot('clock', 'physical')],
    },
  ],
  tones: { Tm: 'request' },
}
