import { every } from '../../../../scenario/document/authoring/case-parts.ts'
import { decision, handling } from '../../../../scenario/document/authoring/rule-parts.ts'
import { call, fault, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  type EndingQuestion,
  follows,
  not,
  type Practice,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'
import { byHand, changes, delay, gets, ON_ARRIVAL } from '../practice-parts.ts'

const run = byHand()
const starts = (ms: number, bank = 'B1'): Intervention => call(ms, bank, 'snapshot')
const pays = (ms: number, from: string, to: string, amount: number): Intervention =>
  call(ms, from, `transfer ${to} ${amount}`)

const GIVEN = 'Each bank began with $100, and B1 has started a snapshot. The channels are FIFO.'
const ALIKE = { ...ON_ARRIVAL, given: GIVEN }
const RECORDS = follows('record')
const IN_CHANNEL = follows('record-channel')

const onTransfer: ActionQuestion = {
  ...ALIKE,
  question: 'Where does the snapshot count this money?',
  // The receiver may record its balance only later.
  withinMs: 30,
  choices: [
    {
      text: 'In {sender}’s recorded balance',
      rule: 'record-channel',
      when: [handling('on_transfer'), not(RECORDS), not(IN_CHANNEL)],
    },
    { text: 'In the channel from {sender} to {machine}', when: [IN_CHANNEL] },
    { text: 'In {machine}’s recorded balance', when: [RECORDS] },
  ],
  situations: [
    {
      id: 'money-ahead-of-marker',
      ...gets('B2', '$*'),
      ...run(pays(1, 'B1', 'B2', 10), starts(2), delay('B1/marker.1', 3)),
      because: 'The $10 left B1 ahead of the marker, and arrives before B2 records.',
    },
    {
      id: 'money-between-the-others',
      ...gets('B2', '$*'),
      ...run(starts(1), pays(2, 'B3', 'B2', 20), delay('B1/marker.1', 8)),
      because:
        'The $20 was sent after the snapshot began, but neither bank had seen a marker. The whole transfer lies **before the cut**.',
    },
    {
      id: 'money-crosses-the-cut',
      ...gets('B1', '$*'),
      ...run(pays(1, 'B2', 'B1', 20), starts(2)),
      because: 'The money left B2 before B2 recorded, so neither recorded balance contains it.',
    },
    {
      id: 'money-sent-after-the-start',
      ...gets('B1', '$*'),
      ...run(starts(1), pays(3, 'B3', 'B1', 30), delay('B1/marker.1', 10)),
      because:
        'The money was sent after B1 had recorded. But B3 has not recorded yet, so its recorded balance will lack the money too.',
    },
    {
      id: 'money-on-the-other-channel',
      ...gets('B2', '$*'),
      ...run(
        starts(1),
        pays(7, 'B3', 'B2', 10),
        delay('B1/marker.1@B3', 14),
        delay('B2/marker.1@B3', 12),
      ),
      because: 'B1’s marker has closed only the channel from B1.',
    },
    {
      id: 'money-from-the-initiator',
      ...gets('B2', '$*'),
      ...run(pays(1, 'B1', 'B2', 30), starts(2), delay('B1/transfer.1', 14)),
      // The marker is so close behind that the stage would draw it ahead of the money's label.
      picture: { show: { cards: false } },
      reveal: { show: {} },
      because:
        'B3’s marker has made B2 record. B1 sent the money before it recorded, so its own marker is still behind it.',
    },
    {
      id: 'money-behind-marker',
      ...gets('B2', '$*'),
      ...run(
        starts(1),
        pays(5, 'B1', 'B2', 20),
        delay('B1/marker.1@B3', 14),
        delay('B2/marker.1@B3', 12),
      ),
      because:
        'B1 sent the $20 **after the cut**, so its recorded balance still contains it. B1’s marker has closed this channel, and B2 records nothing more on it.',
    },
    {
      id: 'money-on-a-closed-channel',
      ...gets('B1', '$*'),
      ...run(starts(1), pays(11, 'B2', 'B1', 10), delay('B3/marker.1@B1', 20)),
      because:
        'B1 still records the channel from B3, but B2’s marker has closed this one. B2 sent the $10 **after the cut**, so its recorded balance contains it.',
    },
  ],
}

const COMPLETES = changes('awaited', 'set()')

const onMarker: ActionQuestion = {
  ...ALIKE,
  choices: [
    { text: 'It records its balance, and sends markers', when: [RECORDS] },
    {
      text: 'It only closes this channel, and waits for another marker',
      when: [follows('close'), not(RECORDS), not(COMPLETES)],
    },
    { text: 'It closes this channel, and its part is complete', when: [COMPLETES] },
  ],
  situations: [
    {
      id: 'first-marker',
      ...gets('B3', 'MARKER'),
      ...run(pays(1, 'B3', 'B2', 20), starts(4), delay('B1/marker.1@B2', 6)),
      because: 'It records the channel from B1 as empty, and begins to record the one from B2.',
    },
    {
      id: 'first-marker-is-relayed',
      ...gets('B3', 'MARKER'),
      ...run(starts(1), delay('B1/marker.1@B3', 16)),
      because: 'The first marker counts, even if it does not come from the initiator.',
    },
    {
      id: 'marker-on-second-channel',
      ...gets('B2', 'MARKER', 2),
      ...run(
        starts(1),
        pays(2, 'B3', 'B2', 10),
        delay('B3/transfer.1', 5),
        delay('B1/marker.1@B3', 6),
      ),
      because:
        'B2 recorded its balance on B1’s marker, and does so only once. This marker closes its last channel, in which it has recorded $10.',
    },
    {
      id: 'marker-of-initiator-is-second',
      ...gets('B2', 'MARKER', 2),
      ...run(starts(1), delay('B1/marker.1@B2', 16)),
      because:
        'B2 has already recorded its balance, on B3’s marker. The initiator’s marker is like any other, and closes B2’s last channel.',
    },
    {
      id: 'marker-returns-to-initiator',
      rule: 'record',
      ...gets('B1', 'MARKER'),
      ...run(starts(1), delay('B3/marker.1@B1', 10)),
      because:
        'This is B1’s first marker, but B1 recorded its balance when it started the snapshot. It goes on recording the channel from B3.',
    },
    {
      id: 'marker-of-second-initiator',
      rule: 'record',
      ...gets('B2', 'MARKER'),
      ...run(starts(1), starts(2, 'B2'), delay('B1/marker.1@B3', 6)),
      given: 'B1 and B2 have each started the same snapshot. The channels are FIFO.',
      because:
        'B2 has already recorded its balance and sent its markers, so the two starts merge into one snapshot. It goes on recording the channel from B3.',
    },
  ],
}

const balance = (dollars: number) => ({
  text: `$${dollars}`,
  rule: 'record',
  when: [decision(`records its balance of $${dollars}`)],
})

/** The stage would show B2's balance, which the student is to work out from the history. */
const onFirstMarker: ActionQuestion = {
  ...ALIKE,
  question: 'Which balance does {machine} record?',
  picture: { show: { cards: false } },
  reveal: { show: {} },
  choices: [balance(90), balance(100), balance(110), balance(120)],
  situations: [
    {
      id: 'balance-after-paying',
      ...gets('B2', 'MARKER'),
      ...run(
        pays(1, 'B2', 'B3', 10),
        starts(3),
        delay('B2/transfer.1', 12),
        delay('B1/marker.1@B3', 6),
      ),
      because: 'The $10 has left B2, although it has not reached B3.',
    },
    {
      id: 'balance-before-later-money',
      ...gets('B2', 'MARKER'),
      ...run(
        starts(1),
        pays(2, 'B1', 'B2', 20),
        delay('B1/transfer.1', 3),
        delay('B1/marker.1@B3', 6),
      ),
      because: 'The $20 is behind the marker, and is counted in B1’s recorded balance.',
    },
    {
      id: 'balance-after-three-transfers',
      ...gets('B2', 'MARKER'),
      ...run(
        pays(1, 'B3', 'B2', 20),
        pays(8, 'B2', 'B1', 10),
        pays(9, 'B3', 'B1', 10),
        starts(18),
        delay('B1/marker.1@B3', 6),
      ),
      because: 'B2 has received $20 and paid $10. B3’s second transfer went to B1.',
    },
  ],
}

const TWO_TRANSFERS = run(pays(1, 'B2', 'B1', 10), starts(2), pays(3, 'B1', 'B3', 20))

const afterFault: EndingQuestion = {
  kind: 'ending',
  question: 'How does the snapshot end?',
  given: `${GIVEN} Nothing is resent.`,
  choices: [
    { text: 'It holds $300', when: [every('*: snapshot', { state: 'done', result: '$300' })] },
    {
      text: 'It holds less than $300',
      when: [every('*: snapshot', { state: 'done' }), metricIs('total', '<', 300)],
    },
    { text: 'It is never completed', when: [every('*: snapshot', { state: 'waiting' })] },
  ],
  situations: [
    {
      id: 'money-lost-before-the-cut',
      ...TWO_TRANSFERS,
      fault: fault(1, 'lose', 'B2/transfer.1'),
      because:
        'The $10 left B2 **before the cut**, so B2’s recorded balance lacks it. It never arrives, so B1 does not record it in the channel either. The snapshot holds $290.',
    },
    {
      id: 'money-lost-after-the-cut',
      ...TWO_TRANSFERS,
      fault: fault(3, 'lose', 'B1/transfer.1'),
      because:
        'B1 sent the $20 **after the cut**, so its recorded balance still contains it. The snapshot shows a state from before the loss.',
    },
    {
      id: 'marker-lost',
      rule: 'close',
      ...TWO_TRANSFERS,
      fault: fault(2, 'lose', 'B1/marker.1@B2'),
      because:
        'B2 records its balance when B3’s marker arrives. But only B1’s marker could close the channel from B1, so B2 records that channel for ever.',
    },
  ],
}

export const practice: Practice = [onTransfer, onMarker, onFirstMarker, afterFault]
