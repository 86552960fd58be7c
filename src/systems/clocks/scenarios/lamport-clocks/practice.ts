import { decision } from '../../../../scenario/document/authoring/rule-parts.ts'
import { call, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type {
  ActionQuestion,
  Practice,
  StateQuestion,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'
import { byHand, delay, gets } from '../../../coordination/scenarios/practice-parts.ts'

const run = byHand()
const withVectors = byHand({ clock: 'vector' })
/** `P1` is a local event, and `P1>P2` a message. Each message arrives before the next step, unless it is delayed. */
const inTurn = (...steps: string[]): Intervention[] =>
  steps.map((step, i) => {
    const [process = '', to] = step.split('>')
    return call(1 + 10 * i, process, to ? `send ${to}` : 'local')
  })

const PICTURE = { figures: ['rule'], show: { cards: false }, highlight: [] }
const ALIKE = {
  kind: 'action' as const,
  title: 'A message is about to reach {machine}',
  question: 'Which timestamp does {machine} give to the receive event?',
  picture: PICTURE,
}
const stamp = (text: string) => ({
  text: `Timestamp ${text}`,
  rule: 'catch-up',
  when: [decision(`stamps the event with ${text.replaceAll(',', ', ')}`)],
})

const onMessage: ActionQuestion = {
  ...ALIKE,
  given: 'The processes have Lamport clocks, which start at 0. A receipt counts as an event.',
  choices: ['2', '3', '4', '5'].map(stamp),
  situations: [
    {
      id: 'receiver-is-ahead',
      ...gets('P2', 'Tm*'),
      ...run(...inTurn('P2', 'P2', 'P2', 'P1>P2')),
      reason: 'P2 computes **max(3, 1) + 1 = 4**. A lower timestamp never sets a clock back.',
    },
    {
      id: 'clocks-are-equal',
      ...gets('P2', 'Tm*'),
      ...run(...inTurn('P2', 'P3', 'P2', 'P3>P2')),
      reason:
        'P2 computes **max(2, 2) + 1 = 3**. The receipt must come after both the send and P2’s previous event.',
    },
    {
      id: 'receiver-skips-values',
      ...gets('P3', 'Tm*'),
      ...run(...inTurn('P3', 'P1>P2', 'P2', 'P2>P3')),
      reason:
        'P3 computes **max(1, 4) + 1 = 5**. This is only its second event, but a clock may skip values.',
    },
    {
      id: 'sender-has-moved-on',
      ...gets('P2', 'Tm*'),
      ...run(...inTurn('P1>P2', 'P1', 'P1'), delay('P1/message.1', 25)),
      reason:
        'P2 computes **max(0, 1) + 1 = 2**. P1’s clock has reached 3, but the message carries the timestamp of its send.',
    },
  ],
}

const onVector: ActionQuestion = {
  ...ALIKE,
  title: '{message} is about to reach {machine}',
  given: 'Tm is the message’s vector timestamp, for P1, P2 and P3. A receipt counts as an event.',
  picture: { ...PICTURE, figures: ['stamped-cones'] },
  choices: ['[2,1,0]', '[2,2,0]', '[2,2,1]', '[3,2,0]'].map(stamp),
  situations: [
    {
      id: 'vector-of-first-event',
      ...gets('P2', 'Tm*'),
      ...withVectors(...inTurn('P3', 'P1', 'P1>P2')),
      reason:
        'The larger entries of [0,0,0] and [2,0,0] are [2,0,0]. P2 then adds 1 **only to its own entry**. It knows nothing of P3’s event.',
    },
    {
      id: 'vectors-share-an-event',
      ...gets('P2', 'Tm*', 2),
      ...withVectors(...inTurn('P1>P2', 'P1>P2')),
      reason:
        'P2 takes the **larger** of each pair of entries, and not their sum, which would count event a twice. From [1,1,0] and [2,0,0] it gets [2,1,0], and then adds 1 to its own entry.',
    },
    {
      id: 'vector-tells-of-a-third',
      ...gets('P2', 'Tm*'),
      ...withVectors(...inTurn('P2', 'P3>P1', 'P1>P2')),
      reason:
        'The larger entries of [0,1,0] and [2,0,1] are [2,1,1], and P2 adds 1 to its own. It has learnt of P3’s event **through P1**.',
    },
  ],
}

const pastIsAt = (processes: string) => [metricIs('earlier_in_past', '=', `at ${processes} and P3`)]

const whatCameBefore: StateQuestion = {
  kind: 'state',
  title: 'Event f has occurred at P3',
  question: 'Which of P1 and P2 have an event that happened before f?',
  given: 'The numbers are Lamport timestamps. “Happened before” means Lamport’s relation.',
  picture: { ...PICTURE, highlight: ['f'] },
  reveal: { figures: ['stamped-cones'] },
  withinMs: 1,
  choices: [
    { text: 'Only P1', when: pastIsAt('P1') },
    { text: 'Only P2', when: pastIsAt('P2') },
    { text: 'Both', when: pastIsAt('P1 and P2') },
  ],
  situations: [
    {
      id: 'path-through-a-third',
      ...run(...inTurn('P1>P2', 'P2>P3', 'P1', 'P3')),
      atMs: 32,
      because:
        'P1 has sent nothing to P3, but a path leads from a through b, c and d to f. Happened-before is **transitive**.',
    },
    {
      id: 'relay-sends-too-early',
      ...run(
        ...inTurn('P1>P2', 'P2>P3'),
        delay('P1/message.1', 20),
        call(31, 'P3', 'local'),
        call(41, 'P3', 'local'),
      ),
      atMs: 42,
      because:
        'P2 sent its message before it received P1’s, so no path leads from a to f. The two are **concurrent**, although a has the lower timestamp.',
    },
    {
      id: 'message-leads-away',
      ...run(...inTurn('P3>P2', 'P2', 'P1>P3', 'P3')),
      atMs: 32,
      because:
        'A path leads from P1’s d to f. The other message leads away from P3, so P2’s events are **concurrent** with f.',
    },
  ],
}

export const practice: Practice = [onMessage, onVector, whatCameBefore]
