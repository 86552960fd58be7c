/** What the fields of a teacher's step do to its picture, in terms that do not depend on the picture's look. */
import { nowAt } from '../../analysis/lesson/figure.ts'
import { Highlights } from '../../analysis/lesson/highlights.ts'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import { applyAnnotation } from '../../scenario/document/annotation/annotation.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { AnnotatedStep, Annotation } from '../../scenario/document/schema/annotation-schema.ts'
import { namedInputs, type Picture } from '../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { withCurrentLabels } from '../../scenario/upgrade/former-labels.ts'
import { upgradeAnnotation } from '../../sharing/upgrade/annotation.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { stepOfPicture } from '../../ui/drawing/picture/composition.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import type { PictureRun } from '../../ui/drawing/picture/moment.ts'
import { type Panel, sceneOf } from '../../ui/drawing/picture/scene.ts'
import { withChart } from '../../ui/views/timeline/still-chart.ts'
import { cachedPlots, cachedTrial, cacheForRun } from '../library/cached-runs.ts'
import type { Trial } from '../runs/trial.ts'

export interface Effects {
  /** The figures that are drawn. */
  readonly figures: readonly string[]
  /** The patterns that highlight something. */
  readonly highlights: readonly string[]
  /** The patterns of the message filter for which something is drawn. */
  readonly messages: readonly string[]
  /** Fields of `show`, and `look`, without which the picture would differ. */
  readonly fields: readonly string[]
}

export interface RecordedStep {
  readonly step: AnnotatedStep
  /** Fields that a scenario file can have, but the page's form cannot. */
  readonly inFile?: Partial<Picture>
  readonly effects: Effects
}

/** An entry of the corpus: a teacher's steps over the runs of one lesson. */
export interface RecordedSteps {
  /** As an annotation stores it. */
  readonly format?: number
  readonly scenario: string
  readonly revision: number
  readonly runs: NonNullable<Annotation['runs']>
  /** For each run. */
  readonly fingerprints: readonly string[]
  readonly steps: readonly RecordedStep[]
}

export interface Drawing {
  readonly run: PictureRun
  readonly panels: readonly Panel[]
}

/** Large, so that little is left out for lack of room. */
const SIZE = { width: 1200, height: 900 }

export const withFileFields = (picture: Picture, inFile: Partial<Picture> = {}): Picture => ({
  ...picture,
  ...inFile,
  show: { ...picture.show, ...inFile.show },
})

/** The lesson that a corpus entry's steps make of a library lesson. */
export function teachersDocument(
  lesson: ScenarioDocument,
  { format, runs, steps }: RecordedSteps,
): ScenarioDocument {
  const stored = { format, title: '', takeaway: '', runs, steps: steps.map(({ step }) => step) }
  const load = applyAnnotation(lesson, upgradeAnnotation(stored, defaultInputs(lesson), undefined))
  if (!load.ok) throw new Error(load.sentence)
  const file = withCurrentLabels(
    { ...lesson, story: steps.map(({ inFile }) => inFile) },
    format ?? 1,
  )
  const story = load.document.story.map((step, i) => ({
    ...step,
    ...withFileFields(step, file.story[i]),
  }))
  return { ...load.document, story }
}

/** The fields that decide what a picture shows in its run. Several releases have stored the same ones, with other words. */
export function pictureKey(picture: Picture): string {
  const { at, from, historyFrom, tab, figure, figures, highlight, look, show, inside } = picture
  const ties = picture.ties?.map((tie) => [tie.at, tie.highlight])
  const range = [at, from, historyFrom]
  return JSON.stringify([range, tab, figure, figures, highlight, look, show, inside, ties])
}

/** Draws the steps of a teacher's document. Its runs are the lesson's, so other tests have made them already. */
export class TeacherPictures {
  private readonly lesson: ScenarioDocument
  private readonly own: ScenarioDocument

  constructor(lesson: ScenarioDocument, own: ScenarioDocument) {
    this.lesson = lesson
    this.own = own
  }

