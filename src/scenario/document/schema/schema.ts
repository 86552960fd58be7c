/**
 * The shape of a scenario document. Parsing yields fresh objects with only these keys. References between parts are
 * checked in validate.ts.
 */

import * as v from 'valibot'
import { TYPED_LINES_MAX } from '../../../simulation/trace/terminal.ts'
import { FORMAT } from '../format.ts'
import { LIMITS } from '../limits.ts'
import { TEXT_MAX } from '../loading/plain.ts'
import {
  actionFields,
  type Bound,
  bound,
  camel,
  checkId,
  hasKey,
  hostName,
  interventionFields,
  kebab,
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
  type Schema,
  sentence,
  table,
  text,
  variant,
  wholeNumber,
  withAmount,
  yesOrNo,
} from './base-schemas.ts'
import { whatIf } from './case-schema.ts'
import { challenges } from './challenge-schema.ts'
import { effect } from './effect-schema.ts'
import { assertion } from './expression-schema.ts'
import { group, host, kernel, network, processOrScript } from './machine-schema.ts'
import { crashPoints, figure, metric, sweep, tolerance } from './measurement-schema.ts'
import { notes } from './notes-schema.ts'
import {
  constraint,
  parameterSchema,
  premise,
  product,
  sum,
  type Term,
  term,
} from './parameter-schema.ts'
import { protocolRules } from './rule-schema.ts'
import { byHand } from './sandbox-schema.ts'
import { stagePlan } from './stage-schema.ts'
import {
  condition,
  namedRun,
  outcome,
  phase,
  prediction,
  storyStep,
  suggestion,
} from './story-schema.ts'
import { takeaway } from './takeaway-schema.ts'
import { networks } from './topology-schema.ts'

const untilMs: Schema<Term | Bound<number>> = variant(
  [
    [hasKey('sum'), sum],
    [hasKey('product'), product],
  ],
  bound(milliseconds),
)
const untilQuiescent = objectOf({
  quiescent: v.literal(true, 'must be true'),
  atMostMs: v.exactOptional(milliseconds),
  when: v.exactOptional(list(condition, 8)),
})
export const until = variant([[hasKey('quiescent'), untilQuiescent]], objectOf({ timeMs: untilMs }))
const when = optional(list(condition, 8), 'It is injected only if these hold.')
export const placedFault = withAmount(
  objectOf({
    timeMs: required(term, 'When it takes effect, in ms.'),
    ...actionFields,
    when,
  }),
)
const exactFault = withAmount(objectOf({ ...interventionFields, when }))
export const ownFault = variant([[hasKey('timeMs'), placedFault]], exactFault)

export const view = objectOf({
  wireTab: optional(
    v.boolean('must be true or false'),
    'Whether the Wire is a tab, as it is by default in your own scenario. Otherwise it is under More.',
  ),
  figure: optional(kebab, 'The figure that steps show by default.'),
  stage: optional(stagePlan, 'The places, shapes and drawn state of the machines.'),
  figuresByHand: optional(
    list(kebab, 2, 1),
    'The figures that show the operations that a user asks for.',
  ),
  states: optional(list(kebab, 2, 1), 'The figures of the States tab, which are state diagrams.'),
  lanesFirst: optional(
    list(hostName, LIMITS.hostParts, 1),
    'The machines whose rows come first in the Timeline.',
  ),
})

export const exercise = objectOf({
  goal: required(sentence, 'The task, as the student reads it.'),
  hint: optional(sentence, 'A hint for the student.'),
  starter: required(
    text(LIMITS.protocolCharacters),
    'The code that the student starts from. If it is left out, it is `protocol`.',
  ),
  locked: optional(list(text(80), 16), 'Classes that the student may not change.'),
  marking: optional(
    text(LIMITS.protocolCharacters),
    'Python code with further invariants and goals, outside the student’s text.',
  ),
  budget: optional(
    wholeNumber(1, 30_000_000),
    'The steps that one run of an answer may take; 1,000,000 by default. A slower answer is not marked.',
  ),
  holdsAndStalls: optional(
    yesOrNo,
    'Check also tries the faults `hold` and `stall`, as it does outside exercises. The page sets it in a new exercise.',
  ),
  crashesBetweenSends: optional(
    yesOrNo,
    'Check also tries `crash-before`. The page sets this too.',
  ),
  lateCopies: optional(
    yesOrNo,
    'Where duplication and reordering are declared, Check also delivers the copy of a message long after its original.',
  ),
  longOutageMs: optional(
    wholeNumber(1, 86_400_000),
    'Some of Check’s runs have an outage of up to this length, so that an answer which gives up fails, and some try the further values of a parameter called `workload`. The locked classes must keep working after the usual end.',
  ),
  successor: optional(kebab, 'The id of the library’s exercise that replaces this one.'),
})

