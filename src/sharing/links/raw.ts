/**
 * The intermediate form of a link: plain keys, the same for both codecs, with defaults left out. Upgraders work on
 * this form, so a key never changes its meaning within a version.
 */

import * as v from 'valibot'
import { FAULT_KINDS } from '../../scenario/document/fault-kinds.ts'
import { FORMAT } from '../../scenario/document/format.ts'
import { LIMITS } from '../../scenario/document/limits.ts'
import { type Plain, toPlain } from '../../scenario/document/loading/plain.ts'
import { Refusal } from '../../scenario/document/refusal.ts'
import {
  identity,
  kebab,
  objectOf,
  oneOf,
  parameterKey,
  parameterValue,
  type Schema,
  table,
  text,
  wholeNumber,
} from '../../scenario/document/schema/base-schemas.ts'
import { parseWithSchema } from '../../scenario/document/schema/parse-with-schema.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import { LAYERS } from '../../simulation/trace/record.ts'
import type { Intervention, ParameterValue } from '../../simulation/trace/run-inputs.ts'
import { RULE_PARTS } from '../../simulation/trace/run-rules.ts'
import { TYPED_LINES_MAX } from '../../simulation/trace/terminal.ts'
import { formatIntervention, parseIntervention } from './interventions.ts'
import {
  type Demonstration,
  type LinkState,
  type LinkView,
  type OtherRun,
  PANES,
  USUAL_VIEW,
} from './state.ts'

export type Raw = Readonly<Record<string, unknown>>
type ParameterValues = Readonly<Record<string, ParameterValue>>

const SEED_MAX = Number.MAX_SAFE_INTEGER
const NEW_ROUND = 'new'

/** Sorts the keys, so that equal states give equal links. */
function sorted(parameters: ParameterValues): ParameterValues {
  const fresh: Record<string, ParameterValue> = {}
  for (const key of Object.keys(parameters).sort()) fresh[key] = parameters[key] as ParameterValue
  return fresh
}
const isEmpty = (value: object) => Object.keys(value).length === 0

export function toRaw(state: LinkState): Raw {
  const { inputs, document, cursor, selection, selectedIn, view, fingerprint, demonstration } =
    state
  const raw: Record<string, unknown> = { scenario: `${inputs.scenario}@${inputs.revision}` }
  if (!isEmpty(inputs.parameters)) raw.switches = sorted(inputs.parameters)
  if (inputs.seed !== 1) raw.seed = inputs.seed
  if (inputs.interventions.length > 0) raw.do = inputs.interventions.map(formatIntervention)
  if (inputs.horizonNs !== undefined) raw.horizon = `${inputs.horizonNs}`
  if (cursor.time !== 0 || cursor.ordinal !== 0) raw.t = writeCursor(cursor)
  if (state.practice) raw.practice = state.practice.join() || NEW_ROUND
  if (state.step !== undefined) raw.step = state.step
  if (state.page) raw.page = state.page.step
  if (state.page?.question) raw.question = state.page.question
  if (state.answer || state.page?.isAnswer) raw.answer = 'shown'
  if (state.entersSandbox) raw.place = 'sandbox'
  if (state.isExact) raw.exact = 'yes'
  if (state.main) {
    raw.mainSeed = state.main.seed
    if (!isEmpty(state.main.parameters)) raw.main = sorted(state.main.parameters)
  }
  if (state.changes && !isEmpty(state.changes)) raw.with = sorted(state.changes)
  if (state.experiment !== undefined) raw.experiment = `${state.experiment}`
  if (state.isRevealed) raw.result = 'shown'
  if (state.showsAccount !== undefined) raw.account = state.showsAccount ? 'shown' : 'hidden'
  if (state.watch !== undefined) raw.watch = state.watch
  if (demonstration) raw.rule = `${demonstration.rule}.${demonstration.kind}`
  if (state.why !== undefined) raw.why = `${state.why}`
  if (selection !== null) raw.sel = selection
  if (selectedIn !== undefined) raw.in = `${selectedIn}`
  if (view.layer !== USUAL_VIEW.layer) raw.layer = view.layer
  if (state.record !== undefined) raw.rec = `${state.record}`
  Object.assign(raw, viewToRaw(view))
  if (view.whatIf) raw.whatif = view.whatIf.kind
  if (view.whatIf?.window) raw.window = view.whatIf.window
  if (view.code) raw.view = 'code'
  if (view.compare) {
    const { parameters, interventions } = view.compare
    const other: Record<string, unknown> = {}
    if (!isEmpty(parameters)) other.switches = sorted(parameters)
    if (interventions.length > 0) other.do = interventions.map(formatIntervention)
    raw.vs = other
  }
  if (fingerprint !== undefined) raw.print = fingerprint
  if (state.challenge !== undefined) raw.challenge = state.challenge
  if (document) raw.document = document
  if (state.edit) raw.edit = state.edit
  if (state.isLesson) raw.lesson = 'library'
  if (state.annotation) raw.annotation = { format: FORMAT, ...state.annotation }
  if (state.lecture) raw.lecture = state.lecture
  if (state.ownScenario) raw.own = state.ownScenario
  return raw
}

