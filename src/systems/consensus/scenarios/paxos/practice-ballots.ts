/** Questions about several ballots, each of which has reached only some acceptors. */

import { call, fault, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  follows,
  not,
  type StateQuestion,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'
import {
  byHand,
  delay,
  gets,
  lose,
  ON_ARRIVAL,
} from '../../../coordination/scenarios/practice-parts.ts'

/** The value that the proposer wants, and the acceptors that its PREPARE and its ACCEPT reach. */
type Ballot = readonly [wanted: string, prepared: number[], accepted: number[]]

/** P1 and P2 take turns, 15 ms apart, so the ballots are 11, 12, 21 and 22. */
function inTurn(acceptors: number, ballots: Ballot[], ...faults: Intervention[]) {
  const all = Array.from({ length: acceptors }, (_, i) => i + 1)
  const steps = ballots.flatMap(([wanted, prepared, accepted], i) => {
    const [proposer, nth] = [`P${(i % 2) + 1}`, Math.floor(i / 2) + 1]
    const reachesOnly = (message: string, reached: number[]): Intervention[] =>
      all.flatMap((a) => (reached.includes(a) ? [] : lose(`${proposer}/${message}.${nth}@A${a}`)))
    return [
      call(1 + 15 * i, proposer, `propose ${wanted}`),
      ...reachesOnly('prepare', prepared),
      ...reachesOnly('accept', accepted),
    ]
  })
  return byHand({ acceptors: String(acceptors), retry: 'off' })(...steps, ...faults)
}

const X_AT_A1: Ballot = ['X', [1, 2], [1]]
const Y_AT_A3: Ballot = ['Y', [2, 3], [3]]
const X_AT_A2: Ballot = ['X', [1, 2], [2]]

const proposes = (value: string) => ({
  text: `It sends ACCEPT with ${value}`,
  when: [{ message: `ACCEPT(*${value})` }],
})

export const onReports: ActionQuestion = {
  ...ON_ARRIVAL,
  given:
    '{machine} has changed its mind, and now wants Z. The inner brackets of a PROMISE hold the ballot and value that its sender last accepted.',
  picture: { from: { ms: 30 }, show: { cards: false, messages: ['PROMISE', 'ACCEPT'] } },
  choices: [
    proposes('X'),
    proposes('Y'),
    proposes('Z'),
    { text: 'It sends nothing', rule: 'propose', when: [not(follows('propose'))] },
  ],
  situations: [
    {
      id: 'higher-report-came-first',
      ...gets('P1', 'PROMISE(21*', 2),
      ...inTurn(3, [X_AT_A1, Y_AT_A3, ['Z', [1, 3], [1, 2, 3]]], delay('P1/prepare.2@A1', 3)),
      because:
        'The order of arrival does not matter. For all that P1 knows, A2 has accepted Y too, and Y is chosen.',
    },
    {
      id: 'lower-report-is-commoner',
      ...gets('P1', 'PROMISE(21*', 3),
      ...inTurn(
        5,
        [
          ['X', [1, 2, 3], [1, 2]],
          ['Y', [3, 4, 5], [3]],
          ['Z', [1, 2, 3], [1, 2, 3, 4, 5]],
        ],
        delay('P1/prepare.2@A3', 1),
        delay('P1/prepare.2@A1', 4),
      ),
      because:
        'Two promises report X, but reports are not votes. For all that P1 knows, A3, A4 and A5 have chosen Y.',
    },
    {
      id: 'older-value-has-higher-ballot',
      ...gets('P2', 'PROMISE(22*', 2),
      ...inTurn(
        3,
        [X_AT_A1, ['Y', [2, 3], [2]], ['X', [1, 3], [3]], ['Z', [2, 3], [1, 2, 3]]],
        delay('P2/prepare.2@A3', 2),
      ),
      picture: { from: { ms: 45 } },
      because: 'Ballot 12 was P2’s own, but that gives Y no priority.',
    },
    {
      id: 'higher-report-comes-late',
      ...gets('P1', 'PROMISE(21*', 3),
      ...inTurn(3, [X_AT_A1, Y_AT_A3, ['Z', [1, 2, 3], [1, 2, 3]]], delay('P1/prepare.2@A3', 1.5)),
      because:
        'P1 has already proposed X, and a ballot must never have two values. That is safe: the promises of A1 and A2 show that ballot 12 can never choose Y.',
    },
  ],
}

/** Every later ballot proposes the chosen value, so that is the value which was proposed last. */
const chosen = (value: string) => ({
  text: `${value} is chosen`,
  when: [metricIs('values_chosen', '=', 1), metricIs('last_proposed', '=', value)],
})

/** The stage would say which value is chosen. */
export const whatIsChosen: StateQuestion = {
  kind: 'state',
  title: 'No message is on its way',
  question: 'Is a value chosen?',
  given:
    'The chart shows only the second phase of each ballot. Every ACCEPT that arrived was accepted, and “lost” always marks an ACCEPT.',
  picture: { show: { cards: false, messages: ['ACCEPT'] } },
  withinMs: 1,
  choices: [
    chosen('X'),
    chosen('Y'),
    { text: 'No value is chosen yet', when: [metricIs('values_chosen', '=', 0)] },
  ],
  situations: [
    {
      id: 'majority-in-different-ballots',
      ...inTurn(3, [X_AT_A1, Y_AT_A3, X_AT_A2]),
      atMs: 42,
      because:
        'A value is chosen when a majority accepts it **in one ballot**. A1 and A2 hold X, but from different ballots. A proposer that hears from A1 and A3 would still propose Y.',
    },
    {
      id: 'majority-is-overwritten',
      ...inTurn(3, [
        ['X', [1, 2], [1, 2]],
        ['Y', [2, 3], [2]],
      ]),
      atMs: 27,
      because:
        'A1 and A2 accepted X in ballot 11, and a chosen value **stays chosen**. It does not matter that A2 has since accepted ballot 12, which has no majority.',
    },
    {
      id: 'chosen-after-proposer-crashes',
      ...inTurn(3, [X_AT_A1, ['Y', [2, 3], [2, 3]]], fault(20.8, 'crash', 'P2')),
      atMs: 27,
      because:
        'A2 and A3 are a majority, and both have accepted ballot 12. So Y is chosen, although P2 has crashed and **no machine knows it**.',
    },
    {
      id: 'other-value-is-chosen-after-all',
      ...inTurn(3, [X_AT_A1, Y_AT_A3, X_AT_A2, ['Y', [1, 3], [2, 3]]]),
      atMs: 57,
      because:
        'Ballot 22 is the first that a majority has accepted. Before it, A1 and A2 both held X, but from **different ballots**, so X was never chosen.',
    },
  ],
}
