/** The manual's tables of fields, operations and faults, generated from the schema of a scenario document. */

import { cell, tableOf } from '../../../scripts/lib/pages.mjs'
import { type Certainty, CODES } from '../../analysis/wording/provenance.ts'
import * as words from '../../scenario/document/schema/base-schemas.ts'
import * as cases from '../../scenario/document/schema/case-schema.ts'
import { challenge, goalFact } from '../../scenario/document/schema/challenge-schema.ts'
import { comparison, effect } from '../../scenario/document/schema/effect-schema.ts'
import { assertion, expression } from '../../scenario/document/schema/expression-schema.ts'
import * as machines from '../../scenario/document/schema/machine-schema.ts'
import * as measurements from '../../scenario/document/schema/measurement-schema.ts'
import { notes, reading, studentQuestion } from '../../scenario/document/schema/notes-schema.ts'
import {
  constraint,
  parameterSchema,
  term,
} from '../../scenario/document/schema/parameter-schema.ts'
import * as rules from '../../scenario/document/schema/rule-schema.ts'
import * as sandbox from '../../scenario/document/schema/sandbox-schema.ts'
import {
  caseStudy,
  documentSchema,
  exercise,
  ownFault,
  until,
  view,
} from '../../scenario/document/schema/schema.ts'
import { machineSet, stagePlan, thing } from '../../scenario/document/schema/stage-schema.ts'
import * as story from '../../scenario/document/schema/story-schema.ts'
import { sliderQuestion, takeaway } from '../../scenario/document/schema/takeaway-schema.ts'
import { furtherNetwork } from '../../scenario/document/schema/topology-schema.ts'
import { VERBS } from '../../scenario/document/script/script.ts'
import { ACTION_TABLE } from '../../simulation/trace/actions.ts'
import type { ActionName } from '../../simulation/trace/kinds.ts'

/** What a valibot schema or action says of itself, as far as the tables need it. */
interface Shape {
  readonly type: string
  readonly description?: string
  readonly requirement?: unknown
  readonly entries?: Readonly<Record<string, Shape>>
  readonly wrapped?: Shape
  readonly item?: Shape
  readonly pipe?: readonly Shape[]
  readonly literal?: unknown
  readonly default?: unknown
  readonly options?: readonly Shape[]
}