export const caseStudy = objectOf({
  account: required(text(900), 'What happened, in one paragraph.'),
  omissions: required(text(900), 'What the model leaves out.'),
})

export const documentSchema = objectOf({
  $schema: optional(text(300), 'The address of the JSON Schema, for text editors.'),
  format: optional(
    wholeNumber(1, FORMAT),
    'The version of this format. A file of an earlier version is converted as it is read.',
    1,
  ),
  id: optional(kebab, 'The scenario’s name in links and on the command line.', 'untitled'),
  revision: optional(
    wholeNumber(1, 9999),
    'Raise it when the run changes. An older link then opens with a notice, unless its checksum shows the same run.',
    1,
  ),
  title: optional(label, 'The heading on the card and above the run.', 'Untitled scenario'),
  subtitle: optional(label, 'Text shown beside the title.'),
  section: optional(
    label,
    'A topic for search and `sim list`. The gallery groups by lecture instead.',
    'Your own',
  ),
  minutes: optional(number(1, 60), 'The estimated length of the lesson.', 5),
  pair: optional(camel, 'The key of the parameter that selects the faulty or the correct variant.'),
  asks: optional(
    sentence,
    'The question on the card and before the first step.',
    'What happens in this run?',
  ),
  from: optional(text(600, 0), 'The scenario’s source.', ''),
  switches: optional(
    list(parameterSchema, LIMITS.switches),
    'The parameters that a user can change.',
    [],
  ),
  effects: optional(
    list(effect, LIMITS.effects),
    'Sentences on why the result moves when the user changes a parameter.',
  ),
  constraints: optional(
    list(constraint, LIMITS.constraints),
    'Restrictions on combinations of parameters.',
  ),
  byHand: optional(
    byHand,
    'How the page presents a run with `byHand=on`. A shell’s Sandbox takes its `values` and `questions` too. It changes no run.',
  ),
  network: optional(network, 'The main network, which is named `cable`.', {}),
  networks: optional(networks, 'Further networks.'),
  kernel: optional(kernel, 'The kernel’s transport and options.'),
  protocol: optional(
    text(LIMITS.protocolCharacters),
    'A Python protocol, as text or as a list of lines. It takes the place of `hosts` and `processes`.',
  ),
  protocolDisplay: optional(
    text(LIMITS.protocolCharacters, 0),
    'Python code that says what is drawn and measured of the protocol.',
  ),
  protocolDefaults: optional(
    table(parameterKey, parameterValue),
    'Defaults for the protocol’s parameters, in place of the first values in its code.',
  ),
  exercise: optional(exercise, 'Makes the protocol a repair exercise.'),
  caseStudy: optional(caseStudy, 'Makes the protocol a case study.'),
  hosts: required(list(host, LIMITS.hostParts, 1), 'The machines.'),
  groups: optional(list(group, 64), 'Process groups that exist from the start.'),
  processes: required(
    list(processOrScript, LIMITS.processParts),
    'The processes and their programs.',
  ),
  interventions: optional(
    list(ownFault, LIMITS.actions + TYPED_LINES_MAX),
    'Up to 200 faults that every run has, and lines typed into a shell.',
  ),
  horizonNs: optional(
    wholeNumber(0, LIMITS.horizonNs),
    'The instant, in ns, before which no time limit ends the run. A lesson that is made in the Sandbox has one.',
  ),
  saved: optional(
    objectOf({
      checksum: required(text(6), 'Shows that the rest of the file has not been edited.'),
      link: optional(list(text(TEXT_MAX), 256, 1), 'The link that holds its text, in pieces.'),
    }),
    'Share writes this into the file of your own scenario, so that the gallery can open it as one again. It changes no run.',
  ),
  seed: optional(
    wholeNumber(0, Number.MAX_SAFE_INTEGER),
    'The seed that the scenario opens with; 1 by default.',
  ),
  until: optional(
    until,
    'When the run ends. With `when`, `atMostMs` applies only if those conditions hold.',
    { quiescent: true, atMostMs: 60_000 },
  ),
  warmUpMs: optional(milliseconds, 'Metrics count from this time on.'),
  checks: optional(
    list(checkId, LIMITS.checks),
    'The checks to run, in addition to the standard ones.',
  ),
  assertions: optional(list(assertion, LIMITS.assertions), 'Invariants of your own.'),
  promisedWhen: optional(
    table(kebab, list(premise, 8)),
    'For each check, the conditions or comparisons of terms under which it is guaranteed. Elsewhere a violation does not fail `npm run sweep`.',
  ),
  tolerates: optional(list(tolerance, 16), 'The faults under which all invariants must hold.'),
  swept: optional(
    table(camel, list(parameterValue, LIMITS.sweepValues, 1)),
    'For each parameter, the values that `npm run sweep` draws from.',
  ),
  phases: optional(
    list(phase, 16, 1),
    'The protocol’s phases, for the coverage report of `npm run sweep`.',
  ),
  metrics: optional(
    list(metric, 40),
    'The metrics to report, in addition to the standard ones.',
    [],
  ),
  figures: optional(
    list(figure, LIMITS.figures),
    'Reference values to compare with the simulation.',
  ),
  cuts: optional(crashPoints, 'The fault to try at all crash points.'),
  sweeps: optional(list(sweep, LIMITS.sweeps), 'Plots over many runs.'),
  view: optional(view, 'Defaults for the picture.'),
  invariants: optional(
    list(checkId, 4),
    'The checks that the lesson is about. A composed step lists one only if it fails there, or if the step names it.',
  ),
  suggestions: optional(list(suggestion, 12), 'The changes that “Things to try” offers.'),
  names: optional(
    text(LIMITS.valueCharacters, 0),
    'The default of the parameter `names`, such as `W1:alice,F1:north`, for machines that run the shell. Without this field, they cannot be renamed.',
  ),
  sessionParameters: optional(
    table(parameterKey, parameterValue),
    'The parameters of scenes, and of a typed session that begins while no command runs.',
  ),
  formerSessionParameters: optional(
    list(table(parameterKey, parameterValue), 12),
    'Earlier values of `sessionParameters`. A link to a scene that has them still opens as that scene.',
  ),
  sessionButton: optional(
    objectOf({
      label: required(label, 'Its text.'),
      text: required(label, 'The line that it types, on the first workstation that is free.'),
    }),
    'A single command, which comes before those of `sessionCommands`.',
  ),
  sessionCommands: optional(
    list(
      objectOf({
        label: required(label, 'Its text.'),
        text: required(
          label,
          'The line that it types. `{n}` stands for a number that makes the line new.',
        ),
        when: optional(list(condition, 4), 'It is offered only if these hold for the parameters.'),
      }),
      12,
    ),
    'The commands in a workstation’s menu. The first two are also the Sandbox’s buttons. Each should do something every time.',
  ),
  outcomes: optional(list(outcome, 16), 'Explanations of runs that the user has changed.'),
  rules: optional(protocolRules, 'The protocol’s rules, for the Rules tab.'),
  whatIf: optional(whatIf, 'The written cases of the “What if?” map.'),
  takeaway: optional(takeaway, 'The last page of the lesson.'),
  notes: optional(notes, 'The notes on the whole lesson.'),
  challenges: optional(challenges, 'Goals to reach with a budget of faults.'),
  runs: optional(
    list(namedRun, LIMITS.storySteps),
    'Named runs, for steps, questions and comparisons.',
  ),
  story: optional(list(storyStep, LIMITS.storySteps), 'The steps of the lesson.', []),
  storyOrder: optional(
    oneOf(['time', 'listed']),
    'Whether steps are shown as they occur, which is the default, or as listed.',
  ),
  predictions: optional(list(prediction, LIMITS.predictions), 'The questions.', []),
})
