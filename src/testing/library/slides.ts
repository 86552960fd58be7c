import { BEGIN, compareCursors } from '../../analysis/cursors.ts'
import { resultsFor } from '../../analysis/story/observed.ts'
import { fillKnownSentences } from '../../analysis/story/placeholders.ts'
import { answerOf } from '../../analysis/story/predictions.ts'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import type { Prediction, ScenarioDocument } from '../../scenario/document/document.ts'
import { activeSteps } from '../../scenario/document/story/active-steps.ts'
import {
  answerPicture,
  comparedPicture,
  namedInputs,
  type Picture,
  placesIn,
  stepPicture,
  takeawayPicture,
} from '../../scenario/document/story/pictures.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { stepOfPicture, withSecondRun } from '../../ui/drawing/picture/composition.ts'
import { keptSize } from '../../ui/drawing/picture/kept-size.ts'
import { sizeBeforeZoom } from '../../ui/drawing/picture/legible-height.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import type { PictureRun } from '../../ui/drawing/picture/moment.ts'
import { type Panel, scaleFor, sceneOf } from '../../ui/drawing/picture/scene.ts'
import { withChart } from '../../ui/views/timeline/still-chart.ts'
import { labelProblems } from '../audit/labels.ts'
import type { Trial } from '../runs/trial.ts'
import { cachedPlots, cachedTrial } from './cached-runs.ts'

export interface Slide {
  readonly name: string
  readonly title: string
  readonly text: string
  readonly run: Trial
  readonly picture: Picture
  readonly runs: readonly PictureRun[]
}

/** The picture's size on a laptop and on a projector. */
export const SLIDE_SIZES = [
  { width: 1006, height: 618 },
  { width: 870, height: 591 },
]

export const inputsOf = (document: ScenarioDocument, run?: string | null): Partial<RunInputs> =>
  run ? namedInputs(document, run) : {}

export const askedInputsOf = (
  document: ScenarioDocument,
  { run, overrides = {}, interventions = [] }: Prediction,
): Partial<RunInputs> =>
  run ? namedInputs(document, run) : { parameters: overrides, interventions }

export async function slideOf(
  document: ScenarioDocument,
  words: Pick<Slide, 'name' | 'title' | 'text'>,
  picture: Picture,
  inputs = inputsOf(document, picture.run),
): Promise<Slide> {
  const run = cachedTrial(document, inputs)
  const model = await loadLessonModel(run)
  const second = comparedPicture(picture)
  const other =
    second && (await loadLessonModel(cachedTrial(document, inputsOf(document, second.run))))
  for (const [each, its] of [
    [picture, model],
    [second, other],
  ] as const) {
    if (!each || !its) continue
    const [from, to] = stepCursors(its.trace, [{ at: each.from ?? each.at }, each])
    if (!from || !to || from.time > to.time)
      throw new Error(
        `${words.name}: ${!to ? '"at" does not occur' : '"from" does not occur before "at"'} in the run ${each.run ?? 'with defaults'}.`,
      )
    const [history] = each.historyFrom ? stepCursors(its.trace, [{ at: each.historyFrom }]) : [from]
    if (!history || history.time > from.time)
      throw new Error(`${words.name}: "historyFrom" does not occur before "from".`)
  }
  const to = stepCursors(run.trace, [picture])[0] ?? BEGIN
  const from = picture.run
    ? undefined
    : stepCursors(run.trace, placesIn(document, activeSteps(document))).findLast(
        (each) => each && compareCursors(each, to) < 0,
      )
  const step = { ...stepOfPicture(document, picture, model, to), from }
  const values = {
    metrics: run.summary.metrics,
    metricsOf: (id: string) => cachedTrial(document, namedInputs(document, id)).summary.metrics,
    named: document.metrics,
    switches: document.switches,
    turned: inputs.parameters ?? {},
    rules: model.setup.rules,
  }
  return {
    ...words,
    text: words.text.replace(/.+/g, (paragraph) => fillKnownSentences(paragraph, values)),
    run,
    picture,
    runs: withSecondRun(document, picture, { model, cursor: to, step }, other).map((each) => ({
      ...withChart(each),
      plots: cachedPlots(document, each.step?.figures),
    })),
  }
}

export async function slidesOf(document: ScenarioDocument): Promise<Slide[]> {
  const slides: Slide[] = []
  for (const step of activeSteps(document)) {
    const question = document.predictions.find(({ id }) => id === step.ask)
    const asked = question
      ? [question.question, ...question.choices.map(({ text }, i) => `${i + 1}. ${text}`)]
      : []
    const words = { name: step.id, title: step.title, text: [step.text, ...asked].join('\n\n') }
    slides.push(await slideOf(document, words, stepPicture(document, step)))
    if (!question) continue
    const inputs = askedInputsOf(document, question)
    const run = cachedTrial(document, inputs)
    const { choice } = answerOf(question, resultsFor(question, run, run.summary.metrics))
    const title = `The answer${choice === null ? '' : `: ${question.choices[choice]?.text}`}`
    const picture = answerPicture(document, step, question)
    slides.push(
      await slideOf(
        document,
        { name: `answer to ${question.id}`, title, text: question.because ?? '' },
        picture,
        inputs,
      ),
    )
  }
  const last = takeawayPicture(document)
  const { title = 'Takeaway', text = '' } = document.takeaway ?? {}
  if (last) slides.push(await slideOf(document, { name: 'takeaway', title, text }, last))
  return slides
}

/** The least size of the picture on the narrowest phone, of 360×640. */
const PHONE = { width: 360, height: 302 }

export function phonePanels({ runs }: Pick<Slide, 'runs'>, least = PHONE): readonly Panel[] {
  const size = keptSize(runs, { ...least, shrinks: true })
  return sceneOf(runs, undefined, sizeBeforeZoom(size, scaleFor(size)))
}

/** A phone's picture lacks nothing either. Only a projector sets a least scale for a figure that is drawn whole. */
export function phoneProblems({ runs }: Pick<Slide, 'runs'>): string[] {
  return slideProblems({ runs }, phonePanels({ runs }))
    .filter((problem) => !problem.startsWith('figure too large'))
    .map((problem) => `${problem} on a phone`)
}

export function slideProblems({ runs }: Pick<Slide, 'runs'>, panels: readonly Panel[]): string[] {
  const ofRun = ({ model, step, plots }: PictureRun, i: number): string[] => {
    const matched = panels
      .filter(({ comparedRun }) => comparedRun === i + 1)
      .flatMap(({ sketch }) => sketch.highlights.flatMap(({ matches }) => matches))
    const known = ['sequence', 'topology', ...model.figures.keys(), ...(plots?.keys() ?? [])]
    return [
      ...(step?.highlight ?? [])
        .filter((each) => !matched.includes(each))
        .map((each) => `highlight missing: "${each}"`),
      ...(step?.figures ?? [])
        .filter((each) => !known.includes(each))
        .map((each) => `unknown figure: "${each}"`),
    ]
  }
  const unfit = panels.flatMap(({ sketch }) => sketch.problems)
  return [...new Set([...unfit, ...panels.flatMap(labelProblems), ...runs.flatMap(ofRun)])]
}