const writeCursor = ({ time, ordinal }: Cursor): string =>
  ordinal === -1 ? `${time}` : `${time}.${ordinal}`

function viewToRaw(view: LinkView): Raw {
  const { tab, pane, figure, chosenEvent: event, diagramZoom, timeRange, unfolded } = view
  const zoom =
    diagramZoom && `${Number(diagramZoom.zoom.toFixed(3))},${Math.round(diagramZoom.pan)}`
  const range = timeRange && `${Math.round(timeRange.from)}-${Math.round(timeRange.to)}`
  return withoutAbsent({
    tab,
    pane,
    figure,
    inside: view.inside,
    left: view.left && writeCursor(view.left),
    topic: view.topic,
    event,
    part: view.rulePart,
    card: view.card,
    zoom,
    range,
    fit: timeRange?.fitsRun && 'run',
    magnify: timeRange?.magnification?.toString(),
    axis: view.timelineAxis,
    machines: view.hidesMachines && 'hidden',
    rows: unfolded?.join(),
  })
}

function viewFromRaw(raw: v.InferOutput<typeof rawSchema>): Partial<LinkView> {
  const { tab, pane, figure } = raw
  const [zoom = 1, pan = 0] = raw.zoom?.split(',').map(Number) ?? []
  const [from = 0, to = 1] = raw.range?.split('-').map(Number) ?? []
  const magnification = raw.magnify === undefined ? undefined : Number(raw.magnify)
  if (zoom < 0.1 || to <= from || magnification === 0)
    throw new Refusal('', 'its zoom shows nothing')
  return withoutAbsent({
    tab,
    pane,
    figure,
    inside: raw.inside,
    left: raw.left && readCursor(raw.left),
    topic: raw.topic,
    chosenEvent: raw.event,
    rulePart: raw.part,
    card: raw.card,
    diagramZoom: raw.zoom && { zoom, pan },
    timeRange: raw.range && { from, to, ...withoutAbsent({ fitsRun: !!raw.fit, magnification }) },
    timelineAxis: raw.axis,
    hidesMachines: !!raw.machines,
    unfolded: raw.rows?.split(','),
    whatIf: raw.whatif && { kind: raw.whatif, window: raw.window ?? null },
  })
}

const withoutAbsent = (fields: object): Raw =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value))

const matching = (pattern: RegExp, description: string): Schema<string> =>
  v.pipe(v.string('must be text'), v.regex(pattern, `must be ${description}`))
const instant = matching(/^\d{1,16}(\.\d{1,9})?$/, 'a moment')
const parameters = table(parameterKey, parameterValue)
const interventionTexts = v.array(text(300), 'must be a list')

const packed = v.exactOptional(
  v.custom<object>((input) => typeof input === 'object' && input !== null, 'must be an object'),
)

