/** What an author chooses for a scenario's Sandbox. None of it changes a run. */
import type * as v from 'valibot'
import { LIMITS } from '../limits.ts'
import {
  isType,
  label,
  list,
  milliseconds,
  number,
  objectOf,
  oneOf,
  optional,
  parameterKey,
  parameterValue,
  required,
  sentence,
  table,
  variant,
  wholeNumber,
  yesOrNo,
} from './base-schemas.ts'

export const sandboxButton = objectOf({
  label: required(
    label,
    'Its text. `{n}` stands for a number that has not been written yet, `{machine}` for the machine that is asked, and `{operation}` and `{argument}` for the first two words of the call.',
  ),
  calls: required(
    list(sentence, LIMITS.hostParts, 1),
    'What it asks for, such as `C1:write {n}`. Presses take these in turn, and skip a machine that is down. Several calls of one press are separated by semicolons.',
  ),
  result: optional(
    label,
    'The operation, such as `read`, whose result stands for a press with several calls. By default, all results are listed.',
  ),
})

const values = table(parameterKey, parameterValue, LIMITS.switches)

export const timedStep = objectOf({
  after: optional(
    sentence,
    'A pattern. The step follows the first such event since the previous step.',
  ),
  afterMs: optional(milliseconds, 'The time since that event, or else since the previous step.'),
  do: optional(
    sentence,
    'The actions. `{message}` stands for the message of that event, as in `lose:{message}`. Without actions, the session only goes on to this instant.',
  ),
})

export const answeredQuestion = objectOf({
  question: required(sentence, 'What the user is invited to find out.'),
  answer: required(sentence, 'One or two sentences, which stand above the session.'),
  values: optional(values, 'The values of parameters that differ from the Sandbox’s own.'),
  steps: required(
    list(variant([[isType('string'), sentence]], timedStep), 12, 1),
    'The session. A text holds actions, which happen when the previous step has come to rest.',
  ),
  shows: optional(
    list(sentence, 12),
    'Patterns that the library’s tests must find in the side column at the end. One that expects a violation begins with `✕`.',
  ),
})

export const idleTimer = objectOf({
  event: required(sentence, 'A pattern for the event at which the timer expires.'),
  says: required(
    label,
    'What comes next, such as `{machine}’s lease expires`. The page adds when.',
  ),
})

export const remedy = objectOf({
  label: required(label, 'The text of its button.'),
  do: required(sentence, 'Its actions, such as `reboot:{machine}`.'),
})

export const deadEnd = objectOf({
  when: required(
    sentence,
    'A pattern for an event that has happened, or for the words of an operation that is waiting.',
  ),
  until: optional(sentence, 'A pattern for a later event that ends it. The remedy ends it too.'),
  afterRepair: optional(
    yesOrNo,
    'Whether it is shown only while no machine is down and no partition lasts.',
  ),
  says: required(sentence, 'Why the protocol cannot recover.'),
  remedy: optional(remedy, 'The way out. By default, it is **Start again**.'),
})

export const sandboxLayout = objectOf({
  history: optional(oneOf(['below', 'right']), 'Replaces the stage’s `history`.'),
  share: optional(number(0.2, 0.8), 'Replaces the stage’s `share`.'),
  at: optional(
    list(list(number(0, 100), 2, 2), 32, 1),
    'In a graph: replaces the places of all its sets of machines, in their order. With another number of machines, the lesson’s stage stays.',
  ),
  typeSize: optional(
    wholeNumber(11, 15),
    'The size of the Diagram’s labels in px; 15 by default. If it is given, the lanes keep no room for their roles, and smaller type brings the arrows closer.',
  ),
})

export const byHand = objectOf({
  readyMs: optional(
    milliseconds,
    'The time by which the servers are up and any leader is elected. The user starts there.',
  ),
  settleMs: optional(
    milliseconds,
    'In a scenario of machines that ends at a fixed time: a run lasts at least this long after the user’s last action.',
  ),
  unused: optional(
    list(parameterKey, LIMITS.switches),
    'The parameters that affect only the scenario’s own workload and faults. They are not offered.',
  ),
  values: optional(
    values,
    'The values of parameters with which the page begins, in place of the lesson’s.',
  ),
  buttons: optional(
    list(sandboxButton, LIMITS.sandboxButtons, 1),
    'The buttons of the side column. By default, they ask for the first three operations.',
  ),
  questions: optional(
    list(variant([[isType('string'), sentence]], answeredQuestion), 6),
    'What the user is invited to find out. The column has room for two. Those whose `values` have other users are listed under “Things to try” instead, while those users are on.',
  ),
  reasons: optional(
    list(sentence, 24),
    'Patterns for the decisions that stay under the operation that they are about, which shows the latest three. `{argument}` stands for the first argument of that operation. A decision about no operation is only an event.',
  ),
  idleTimers: optional(
    list(idleTimer, 8),
    'The timers that measure the user’s idleness. The clock waits before one, once the operations have ended.',
  ),
  deadEnds: optional(
    list(deadEnd, 8),
    'The states from which the protocol cannot recover by itself. The first that holds is shown.',
  ),
  paceMs: optional(
    number(1e-6, 1e6),
    'The simulated time that passes in each second. By default, a message takes about a second to cross, and a long wait takes a few.',
  ),
  crossingSeconds: optional(
    number(0.1, 10),
    'Without `paceMs`, the seconds that a message takes to cross; 1 by default. Shorten it if one operation has many messages. A long wait still takes a few seconds.',
  ),
  layout: optional(
    sandboxLayout,
    'Makes room for one whole operation in the history. Steps keep their own layout.',
  ),
  omittedMarks: optional(
    list(sentence, 8),
    'Patterns for the marks that the Diagram leaves out to save room, such as `P* begins log`. The Timeline keeps them.',
  ),
  history: optional(
    oneOf(['diagram', 'timeline']),
    'The tab that is open at first. By default, it is the Diagram.',
  ),
})

export type ByHand = v.InferOutput<typeof byHand>
export type AnsweredQuestion = v.InferOutput<typeof answeredQuestion>
export type AnswerStep = AnsweredQuestion['steps'][number]
export type DeadEnd = v.InferOutput<typeof deadEnd>
