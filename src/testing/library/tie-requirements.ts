/** Steps through a lesson in the page's store, and compares its ties and keywords with the runs. */

import { compareCursors } from '../../analysis/cursors.ts'
import { keywordTones } from '../../analysis/lesson/keyword-tone.ts'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import type { AppState } from '../../ui/store/app-state.ts'
import { answerHere } from '../../ui/store/modes/mode.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { stepHere } from '../../ui/store/story/steps.ts'
import { tiedEventsHere, voiceHere } from '../../ui/store/story/voice.ts'
import { testPage } from '../page/page.ts'
import { cachedWalk } from './lesson-walk.ts'
import { SLIDE_SIZES } from './slides.ts'

export const hasVoice = ({ story, predictions }: ScenarioDocument): boolean =>
  [...story, ...predictions.map(({ reveal }) => reveal)].some(
    (each) => each?.ties || each?.keywords,
  )

const litAt = (state: AppState, cursor: Cursor): string[] =>
  sceneOf(pictureRuns({ ...state, cursor }), undefined, SLIDE_SIZES[0]).flatMap(({ sketch }) =>
    sketch.highlights.flatMap(({ matches }) => matches),
  )

/** `state` is at the end of a motion that began at `from`. */
function pageProblems(state: AppState, from: Cursor): string[] {
  const { ties = [], keywords = {} } = voiceHere(state) ?? {}
  const [{ model, step, cursor: to }] = pictureRuns(state)
  const [found, events] = [stepCursors(model.trace, ties), tiedEventsHere(state)]
  const ms = ({ time }: Cursor): string => `${time / 1e6} ms`
  const ofTies = ties.flatMap(({ sentence, highlight = [] }, i) => {
    const [event, previous] = [found[i], found[i - 1]]
    const name = `the event of “${sentence}”`
    if (!event) return `${name} does not occur`
    if (compareCursors(event, from) <= 0 || event.time > to.time)
      return `${name} is at ${ms(event)}, outside the motion from ${ms(from)} to ${ms(to)}`
    if (previous && compareCursors(event, previous) < 0) return `${name} precedes the previous one`
    if (!events[i]) return []
    const lit = litAt(state, events[i])
    return highlight
      .filter((pattern) => !lit.includes(pattern))
      .map((pattern) => `“${pattern}” lights up nothing at ${name}`)
  })
  const tones = keywordTones(model, Object.values(keywords), step.figures ?? [], to)
  const ofKeywords = Object.entries(keywords)
    .filter((_, i) => !tones[i])
    .map(([word, pattern]) => `nothing labelled “${pattern}” gives “${word}” a colour`)
  return [...ofTies, ...ofKeywords]
}

/** Only Play moves through the first step. */
async function startOfFirstMotion(document: ScenarioDocument): Promise<Cursor | undefined> {
  const { state, open } = testPage()
  await open(document)
  const { play, pinned } = state()
  play()
  const { approach } = state()
  play(false)
  return approach?.storyStep === pinned ? approach.from : undefined
}

export async function tieProblems(document: ScenarioDocument): Promise<string[]> {
  const { stops } = await cachedWalk(document)
  const start = voiceHere(stops[0].state)?.ties && (await startOfFirstMotion(document))
  return stops.slice(0, -1).flatMap(({ state, approaches }, i) => {
    const name = `${stepHere(state)?.id}${answerHere(state) ? ' (answer)' : ''}`
    const from = i === 0 ? start : approaches[0]?.from
    return pageProblems(state, from ?? state.cursor).map((each) => `${name}: ${each}`)
  })
}
