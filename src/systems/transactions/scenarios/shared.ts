/** What the scenarios of atomic commit share. */

import { outcome } from '../../../scenario/document/authoring/lesson-parts.ts'
import {
  choiceParameter,
  type Outcome,
  type Parameter,
} from '../../../scenario/document/authoring/shorthand.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'

export const fanOutParameter = (
  description = 'Whether the coordinator waits for each participant’s reply before it calls the next.',
): Parameter =>
  choiceParameter('fanOut', 'Participants are called', {
    description,
    values: { sequential: 'one after another', parallel: 'in parallel' },
  })

const RECOVERED = { kind: 'recovered', entity: 'P*', where: { state: 'prepared' } }
const C_RESTARTS = { kind: 'reboot', entity: 'C' }
const C_TIMES_OUT = { kind: 'sendClose', entity: 'C.coordinator*', where: { result: 'noAnswer' } }
const NO_VIOLATION = { never: { kind: 'violation' } }
const NO_COMMIT = { never: { kind: 'decided', where: { decision: 'commit' } } }
const LAST_DECISION = { kind: 'decided', entity: 'P*', nth: -1 }

export const restartInDoubt = (...when: Outcome['when']): Outcome =>
  outcome('A restart does not end the doubt', {
    when,
    witness: RECOVERED,
    highlight: ['P*: Lock x'],
    text: 'The participant finds PREPARED in its log. Its promise still holds, so it takes its lock again and waits for the decision.',
  })

/** How a coordinator C and participants P1, P2, … get over a failure. */
export const recoveryOutcomes: readonly Outcome[] = [
  outcome('A restarted participant keeps its promise', {
    when: [{ occurs: { ...LAST_DECISION, after: RECOVERED } }, NO_VIOLATION],
    witness: { ...LAST_DECISION, after: RECOVERED },
    text: 'It finds PREPARED in its log, so it takes its lock again and is still **in doubt**. It finishes only when it learns the decision.',
  }),
  outcome('A restart before the vote aborts the transaction', {
    when: [
      { occurs: { kind: 'voted', where: { vote: 'no' }, after: { kind: 'reboot', entity: 'P*' } } },
      NO_COMMIT,
    ],
    witness: LAST_DECISION,
    text: 'The restarted participant had its update only in memory. It has lost the update, so it votes NO.',
  }),
  outcome('C’s log ends the wait', {
    when: [
      { occurs: { ...LAST_DECISION, where: { source: 'coordinator' }, after: C_RESTARTS } },
      NO_VIOLATION,
    ],
    witness: LAST_DECISION,
    text: 'After its restart, C answers from its log. The transaction commits if the log has a COMMIT record, and aborts otherwise.',
  }),
  outcome('A missing vote aborts the transaction', {
    when: [{ occurs: { kind: 'decided', entity: 'C/T*', after: C_TIMES_OUT } }, NO_COMMIT],
    witness: { ...LAST_DECISION, where: { source: 'coordinator' } },
    text: 'C times out before it has every vote. It has not decided to commit, so it may still abort, and no update takes effect.',
  }),
]

export const COMMIT_TOLERATES: NonNullable<ScenarioDocument['tolerates']> = [
  { fault: 'lose', highestRatePercent: 15 },
  { fault: 'delay', longestMs: 400 },
  { fault: 'duplicate' },
  { fault: 'corrupt' },
  { fault: 'crash', longestMs: 3000 },
  { fault: 'reboot' },
  { fault: 'tear', longestMs: 3000 },
  { fault: 'cut', longestMs: 3000 },
  { fault: 'pause', longestMs: 400 },
]

export const COMMIT_PHASES: NonNullable<ScenarioDocument['phases']> = [
  { name: 'updating', begins: { kind: 'sendOpen', entity: 'C.client/send1' } },
  { name: 'voting', begins: { kind: 'commitBegun' } },
  { name: 'in doubt', begins: { kind: 'voted', where: { vote: 'yes' } } },
  { name: 'decided', begins: { kind: 'decided', entity: 'C/T*' } },
]
