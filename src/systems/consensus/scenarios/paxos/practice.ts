import { decision } from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  follows,
  not,
  type Practice,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'
import { delay, gets, lose, ON_ARRIVAL } from '../../../coordination/scenarios/practice-parts.ts'
import { onReports, whatIsChosen } from './practice-ballots.ts'
import { IN_TURN, TOGETHER } from './shared.ts'

const inTurn = (...interventions: Intervention[]) => ({ seed: IN_TURN, interventions })
const together = (...interventions: Intervention[]) => ({ seed: TOGETHER, interventions })
/** The diagram leaves out the earlier ballots. */
const since = (ms: number, run: object) => ({ ...run, picture: { from: { ms } } })
const explained = (because: string, run: object) => ({ ...run, because })
const afterP1 = (...interventions: Intervention[]) => since(18.5, inTurn(...interventions))
const arrival = (id: string, machine: string, message: string, run: object, nth = 1) => ({
  id,
  ...gets(machine, message, nth),
  ...run,
})

const ALIKE = {
  ...ON_ARRIVAL,
  given: 'P1 wants X, and P2 wants Y.',
} as const
/** A proposer knows only what has reached it, which the diagram shows and the stage does not. */
const OF_PROPOSER = { ...ALIKE, picture: { show: { cards: false } } }
const REFUSES = { text: 'It refuses with a NACK', when: [follows('refuse')] }
const REPORTS_NOTHING = { message: 'PROMISE(*none)' }

const REMEMBERS =
  '{machine} keeps its promise and its accepted value on disk, so the restart changes nothing.'

const onPrepare: ActionQuestion = {
  ...ALIKE,
  choices: [
    {
      text: 'It promises, and reports no value',
      when: [REPORTS_NOTHING],
      because: '{machine} has promised no higher ballot, and has accepted nothing.',
    },
    {
      text: 'It promises, and reports a value',
      when: [follows('promise'), not(REPORTS_NOTHING)],
      because: '{machine} has promised no higher ballot, and it must report what it has accepted.',
    },
    REFUSES,
  ],
  situations: [
    arrival('prepare-after-promise', 'A2', 'PREPARE(12)', together(lose('P1/prepare.1@A3'))),
    arrival('prepare-after-accepting', 'A2', 'PREPARE(12)', afterP1()),
    arrival('prepare-after-missed-accept', 'A2', 'PREPARE(12)', afterP1(lose('P1/accept.1@A2'))),
    arrival('late-prepare', 'A2', 'PREPARE(11)', {
      ...together(delay('P1/prepare.1@A2', 3.5)),
      picture: { show: { lanes: ['P1', 'A2', 'P2'], messages: ['PREPARE', 'PROMISE', 'NACK'] } },
    }),
  ],
}

/** A2 is the first that a message reaches, so no other acceptor's reply gives the answer away. */
const onAccept: ActionQuestion = {
  ...ALIKE,
  given: `${ALIKE.given} A proposer may use different majorities in its two phases.`,
  choices: [{ text: 'It accepts the value', when: [follows('accept')] }, REFUSES],
  situations: [
    arrival(
      'accept-without-prepare',
      'A2',
      'ACCEPT(11*',
      explained('It need not have seen this ballot’s PREPARE.', inTurn(lose('P1/prepare.1@A2'))),
    ),
    arrival('accept-after-higher-promise', 'A2', 'ACCEPT(11*', together(lose('P2/prepare.1@A3'))),
    arrival(
      'accept-after-missed-prepare',
      'A2',
      'ACCEPT(11*',
      explained('It knows nothing of ballot 12.', together(lose('P2/prepare.1@A2'))),
    ),
    arrival(
      'accept-of-another-value',
      'A2',
      'ACCEPT(12*',
      explained(
        'An acceptor compares only ballots, so Y replaces X.',
        since(4.5, together(lose('P2/prepare.1@A2'), lose('P1/accept.1@A3'))),
      ),
    ),
    arrival(
      'accept-after-restart',
      'A2',
      'ACCEPT(11*',
      explained(REMEMBERS, together(fault(6.7, 'reboot', 'A2'))),
    ),
  ],
}

