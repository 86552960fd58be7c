/** Chooses the pictures of a page of text. Slides may repeat a picture, but a reader still has the earlier one. */
import { answerAnchor, stepAnchor } from '../../document/story/lesson-prose.ts'
import { RULES_FIGURE } from '../../trace/run-rules.ts'
import { drawsRules } from '../picture/draws-rules.ts'
import type { PictureRun } from '../picture/moment.ts'
import { sceneOf } from '../picture/scene.ts'
import type { WalkedLesson } from '../share/walk-lesson.ts'
import type { AppState } from '../store/app-state.ts'
import { pictureRuns } from '../store/pictures/step-focus.ts'
import { stepHere } from '../store/story/steps.ts'
import { withCharts } from '../timeline/page-charts.ts'

export const WIDE = { width: 840, height: 600 }

/** A step, an answer or the takeaway. */
interface Section {
  readonly state: AppState
  readonly anchor: string
  /** As in “the picture of step 3”. */
  readonly name: string
}

export interface Illustration extends Section {
  readonly runs: readonly PictureRun[]
  /** The earlier section that has this picture. */
  readonly sameAs: Section | undefined
}

function sectionsOf({ steps, end }: WalkedLesson): Section[] {
  const ofSteps = steps.flatMap(({ number, state, answer }): Section[] => {
    const id = stepHere(state)?.id
    const step = { state, anchor: stepAnchor(id), name: `step ${number}` }
    return answer
      ? [step, { state: answer, anchor: answerAnchor(id), name: `the answer to step ${number}` }]
      : [step]
  })
  return [...ofSteps, { state: end, anchor: 'takeaway', name: 'the takeaway' }]
}

/** The page lists the rules as text, so the picture has the step's other figures, or else the run's usual one. */
function withoutRules(run: PictureRun): PictureRun {
  if (!run.step || !drawsRules([run])) return run
  const others = run.step.figures?.filter((name) => name !== RULES_FIGURE) ?? []
  return { ...run, step: { ...run.step, figures: others } }
}

/** It is equal for two pictures that differ only in what they highlight. */
function drawingOf(runs: readonly PictureRun[]): string {
  const unmarked = runs.map((run) =>
    run.step
      ? { ...run, step: { ...run.step, highlight: [], reserved: [], look: undefined } }
      : run,
  )
  return JSON.stringify(sceneOf(unmarked, undefined, WIDE).map(({ sketch }) => sketch.shapes))
}

export function illustrationsOf(lesson: WalkedLesson): Illustration[] {
  const drawn: (Section & { readonly drawing: string })[] = []
  return sectionsOf(lesson).map((section) => {
    const { state } = section
    const onScreen = pictureRuns(state)
    const runs = withCharts(state, onScreen.map(withoutRules))
    const drawing = drawingOf(runs)
    // A step's caption needs its picture nearby, whereas a summary may point far back.
    const isSummary = state === lesson.end || drawsRules(onScreen)
    const sameAs = drawn.slice(isSummary ? 0 : -1).find((each) => each.drawing === drawing)
    // A link cannot lead to a picture in a folded answer.
    const isFolded = lesson.steps.some(({ answer }) => answer === state)
    if (!sameAs && !isFolded) drawn.push({ ...section, drawing })
    return { ...section, runs, sameAs }
  })
}