const rawSchema = objectOf({
  scenario: matching(/^[a-z0-9-]{1,48}@\d{1,9}$/, 'a scenario and its revision'),
  switches: v.exactOptional(parameters),
  seed: v.exactOptional(wholeNumber(0, SEED_MAX)),
  do: v.exactOptional(interventionTexts),
  horizon: v.exactOptional(matching(/^\d{1,16}$/, 'a moment')),
  t: v.exactOptional(instant),
  practice: v.exactOptional(
    matching(/^[a-z0-9-]{1,48}(,[a-z0-9-]{1,48}){0,11}$/, 'the ids of at most twelve questions'),
  ),
  step: v.exactOptional(kebab),
  page: v.exactOptional(kebab),
  question: v.exactOptional(kebab),
  answer: v.exactOptional(oneOf(['shown'] as const)),
  place: v.exactOptional(oneOf(['sandbox'] as const)),
  exact: v.exactOptional(oneOf(['yes'] as const)),
  main: v.exactOptional(parameters),
  mainSeed: v.exactOptional(wholeNumber(0, SEED_MAX)),
  with: v.exactOptional(parameters),
  experiment: v.exactOptional(matching(/^[1-9]\d{0,3}$/, 'the number of a step')),
  result: v.exactOptional(oneOf(['shown'] as const)),
  account: v.exactOptional(oneOf(['shown', 'hidden'] as const)),
  why: v.exactOptional(matching(/^(now|\d{1,9})$/, 'the number of a record')),
  sel: v.exactOptional(identity),
  in: v.exactOptional(oneOf(['2'] as const)),
  layer: v.exactOptional(oneOf(LAYERS)),
  tab: v.exactOptional(oneOf(['rules', 'states', 'timeline', 'wire'] as const)),
  pane: v.exactOptional(oneOf(PANES)),
  card: v.exactOptional(parameterKey),
  whatif: v.exactOptional(oneOf(FAULT_KINDS)),
  window: v.exactOptional(text(300)),
  watch: v.exactOptional(text(300)),
  rule: v.exactOptional(
    matching(/^[a-z0-9-]{1,48}\.(example|without|with)$/, 'a rule and one of its runs'),
  ),
  figure: v.exactOptional(text(80)),
  inside: v.exactOptional(text(400)),
  left: v.exactOptional(instant),
  topic: v.exactOptional(text(300)),
  event: v.exactOptional(text(300)),
  part: v.exactOptional(oneOf(RULE_PARTS)),
  rec: v.exactOptional(matching(/^\d{1,9}$/, 'the number of a record')),
  zoom: v.exactOptional(matching(/^\d\d?(\.\d{1,3})?,\d{1,9}$/, 'a factor and a distance')),
  range: v.exactOptional(matching(/^\d{1,16}-\d{1,16}$/, 'two moments')),
  fit: v.exactOptional(oneOf(['run'] as const)),
  magnify: v.exactOptional(matching(/^\d{1,16}(\.\d{1,12})?(e-\d\d?)?$/, 'a factor')),
  axis: v.exactOptional(oneOf(['events', 'time'] as const)),
  machines: v.exactOptional(oneOf(['hidden'] as const)),
  rows: v.exactOptional(text(4000)),
  view: v.exactOptional(oneOf(['code'] as const)),
  vs: v.exactOptional(
    objectOf({ switches: v.exactOptional(parameters), do: v.exactOptional(interventionTexts) }),
  ),
  print: v.exactOptional(matching(/^[0-9A-Za-z][0-9A-Za-z.-]{0,39}$/, 'a fingerprint')),
  challenge: v.exactOptional(kebab),
  document: packed,
  edit: packed,
  lesson: v.exactOptional(oneOf(['library'] as const)),
  annotation: packed,
  lecture: packed,
  own: packed,
})

/** The parts that only a packed link can carry. */
type Packed = Pick<LinkState, 'document' | 'edit' | 'annotation' | 'lecture'>
export type Unpacked = Packed & Pick<LinkState, 'ownScenario' | 'ignored'>
export type PackedRaw = Partial<Readonly<Record<keyof Packed | 'own', object>>>
/** The step that a link names, as its page or beside its instant. */
export type NamedStep = Partial<Readonly<Record<'page' | 'step', string>>>

export const isPacked = ({ document, edit, annotation, lecture, own }: PackedRaw): boolean =>
  Boolean(document ?? edit ?? annotation ?? lecture ?? own)

