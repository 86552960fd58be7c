/** Draws the picture of a slide. A deck is white, whatever the page's theme is. */

import type { History } from '../../../../analysis/lesson/picture-mode.ts'
import { LessonSvg } from '../../../drawing/picture/lesson-svg.tsx'
import type { PictureRun } from '../../../drawing/picture/moment.ts'
import { plainWords } from '../../../drawing/picture/words/words.ts'
import type { AppState } from '../../../store/app-state.ts'
import { withCauses } from '../../../store/pictures/experiment-focus.ts'
import { loadPlotsHere, pictureRuns } from '../../../store/pictures/step-focus.ts'
import { withCharts } from '../../../views/timeline/page-charts.ts'
import { figureSvg } from '../figure/figure-svg.tsx'
import type { Figure } from '../figure/fitted-figure.ts'
import { svgFile, toPng } from '../picture-file.ts'
import { renderOffPage } from '../render-off-page.ts'
import type { SlidePicture } from './slide.ts'

/** The picture's size in Present on a screen of 1280 × 720 pixels, for which the lessons are laid out. */
export const PICTURE_SIZE = { width: 840, height: 600 }

/** Calls `read` with an element that has the colours of the light theme. */
function inLightTheme<T>(read: (themed: HTMLElement) => T): T {
  const themed = document.body.appendChild(document.createElement('div'))
  themed.dataset.theme = 'light'
  // A contrast theme of the system would replace the colours that are read here.
  themed.style.forcedColorAdjust = 'none'
  try {
    return read(themed)
  } finally {
    themed.remove()
  }
}

/** A colour of the light theme, as six hexadecimal digits. */
export const colourOf = (token: string): string =>
  inLightTheme((themed) => {
    // The minifier may have shortened the token's value, but a computed colour always has three numbers.
    themed.style.color = `var(--${token})`
    const channels = getComputedStyle(themed).color.match(/\d+/g) ?? []
    return channels.map((each) => Number(each).toString(16).padStart(2, '0')).join('')
  })

function dataAddress(file: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(String(reader.result))
    reader.onerror = () => reject(reader.error)
    reader.readAsDataURL(file)
  })
}

/** A PNG looks the same in every presentation program, which an SVG does not. */
export async function slidePicture(svg: Element, description: string): Promise<SlidePicture> {
  const png = await toPng(inLightTheme((themed) => svgFile(svg, themed)))
  const aspect = Number(svg.getAttribute('width')) / Number(svg.getAttribute('height'))
  return { png: await dataAddress(png), aspect, description }
}

export const drawFigure = (figure: Figure): Promise<SlidePicture> =>
  slidePicture(renderOffPage(figureSvg(figure)), plainWords(figure.panels))

function withStillHistory(run: PictureRun, still: NonNullable<History['still']>): PictureRun {
  const { step } = run
  if (!step?.show?.history) return run
  const history = { ...step.show.history, still }
  return { ...run, step: { ...step, show: { ...step.show, history } } }
}

/** A case's slide lists no events, so it has no numbers. `casePart` is the part of the history that it shows. */
export async function drawDiagram(
  state: AppState,
  casePart?: History['still'],
): Promise<SlidePicture | null> {
  await loadPlotsHere(state)
  const runs = casePart
    ? pictureRuns(state).map((run) => withStillHistory(run, casePart))
    : withCauses(state, pictureRuns(state))
  if (runs.length === 0) return null
  const svg = renderOffPage(
    <LessonSvg runs={withCharts(state, runs)} size={PICTURE_SIZE} describe={plainWords} />,
  )
  return slidePicture(svg, svg.querySelector('desc')?.textContent ?? '')
}