  inputs({ run }: Picture): Partial<RunInputs> {
    return run ? namedInputs(this.own, run) : {}
  }

  trial(picture: Picture): Trial {
    return cachedTrial(this.lesson, this.inputs(picture))
  }

  /** At its end, or else at the cursor of one of its ties. */
  draw(picture: Picture, inputs = this.inputs(picture), tied?: Cursor): Promise<Drawing> {
    const key = JSON.stringify([pictureKey(picture), this.own.view?.figure, tied])
    return cacheForRun(this.lesson, inputs, key, async () => {
      const model = await loadLessonModel(cachedTrial(this.lesson, inputs))
      const [end] = stepCursors(model.trace, [picture])
      if (!end) throw new Error(`The run ends before ${JSON.stringify(picture.at)}.`)
      const cursor = tied ?? end
      // Without the story, the other steps reserve no room for their machines.
      const step = stepOfPicture({ ...this.own, story: [] }, picture, model, end, cursor)
      // A saved copy has its lesson's sweeps, which are slow to make.
      const plots = cachedPlots(libraryDocument(this.lesson.id) ?? this.lesson, step.figures)
      const run = { model, cursor, step, plots }
      // The page draws a teacher's steps to scale.
      const drawn =
        picture.tab === 'timeline' ? withChart(run, picture.tab, { isToScale: true }) : run
      return { run, panels: sceneOf([drawn], undefined, SIZE) }
    })
  }

  /** Only the given `fields` are tried, because each costs another picture. */
  async effects(picture: Picture, fields: readonly string[] = []): Promise<Effects> {
    const drawing = await this.draw(picture)
    const effective: string[] = []
    for (const field of fields) {
      const without =
        field === 'look' ? { look: [] } : { show: { ...picture.show, [field]: undefined } }
      const other = await this.draw({ ...picture, ...without })
      if (textsOf(drawing.panels).length > 0 && contentOf(other) !== contentOf(drawing))
        effective.push(field)
    }
    const matched = drawing.panels.flatMap(({ sketch }) =>
      sketch.highlights.flatMap(({ matches }) => matches),
    )
    return {
      figures: (drawing.run.step?.figures ?? []).filter((name) => hasFigure(drawing, name)),
      highlights: (picture.highlight ?? []).filter((pattern) => matched.includes(pattern)),
      messages: drawnMessages(drawing, picture.show?.messages ?? []),
      fields: effective,
    }
  }
}

/** A diagram's footnotes are part of it, although the page shows only their mark. */
const contentOf = ({ panels }: Drawing): string =>
  JSON.stringify(
    panels.map(({ sketch }) => [
      sketch.shapes,
      sketch.targets.flatMap(({ printed }) => printed ?? []),
    ]),
  )

export const textsOf = (panels: readonly Panel[]): string[] =>
  panels.flatMap(({ sketch }) =>
    sketch.shapes.flatMap((shape) => (shape.type === 'text' ? shape.full : [])),
  )

function hasFigure({ run: { model, cursor, plots }, panels }: Drawing, name: string): boolean {
  if (name === 'sequence') return panels.some(({ sketch }) => sketch.events.size > 0)
  if (name === 'topology')
    return panels.some(({ sketch }) => sketch.targets.some(({ type }) => type === 'machine'))
  const now = nowAt(model.trace.prefix(cursor), cursor.time, cursor.time)
  const title = (plots?.get(name) ?? model.figures.get(name)?.(now))?.title
  return textsOf(panels.filter((panel) => panel.name === title)).some((text) => text !== title)
}

function drawnMessages({ run: { model }, panels }: Drawing, patterns: readonly string[]): string[] {
  if (patterns.length === 0) return []
  const records = new Set(
    panels.flatMap(({ sketch }) => [...sketch.events.values()].map(({ record }) => record)),
  )
  const filter = new Highlights(patterns, { ...model, cards: [], lanes: [] })
  const matched = model.unfolded.all.flatMap((item) =>
    records.has(item.at) ? filter.ofItem(item, 0) : [],
  )
  return patterns.filter((pattern) => matched.includes(pattern))
}