/** Each table's marker in docs/scenario-format.md, its schema, and the anchor of its section. */
const TABLES = {
  document: [documentSchema, 'the-document'],
  view: [view, 'the-document'],
  stage: [stagePlan, 'the-stage'],
  'machine set': [machineSet, 'the-stage'],
  thing: [thing, 'the-stage'],
  parameter: [parameterSchema, 'parameters'],
  condition: [story.condition, 'conditions'],
  constraint: [constraint, 'constraints'],
  effect: [effect, 'effects'],
  host: [machines.host, 'hosts'],
  disk: [machines.disk, 'disks'],
  traffic: [machines.traffic, 'load-generators'],
  network: [machines.network, 'networks'],
  'further network': [furtherNetwork, 'several-networks'],
  kernel: [machines.kernel, 'kernel-options'],
  process: [machines.process, 'processes'],
  group: [machines.group, 'groups'],
  fault: [ownFault, 'faults'],
  assertion: [assertion, 'assertions'],
  metric: [measurements.metric, 'metrics'],
  'reference value': [measurements.figure, 'reference-values'],
  'crash points': [measurements.crashPoints, 'all-crash-points'],
  plot: [measurements.sweep, 'plots'],
  axis: [measurements.sweepAxis, 'plots'],
  tolerance: [measurements.tolerance, 'tolerated-faults'],
  phase: [story.phase, 'tolerated-faults'],
  step: [story.storyStep, 'the-story'],
  record: [story.predicate, 'finding-a-record'],
  picture: [{ type: 'object', entries: story.picture }, 'pictures'],
  subject: [story.subject, 'pictures'],
  wait: [story.namedWait, 'pictures'],
  'second run': [story.secondRun, 'pictures'],
  'step slider': [story.stepSlider, 'the-story'],
  tie: [story.tie, 'ties'],
  'named run': [story.namedRun, 'named-runs'],
  question: [story.prediction, 'questions'],
  suggestion: [story.suggestion, 'suggestions-and-outcomes'],
  outcome: [story.outcome, 'suggestions-and-outcomes'],
  'what if': [cases.whatIf, 'cases'],
  round: [cases.caseRound, 'cases'],
  case: [cases.writtenCase, 'cases'],
  domain: [cases.domain, 'cases'],
  'lane event': [cases.laneEvent, 'cases'],
  'case condition': [{ type: 'union', options: cases.caseCondition.options.slice(0, -1) }, 'cases'],
  'set of rules': [rules.protocolRules, 'rules'],
  role: [rules.role, 'rules'],
  rule: [rules.rule, 'rules'],
  evidence: [rules.evidence, 'rules'],
  change: [rules.ruleChange, 'rules'],
  detail: [rules.ruleDetail, 'rules'],
  example: [rules.ruleRun, 'rules'],
  need: [rules.ruleNeed, 'rules'],
  ending: [rules.ruleEnding, 'rules'],
  takeaway: [takeaway, 'the-takeaway'],
  slider: [sliderQuestion, 'the-takeaway'],
  notes: [notes, 'notes'],
  'student question': [studentQuestion, 'notes'],
  reading: [reading, 'further-reading'],
  challenge: [challenge, 'challenges'],
  exercise: [exercise, 'repair-exercises'],
  'by hand': [sandbox.byHand, 'the-sandbox'],
  button: [sandbox.sandboxButton, 'the-sandbox'],
  'sandbox layout': [sandbox.sandboxLayout, 'the-sandbox'],
  'answered question': [sandbox.answeredQuestion, 'the-sandbox'],
  'timed step': [sandbox.timedStep, 'the-sandbox'],
  'idle timer': [sandbox.idleTimer, 'the-sandbox'],
  'dead end': [sandbox.deadEnd, 'the-sandbox'],
  remedy: [sandbox.remedy, 'the-sandbox'],
  'case study': [caseStudy, 'case-studies'],
} as Readonly<Record<string, readonly [Shape, string]>>

/** Fields that another table lists. */
const LISTED_ELSEWHERE: Readonly<Record<string, object>> = {
  step: story.picture,
  'second run': story.picture,
  suggestion: words.actionFields,
}

/** The kinds of value that the page explains in words. */
const NAMES = new Map<unknown, string>([
  ...Object.entries(TABLES).map(
    ([name, [shape, anchor]]) => [shape, `[${name}](#${anchor})`] as const,
  ),
  [machines.processOrScript, '[process](#processes)'],
  [words.intervention, '[fault](#faults) with `time`'],
  [words.actionFields.action.pipe[0], '[action](#actions)'],
  [words.actionFields.target.pipe[0], '[target](#targets)'],
  [term, '[term](#constraints)'],
  [until, '[end](#the-end-of-a-run)'],
  [story.instant, '[instant](#finding-a-record)'],
  [goalFact, '[fact](#facts)'],
  [story.fact, '[fact](#facts)'],
  [cases.predicate, '[record](#finding-a-record)'],
  [cases.caseCondition, '[case condition](#cases)'],
  [comparison, '[comparison](#effects)'],
  [expression, '[expression](script.md#expressions)'],
  [words.kebab, '`kebab-case`'],
  [words.camel, '`camelCase`'],
  [words.parameterKey, 'key'],
  [words.choiceWord, 'word'],
  [words.checkId, 'check id'],
  [words.hostName, 'name'],
  [words.processName, 'name'],
  [words.identity, 'identifier'],
  [words.parameterValue, 'constant'],
  [words.anyNumber, 'number'],
  [words.milliseconds, 'ms'],
])