const ONLY_A1_ACCEPTS = [lose('P1/accept.1@A2'), lose('P1/accept.1@A3')]
const proposes = (value: string) => ({
  text: `It sends ACCEPT with ${value}`,
  when: [{ message: `ACCEPT(*${value})` }],
})
const later = (ms: number, run: object) => ({
  ...run,
  picture: { ...OF_PROPOSER.picture, from: { ms } },
})

const onPromise: ActionQuestion = {
  ...OF_PROPOSER,
  choices: [
    proposes('X'),
    proposes('Y'),
    { text: 'It sends nothing', rule: 'propose', when: [not(follows('propose'))] },
  ],
  situations: [
    arrival(
      'first-promise',
      'P2',
      'PROMISE',
      explained(
        'This is P2’s first promise, and one acceptor is no majority.',
        later(18.5, inTurn(lose('P1/accept.1@A1'))),
      ),
    ),
    arrival(
      'minority-value-reported',
      'P2',
      'PROMISE',
      later(18.5, inTurn(...ONLY_A1_ACCEPTS, lose('P2/prepare.1@A3'))),
      2,
    ),
    arrival(
      'minority-value-missed',
      'P2',
      'PROMISE',
      explained(
        'A1 has accepted X, but P2 has not heard from A1.',
        later(6, inTurn(...ONLY_A1_ACCEPTS, lose('P2/prepare.1@A1'))),
      ),
      2,
    ),
    arrival(
      'earlier-promise-reports',
      'P2',
      'PROMISE',
      later(18.5, inTurn(lose('P1/accept.1@A1'), lose('P1/accept.1@A3'), lose('P2/prepare.1@A3'))),
      2,
    ),
    arrival(
      'rival-value-reported',
      'P1',
      'PROMISE(21*',
      later(34, together(lose('P1/prepare.2@A3'))),
      2,
    ),
    arrival(
      'promise-is-outdated',
      'P1',
      'PROMISE',
      explained(
        'P1 has not heard of ballot 12.',
        together(delay('P1/prepare.1@A1', 0.9), lose('P1/prepare.1@A3')),
      ),
      2,
    ),
    arrival(
      'promise-twice',
      'P1',
      'PROMISE',
      explained(
        'This is a duplicate of A2’s promise. P1 has still heard from only one acceptor, which is no majority.',
        inTurn(
          fault(0, 'duplicate', 'A2/promise.1'),
          lose('P1/prepare.1@A1'),
          lose('P1/prepare.1@A3'),
        ),
      ),
      2,
    ),
  ],
}

const onAnswer: ActionQuestion = {
  ...OF_PROPOSER,
  given: `${ALIKE.given} Here a proposer pursues a ballot only while it knows of no higher one.`,
  choices: [
    {
      text: 'It decides',
      when: [follows('decide')],
      because: 'Both replies have now reached {machine}.',
    },
    { text: 'It gives up its ballot', when: [decision('gives up ballot *')] },
    {
      text: 'It goes on waiting',
      rule: 'decide',
      when: [not(follows('decide')), not(follows('back-off'))],
    },
  ],
  situations: [
    arrival(
      'chosen-but-unknown',
      'P1',
      'ACCEPTED',
      explained(
        'X is chosen, but P1 cannot know that yet. A2’s reply was lost, so this is the first ACCEPTED that reaches P1.',
        {
          ...inTurn(lose('A2/accepted.1'), delay('A3/accepted.1', 1)),
          picture: { show: { cards: false, messages: ['ACCEPT', 'ACCEPTED'] } },
        },
      ),
    ),
    arrival('majority-without-third', 'P1', 'ACCEPTED', inTurn(fault(1, 'crash', 'A3')), 2),
    arrival(
      'nack-after-one-accepted',
      'P1',
      'NACK',
      together(fault(1, 'crash', 'A3'), lose('P2/prepare.1@A2')),
    ),
    arrival(
      'majority-despite-rival',
      'P1',
      'ACCEPTED',
      together(lose('P2/prepare.1@A1'), lose('P2/prepare.1@A2'), lose('P1/accept.1@A3')),
      2,
    ),
  ],
}

export const practice: Practice = [
  onPrepare,
  onAccept,
  onPromise,
  onAnswer,
  onReports,
  whatIsChosen,
]