export function fromRaw(
  input: unknown,
  load: (raw: PackedRaw & NamedStep, inputs: LinkState['inputs']) => Unpacked,
): LinkState {
  const raw = parseWithSchema(rawSchema, toPlain(input) as Plain)
  const at = raw.scenario.indexOf('@')
  const id = raw.scenario.slice(0, at)
  const revision = Number(raw.scenario.slice(at + 1))
  const state: LinkState = {
    inputs: {
      scenario: id,
      revision,
      parameters: raw.switches ?? {},
      seed: raw.seed ?? 1,
      interventions: readInterventions(raw.do),
      ...(raw.horizon === undefined ? {} : { horizonNs: Number(raw.horizon) }),
    },
    cursor: readCursor(raw.t),
    ...(raw.step === undefined ? {} : { step: raw.step }),
    ...(raw.practice && { practice: raw.practice === NEW_ROUND ? [] : raw.practice.split(',') }),
    ...pageFromRaw(raw),
    ...(raw.place === undefined ? {} : { entersSandbox: true }),
    ...(raw.exact === undefined ? {} : { isExact: true }),
    ...((raw.main ?? raw.mainSeed) === undefined
      ? {}
      : { main: { parameters: raw.main ?? {}, seed: raw.mainSeed ?? 1 } }),
    ...(raw.with === undefined ? {} : { changes: raw.with }),
    ...(raw.experiment === undefined ? {} : { experiment: Number(raw.experiment) }),
    ...(raw.result === undefined ? {} : { isRevealed: true }),
    ...(raw.account === undefined ? {} : { showsAccount: raw.account === 'shown' }),
    ...(raw.watch === undefined ? {} : { watch: raw.watch }),
    ...(raw.rule === undefined ? {} : { demonstration: readDemonstration(raw.rule) }),
    ...(raw.why === undefined ? {} : { why: raw.why === 'now' ? 'now' : Number(raw.why) }),
    selection: raw.sel ?? null,
    ...(raw.rec === undefined ? {} : { record: Number(raw.rec) }),
    ...(raw.in === undefined ? {} : { selectedIn: 2 }),
    view: {
      layer: raw.layer ?? USUAL_VIEW.layer,
      ...viewFromRaw(raw),
      ...(raw.view === 'code' ? { code: true } : {}),
      compare: raw.vs ? readOther(raw.vs.switches, raw.vs.do) : null,
    },
    ...(raw.print === undefined ? {} : { fingerprint: raw.print }),
    ...(raw.challenge === undefined ? {} : { challenge: raw.challenge }),
  }
  if (!isPacked(raw)) return state
  const parts = load(raw, state.inputs)
  if (raw.document && (parts.document?.id !== id || parts.document.revision !== revision))
    throw new Refusal('the scenario in it', 'is not the one that the link names')
  return { ...state, ...parts, ...(raw.document && raw.lesson && { isLesson: true }) }
}

/** `answer` belongs to the page if the link names one, and otherwise to its step. */
function pageFromRaw({
  page,
  question,
  answer,
}: v.InferOutput<typeof rawSchema>): Pick<LinkState, 'page' | 'answer'> {
  if (page === undefined) return answer ? { answer: true } : {}
  return { page: { step: page, ...(question && { question }), ...(answer && { isAnswer: true }) } }
}

function readDemonstration(written: string): Demonstration {
  const [rule, kind] = written.split('.') as [string, Demonstration['kind']]
  return { rule, kind }
}

function readOther(
  changed: ParameterValues | undefined,
  interventionTexts: readonly string[] | undefined,
): OtherRun {
  return { parameters: changed ?? {}, interventions: readInterventions(interventionTexts) }
}

export function readInterventions(
  interventionTexts: readonly string[] | undefined,
): readonly Intervention[] {
  const all = interventionTexts ?? []
  const lines = all.filter((each) => each.includes(':type:')).length
  if (all.length - lines > LIMITS.actions)
    throw new Refusal(
      '',
      `it has ${all.length - lines} operations and faults, and a link holds at most ${LIMITS.actions}`,
    )
  if (all.length > LIMITS.actions + TYPED_LINES_MAX)
    throw new Refusal(
      '',
      `it has ${lines} typed lines, and a link holds at most ${TYPED_LINES_MAX}`,
    )
  return all.map((written) => {
    const parsed = parseIntervention(written)
    if (parsed.ok) return parsed.intervention
    throw new Refusal('an intervention', parsed.sentence)
  })
}

function readCursor(written: string | undefined): Cursor {
  if (written === undefined) return { time: 0, ordinal: 0 }
  const [time, ordinal = '-1'] = written.split('.') as [string, string?]
  if (!Number.isSafeInteger(Number(time)))
    throw new Refusal('', 'its time is later than any run can last')
  return { time: Number(time), ordinal: Number(ordinal) }
}