const code = (text: string): string => `\`${text}\``
const isOptional = ({ type }: Shape): boolean => type === 'exact_optional'
const isBound = ({ options }: Shape): boolean => options?.[0]?.entries?.map !== undefined
const actionsOf = (shape: Shape): readonly Shape[] => shape.pipe?.flatMap(actionsOf) ?? [shape]
const descriptionOf = (field: Shape): string | undefined => field.pipe?.at(-1)?.description

function range(shape: Shape, of: 'value' | 'length'): string {
  const [min, max] = ['min', 'max'].map((end) =>
    Number(actionsOf(shape).find(({ type }) => type === `${end}_${of}`)?.requirement),
  ) as [number, number]
  const [from, to] = [min, max].map((end) => end.toLocaleString('en'))
  if (max >= words.LARGEST) return min < 0 ? '' : `from ${from}`
  return of === 'length' && min < 2 ? `up to ${to}` : `${from} to ${to}`
}

/** What a field takes, in words. */
function valueWords(shape: Shape): string {
  const name = NAMES.get(shape)
  if (name) return name
  if (descriptionOf(shape)) return valueWords(shape.pipe?.[0] as Shape)
  const options = shape.options ?? []
  switch (shape.type) {
    case 'exact_optional':
      return valueWords(shape.wrapped as Shape)
    case 'union':
      return isBound(shape)
        ? `${valueWords(options[1] as Shape)} ⇄`
        : [...new Set(options.map(valueWords))].join(' or ')
    case 'array':
      return `list (${range(shape, 'length')}) of ${valueWords(shape.item as Shape)}`
    case 'picklist':
      return options.map((each) => code(String(each))).join(', ')
    case 'literal':
      return code(String(shape.literal))
    case 'number': {
      const isWhole = actionsOf(shape).some(({ type }) => type === 'integer')
      return `${isWhole ? 'integer' : 'number'} ${range(shape, 'value')}`.trim()
    }
    case 'string':
      return actionsOf(shape).some(({ type }) => type === 'max_length')
        ? `text (${range(shape, 'length')})`
        : 'text'
    case 'boolean':
      return '`true`, `false`'
    default:
      return shape.type === 'record' ? 'map' : 'object'
  }
}

function defaultOf({ default: value }: Shape): string {
  const isWorthShowing = typeof value === 'number' || (typeof value === 'string' && value !== '')
  return isWorthShowing ? `; default ${code(String(value))}` : ''
}

/** The forms of a union share one table. A field is marked as required if all of them require it. */
function fieldTable(shape: Shape, skipped: object = {}): string {
  const forms = (shape.options ?? [shape]).flatMap(({ entries, type }) =>
    entries && type !== 'loose_object' ? [entries] : [],
  )
  const fields = forms.flatMap((entries) => Object.entries(entries))
  const rows = fields
    .filter(
      ([key, field], i) => !(key in skipped) && fields.findIndex((each) => each[1] === field) === i,
    )
    .map(([key, field]) => {
      const description = descriptionOf(field)
      if (!description) throw new Error(`The field ${key} has no description.`)
      const isRequired = forms.every((entries) => entries[key] && !isOptional(entries[key]))
      const value = valueWords(field) + defaultOf(field)
      return [code(key) + (isRequired ? '\\*' : ''), cell(value), cell(description)]
    })
  return tableOf(['Field', 'Value', 'Meaning'], rows)
}

export const fieldTables = (): readonly (readonly [name: string, table: string])[] =>
  Object.entries(TABLES).map(([name, [shape]]) => [name, fieldTable(shape, LISTED_ELSEWHERE[name])])

function syntaxOf(shape: Shape): string {
  if (shape.wrapped) return syntaxOf(shape.wrapped)
  if (shape.type === 'union') return isBound(shape) ? '' : syntaxOf(shape.options?.at(-1) as Shape)
  if (shape.literal !== undefined) return String(shape.literal)
  // A process has several forms, which the page explains.
  if (!shape.entries || 'process' in shape.entries) return ''
  const fields = Object.entries(shape.entries).map(([key, field]) => {
    const inner = ['do', 'else', 'timeout'].includes(key) ? '[…]' : syntaxOf(field)
    return `${key}${isOptional(field) ? '?' : ''}${inner && `: ${inner}`}`
  })
  return `{ ${fields.join(', ')} }`
}

