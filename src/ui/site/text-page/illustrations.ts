/** Chooses the pictures of a page of text. Slides may repeat a picture, but a reader still has the earlier one. */
import { answerAnchor, stepAnchor } from '../../../scenario/document/story/lesson-prose.ts'
import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import { drawsRules } from '../../drawing/picture/draws-rules.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { type Panel, type PictureSize, sceneOf } from '../../drawing/picture/scene.ts'
import type { AppState } from '../../store/app-state.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { stepHere } from '../../store/story/steps.ts'
import type { WalkedLesson } from '../../teaching/share/walk-lesson.ts'
import { withCharts } from '../../views/timeline/page-charts.ts'

const WIDE = { width: 840, height: 600 }

/** A step, an answer or the takeaway. */
interface Section {
  readonly state: AppState
  readonly anchor: string
  /** Where a link to it leads. A browser unfolds an answer only for an anchor inside it. */
  readonly landing: string
  /** As in “the picture of step 3”. */
  readonly name: string
}

export interface Picture {
  readonly runs: readonly PictureRun[]
  readonly size: PictureSize
  readonly panels: readonly Panel[]
}

export interface Illustration extends Section {
  /** A step that shows only the rules has none, because the page lists them as text. */
  readonly picture: Picture | undefined
  /** The earlier section that has this picture. */
  readonly sameAs: Section | undefined
}

const unfolded = (state: AppState, anchor: string, name: string): Section => ({
  state,
  anchor,
  landing: anchor,
  name,
})

function sectionsOf({ steps, end }: WalkedLesson): Section[] {
  const ofSteps = steps.flatMap(({ number, state, answer }): Section[] => {
    const id = stepHere(state)?.id
    const step = unfolded(state, stepAnchor(id), `step ${number}`)
    const [anchor, name] = [answerAnchor(id), `the answer to step ${number}`]
    return answer ? [step, { state: answer, anchor, landing: `open-${anchor}`, name }] : [step]
  })
  return [...ofSteps, unfolded(end, 'takeaway', 'the takeaway')]
}

function withoutRules(run: PictureRun): PictureRun[] {
  if (!run.step || !drawsRules([run])) return [run]
  const figures = run.step.figures?.filter((name) => name !== RULES_FIGURE) ?? []
  return figures.length > 0 ? [{ ...run, step: { ...run.step, figures } }] : []
}

const withoutHighlights = (run: PictureRun): PictureRun =>
  run.step ? { ...run, step: { ...run.step, highlight: [], reserved: [], look: undefined } } : run

const shapesOf = (panels: readonly Panel[]): string =>
  JSON.stringify(panels.map(({ sketch }) => sketch.shapes))

export function illustrationsOf(lesson: WalkedLesson): Illustration[] {
  const drawn: (Section & { readonly shapes: string; readonly unmarked: string })[] = []
  const isUnfolded = ({ anchor, landing }: Section): boolean => anchor === landing
  return sectionsOf(lesson).map((section) => {
    const { state } = section
    const onScreen = pictureRuns(state)
    const runs = withCharts(state, onScreen.flatMap(withoutRules))
    if (runs.length === 0) return { ...section, picture: undefined, sameAs: undefined }
    const panels = sceneOf(runs, undefined, WIDE)
    const shapes = shapesOf(panels)
    const unmarked = shapesOf(sceneOf(runs.map(withoutHighlights), undefined, WIDE))
    const inView = drawn.filter(isUnfolded)
    // A step's caption needs its highlights or a picture nearby, whereas a summary may point far back, also into an answer.
    const isSummary = state === lesson.end || drawsRules(onScreen)
    const near = isSummary ? [...inView, ...drawn] : inView.slice(-1)
    const sameAs =
      near.find((each) => each.unmarked === unmarked) ??
      inView.find((each) => each.shapes === shapes)
    if (!sameAs) drawn.push({ ...section, shapes, unmarked })
    return { ...section, picture: { runs, size: WIDE, panels }, sameAs }
  })
}
