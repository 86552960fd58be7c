/** Compares the part of a picture that its author chooses for a phone with what the page's text points at. */

import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { PicturePart } from '../../scenario/document/story/pictures.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import { panelsOfPart } from '../../ui/drawing/picture/picture-part.ts'
import type { Panel } from '../../ui/drawing/picture/scene.ts'
import type { AppState } from '../../ui/store/app-state.ts'
import { answerHere } from '../../ui/store/modes/mode.ts'
import { phonePartHere } from '../../ui/store/pictures/phone-part.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { pageHere } from '../../ui/store/story/steps.ts'
import { tiedEventsHere } from '../../ui/store/story/voice.ts'
import { withChart } from '../../ui/views/timeline/still-chart.ts'
import { cachedWalk } from './lesson-walk.ts'
import { phonePanels } from './slides.ts'

export const countPhoneChoices = ({ story, predictions, takeaway }: ScenarioDocument): number =>
  [...story, ...predictions.map(({ reveal }) => reveal), takeaway].filter((page) => page?.onPhone)
    .length

const litIn = (panels: readonly Panel[]): string[] =>
  panels.flatMap(({ sketch }) => sketch.highlights.flatMap(({ matches }) => matches))

const panelsAt = (state: AppState, cursor: Cursor): readonly Panel[] =>
  phonePanels({ runs: pictureRuns({ ...state, cursor }).map((run) => withChart(run)) })

/** Whatever is highlighted as a tied sentence appears, or when the page rests, must be highlighted in the part too. */
export function phonePartProblems(state: AppState, part: PicturePart): string[] {
  const atRest = panelsAt(state, state.cursor)
  if (panelsOfPart(atRest, part).length === atRest.length) return ['the picture has no two parts']
  const atTies = tiedEventsHere(state).flatMap((cursor) =>
    cursor ? [panelsAt(state, cursor)] : [],
  )
  const leftOut = [...atTies, atRest].flatMap((panels) => {
    const kept = litIn(panelsOfPart(panels, part))
    return litIn(panels).filter((pattern) => !kept.includes(pattern))
  })
  return [...new Set(leftOut)].map((pattern) => `“${pattern}” is not among the ${part}`)
}

/** The problems of each page that has a choice, by the page's name. */
export async function problemsOfPhoneChoices(
  document: ScenarioDocument,
): Promise<Record<string, string[]>> {
  const { stops } = await cachedWalk(document)
  return Object.fromEntries(
    stops.flatMap(({ state }) => {
      const part = phonePartHere(state)
      const name = `${pageHere(state)}${answerHere(state) ? ' (answer)' : ''}`
      return part ? [[name, phonePartProblems(state, part)]] : []
    }),
  )
}