export function operationTable(): string {
  const rows = Object.entries(VERBS as Record<string, Shape>).map(([verb, shape]) => {
    const description = descriptionOf(shape.entries?.[verb] as Shape)
    if (!description) throw new Error(`The operation ${verb} has no description.`)
    return [code(syntaxOf(shape)), cell(description)]
  })
  return tableOf(['Operation', 'Effect'], rows)
}

const EFFECTS: Readonly<Record<ActionName, string>> = {
  lose: 'Drops a frame, for one receiver or for all.',
  corrupt: 'Damages a frame, so that the receiver discards it.',
  delay: 'Delays a frame.',
  duplicate: 'Delivers a frame twice.',
  crash: 'Powers a machine off. Its memory is lost and its disks survive.',
  reboot: 'Restarts a machine, crashing it first if it is running.',
  slow: 'Slows a processor to this percentage of its speed.',
  pause: 'Stalls a processor, by default for 1 ms.',
  cut: 'Breaks the network at this position. Both ends of the cable are terminated.',
  heal: 'Reconnects a network, and ends every isolation.',
  destroy: 'Kills a process.',
  pin: 'Sets the length of the next backoff after a collision.',
  decay: 'Corrupts a disk block.',
  wreck: 'Destroys a whole disk.',
  replace: 'Replaces a disk with an empty one.',
  halt: 'Stops a machine’s processor. Its disks stay powered.',
  tear: 'Tears a disk’s next write, leaving a block that is neither old nor new.',
  interrupt: 'Crashes a disk’s machine in the middle of that disk’s next write, which tears it.',
  type: 'Types a line into a [shell](shell.md). It is written `TIME:type:HOST:LINE`.',
  fire: 'Fires a pending timer of a protocol’s node now. Its target is written `P3/silence`.',
  call: 'Asks a machine for an operation. It is written `TIME:call:HOST:OPERATION`, with spaces before the arguments.',
  isolate: '[Partitions](#partitions) the network between these machines and all others.',
  disconnect:
    'Breaks a protocol’s link: `S1,S3` in both directions, or `S1@S3` for the messages from S1 to S3.',
  reconnect: 'Repairs such a link. `heal` does not.',
  hold: 'Delays a frame together with its retransmissions. In a protocol it delays one message, which only a partition at its arrival can then lose. Without an amount, it never ends.',
  stall: 'Pauses the sender of a protocol’s message just before the message leaves.',
  'crash-before': 'Crashes the sender of a protocol’s message just before the message leaves.',
  drift: 'Makes the clock and timers of a protocol’s node run fast, or slow if it is negative.',
  jump: 'Moves the clock of a protocol’s node forward, or back if it is negative, but not its timers.',
}

export function actionTable(): string {
  const rows = words.ACTIONS.map((action) => {
    const rule = ACTION_TABLE[action].amount
    const amount = rule
      ? `${rule.unit.replace(/^us$/, 'µs')}, ${rule.min} to ${rule.max.toLocaleString('en')}`
      : ''
    return [code(action), amount, EFFECTS[action]]
  })
  return tableOf(['Action', 'Amount', 'Effect'], rows)
}

const ORIGINS: Readonly<Record<Certainty, string>> = {
  read: 'read in the source, which may be an abstract, lecture notes or code',
  consistent: 'recalled, and consistent by arithmetic with related values',
  recalled: 'recalled, and not checked',
  simulated: 'taken from another simulation',
  ours: 'derived by us, or with `X` chosen by us',
}

export const tagTable = (): string =>
  tableOf(
    ['Code', 'The value was'],
    Object.entries(CODES).map(([certainty, codes]) => [
      codes.map(code).join(', '),
      ORIGINS[certainty as Certainty],
    ]),
  )
