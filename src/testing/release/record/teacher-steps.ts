/** Writes a teacher's steps for every lesson, and records what their fields do. */
import { pictureOfStep, runId } from '../../../scenario/document/annotation/annotated-runs.ts'
import { labelsOf } from '../../../scenario/document/annotation/labels.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { FORMAT } from '../../../scenario/document/format.ts'
import { LIMITS } from '../../../scenario/document/limits.ts'
import {
  type AnnotatedStep,
  TEXT_LIMITS,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { namedInputs, type Picture } from '../../../scenario/document/story/pictures.ts'
import { library } from '../../../scenario/registry/catalogue.ts'
import type { PictureRun } from '../../../ui/drawing/picture/moment.ts'
import { cachedTrial } from '../../library/cached-runs.ts'
import { slidesOf } from '../../library/slides.ts'
import {
  type RecordedStep,
  type RecordedSteps,
  TeacherPictures,
  textsOf,
  withFileFields,
} from '../step-effects.ts'
import { barLabels, highlightsByKind } from './highlight-kinds.ts'

const PATTERNS_IN_STEP = 16
const PATTERNS_IN_FIGURE = 4
const TRIED_OF_KIND = 4

type Draft = Omit<RecordedStep, 'effects'>

/** One of the lesson's own pictures, and a step that has only its run and range. */
interface Place {
  readonly shown: PictureRun
  readonly step: AnnotatedStep
}

const pictureOf = ({ step, inFile }: Draft): Picture => withFileFields(pictureOfStep(step), inFile)

const canBeTyped = (pattern: string): boolean =>
  pattern.length <= TEXT_LIMITS.value && labelsOf(`x, ${pattern}, x`)[1] === pattern

/** As many of the patterns as a field of the form holds. */
function typed(patterns: readonly string[] = []): string {
  const kept = [...new Set(patterns)].filter(canBeTyped).slice(0, PATTERNS_IN_STEP)
  while (kept.join(', ').length > TEXT_LIMITS.sentence) kept.pop()
  return kept.join(', ')
}

/** The lesson's own picture, as a teacher would copy it. */
function copyOf({ shown, step }: Place): Draft {
  const { figures = [], highlight, show: { machines, messages, ...show } = {} } = shown.step
  const [figure, beside] = figures
  const needsFile = figures.length > 2 || figures.some((name) => name.startsWith('plot:'))
  return {
    step: {
      ...step,
      ...(!needsFile && { figure, beside }),
      highlight: typed(highlight),
      machines: typed(machines),
      messages: typed(messages),
    },
    inFile: { show, ...(needsFile && { figures }) },
  }
}

/** A step for each field of `show`, and for `look`. */
function fieldDrafts({ shown, step: place }: Place): Record<string, Draft> {
  const step = { ...place, figure: 'sequence' }
  const { cards, lanes, topics } = shown.model
  const { message, mark, bar } = highlightsByKind(shown)
  const some = (nodes: typeof cards): string[] =>
    nodes.slice(0, nodes.length > 2 ? 2 : 1).map(({ name }) => name)
  const topic = shown.step.show?.topic ?? [...topics.values()][0]?.[0]
  const messages = typed([message, mark, bar].flatMap((labels) => labels.slice(0, 1)))
  return {
    machines: { step: { ...step, machines: typed(some(cards)) } },
    messages: { step: { ...step, messages } },
    cards: { step: { ...step, hidesCards: true } },
    network: { step: { ...step, hidesNetwork: true } },
    axis: { step: { ...step, isToScale: true } },
    lanes: { step, inFile: { show: { lanes: some(lanes) } } },
    look: { step, inFile: { look: cards.slice(0, 1).map(({ id }) => id) } },
    ...(topic && { topic: { step, inFile: { show: { topic } } } }),
  }
}

async function* fieldSteps(pictures: TeacherPictures, places: readonly Place[]) {
  const done = new Set<string>()
  for (const place of places)
    for (const [field, draft] of Object.entries(fieldDrafts(place))) {
      if (done.has(field)) continue
      const effects = await pictures.effects(pictureOf(draft), [field])
      if (effects.fields.length === 0 || effects.figures.length === 0) continue
      done.add(field)
      yield { step: { ...draft.step, text: `The field ${field}` }, inFile: draft.inFile, effects }
    }
}

/** Those of the patterns that highlight something in the step. */
async function matching(
  pictures: TeacherPictures,
  step: AnnotatedStep,
  patterns: readonly string[],
) {
  const highlight = [...new Set(patterns)].filter(canBeTyped)
  return (await pictures.effects({ ...pictureOfStep(step), highlight })).highlights
}

const observed = async (pictures: TeacherPictures, draft: Draft): Promise<RecordedStep> => ({
  ...draft,
  effects: await pictures.effects(pictureOf(draft)),
})

/** A step for each figure, which highlights labels from all over it. */
async function* figureSteps(pictures: TeacherPictures, places: readonly Place[]) {
  const done = new Set<string>()
  for (const place of places)
    for (const figure of ['topology', ...place.shown.model.figures.keys()]) {
      if (done.has(figure)) continue
      const hidesCards = figure !== 'topology'
      const step = { ...place.step, text: `The figure ${figure}`, figure, hidesCards }
      const { panels } = await pictures.draw(pictureOfStep(step))
      const labels = await matching(pictures, step, textsOf(panels))
      const stride = Math.ceil(labels.length / PATTERNS_IN_FIGURE)
      const highlight = typed(labels.filter((_, i) => i % stride === 0))
      const recorded = await observed(pictures, { step: { ...step, highlight } })
      if (recorded.effects.figures.length === 0) continue
      done.add(figure)
      yield recorded
    }
}

/** Steps that together have every kind of highlight that the lesson's instants allow. */
async function* highlightSteps(pictures: TeacherPictures, places: readonly Place[]) {
  const done = new Set<string>()
  for (const place of places) {
    const step = { ...place.step, figure: 'sequence' }
    const open = Object.entries(highlightsByKind(place.shown)).filter(([kind]) => !done.has(kind))
    const tried = open.flatMap(([, patterns]) => [...new Set(patterns)].slice(0, TRIED_OF_KIND))
    const matched = await matching(pictures, step, tried)
    const chosen = open.map(([, patterns]) => patterns.find((each) => matched.includes(each)) ?? '')
    const highlight = typed(chosen)
    if (highlight === '') continue
    const { effects } = await observed(pictures, { step: { ...step, highlight } })
    const kinds = open.flatMap(([kind], i) => (effects.highlights.includes(chosen[i]) ? kind : []))
    for (const kind of kinds) done.add(kind)
    yield { step: { ...step, highlight, text: `Highlights: ${kinds.join(', ')}` }, effects }
  }
}

/** Steps on the Timeline that highlight transactions and groups. Only a file can have a comma in a label. */
async function* barSteps(pictures: TeacherPictures, places: readonly Place[]) {
  const done = new Set<string>()
  for (const place of places) {
    const labels = [...new Set(barLabels(place.shown))].filter((label) => !done.has(label))
    if (labels.length === 0) continue
    const step = { ...place.step, text: 'Bars', hidesCards: true, hidesNetwork: true }
    const inFile = { tab: 'timeline', highlight: labels.slice(-PATTERNS_IN_STEP) } as const
    const { effects } = await observed(pictures, { step, inFile })
    for (const label of effects.highlights) done.add(label)
    if (effects.highlights.length > 0)
      yield { step, inFile: { ...inFile, highlight: effects.highlights }, effects }
  }
}

async function stepsFor(lesson: ScenarioDocument): Promise<RecordedSteps[]> {
  const shownRuns = (await slidesOf(lesson)).flatMap(({ name, runs }) =>
    runs.map((shown) => ({ name, shown })),
  )
  const traceOf = (given: object) => cachedTrial(lesson, given).trace
  const inputs = [
    defaultInputs(lesson),
    ...(lesson.runs ?? []).map(({ id }) => namedInputs(lesson, id)),
  ]
  const places = shownRuns.flatMap(({ name, shown }): Place[] => {
    const run = inputs.findIndex((each) => traceOf(each) === shown.model.trace)
    const range = { time: shown.cursor.time, from: shown.step.first?.time }
    return run < 0 ? [] : [{ shown, step: { title: '', text: `As in ${name}`, run, ...range } }]
  })
  const runs = inputs.map(({ parameters, seed, interventions }) => ({
    title: '',
    switches: parameters,
    seed,
    interventions,
  }))
  const named = runs.map((run, i) => ({ ...run, id: runId(i), overrides: run.switches }))
  const pictures = new TeacherPictures(lesson, { ...lesson, runs: named, takeaway: undefined })
  const steps: RecordedStep[] = []
  const known = new Set<string>()
  for (const place of places) {
    const copy = await observed(pictures, copyOf(place))
    const before = known.size
    for (const [kind, names] of Object.entries(copy.effects))
      for (const name of names) known.add(`${kind} ${name}`)
    if (known.size > before) steps.push(copy)
  }
  // Later pictures have more in them.
  const latestFirst = places.toReversed()
  for (const source of [figureSteps, highlightSteps, barSteps])
    for await (const step of source(pictures, latestFirst)) steps.push(step)
  for await (const step of fieldSteps(pictures, places)) steps.push(step)
  const fingerprints = inputs.map((each) => cachedTrial(lesson, each).summary.fingerprint)
  const { id: scenario, revision } = lesson
  const entries: RecordedSteps[] = []
  while (steps.length > 0)
    entries.push({
      format: FORMAT,
      scenario,
      revision,
      runs,
      fingerprints,
      steps: steps.splice(0, LIMITS.storySteps),
    })
  return entries
}

export async function recordTeacherSteps(): Promise<RecordedSteps[]> {
  const entries: RecordedSteps[] = []
  for (const lesson of library) entries.push(...(await stepsFor(lesson)))
  return entries
}
