/** The picture on screen as a file that needs no style sheet. */
import type { ReactElement } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { instantsNote, lineText, RESULT_WORDS } from '../../what-if/results/window-list.ts'
import { LessonSvg } from '../picture/lesson-svg.tsx'
import { loadLessonModel } from '../picture/load-model.ts'
import { plainWords } from '../picture/words/words.ts'
import type { AppState, RunView } from '../store/app-state.ts'
import { isMapping, mapLines, showsMap } from '../store/changes/what-if.ts'
import { withCauses } from '../store/pictures/experiment-focus.ts'
import { loadPlotsHere, pictureRuns, secondRunOf } from '../store/pictures/step-focus.ts'
import { tabHere } from '../store/pictures/tab.ts'
import { KIND_QUESTIONS } from '../what-if/kinds.ts'
import { copyOfScreen } from './screen-copy.ts'

const SIZE = { width: 1000, height: 660 }
const PNG_SCALE = 2

/** Draws a picture outside the page. */
export function renderOffPage(picture: ReactElement): Element {
  const holder = document.createElement('div')
  const root = createRoot(holder)
  flushSync(() => root.render(picture))
  const svg = holder.firstElementChild?.cloneNode(true) as Element
  root.unmount()
  return svg
}

/** The Diagram is drawn again, so that its file has the same size on every screen. */
async function diagramOf(state: AppState, run: RunView): Promise<Element> {
  for (const each of [run, secondRunOf(state)]) if (each) await loadLessonModel(each)
  await loadPlotsHere(state)
  const runs = withCauses(state, pictureRuns(state))
  const size = { ...SIZE, height: SIZE.height * (state.other ? runs.length : 1) }
  return renderOffPage(
    <LessonSvg
      runs={runs}
      size={size}
      event={state.chosenEvent ?? undefined}
      describe={plainWords}
    />,
  )
}

/** The list beside the map explains its numbers, so the file needs it too. */
function mapOf(state: AppState): Element {
  // A narrow band has no room for its word, so the key has that too.
  const key = mapLines(state).map((line) =>
    line.label === RESULT_WORDS[line.result] ? lineText(line) : `${lineText(line)}: ${line.label}`,
  )
  const note = instantsNote(mapLines(state))
  if (note) key.push(note)
  if (isMapping(state)) key.push('Some faults have not been tried yet.')
  return copyOfScreen(KIND_QUESTIONS[state.whatIf.kind], key)
}

async function pictureOf(state: AppState, run: RunView): Promise<Element> {
  if (showsMap(state)) return mapOf(state)
  const showsDetails = state.pane === 'run' && state.figure === null
  const isZoomed = !!(state.diagramZoom ?? state.enlargement)
  const isTimed = ['timeline', 'wire'].includes(tabHere(state))
  return isTimed || showsDetails || isZoomed ? copyOfScreen() : diagramOf(state, run)
}

export async function pictureSvg(state: AppState, run: RunView): Promise<Blob> {
  return svgFile(await pictureOf(state, run), document.documentElement)
}

/** The file has the colours that apply to the element `themed`. */
export function svgFile(svg: Element, themed: Element): Blob {
  resolveColours(svg, getComputedStyle(themed))
  // A user's label may hold characters that XML forbids.
  const text = new XMLSerializer()
    .serializeToString(svg)
    .replace(/[\p{Cc}\p{Cs}\ufffe\uffff]/gu, ' ')
  return new Blob([text], { type: 'image/svg+xml' })
}

/** Office programs and drawing tools do not know CSS variables. */
function resolveColours(svg: Element, theme: CSSStyleDeclaration): void {
  for (const name of ['fill', 'stroke'])
    for (const element of svg.querySelectorAll(`[${name}^="var("]`)) {
      const token = element.getAttribute(name)?.slice('var('.length, -1) ?? ''
      element.setAttribute(name, theme.getPropertyValue(token).trim())
    }
}

export async function toPng(svg: Blob): Promise<Blob> {
  const image = new Image()
  // A data address leaves the canvas readable in a page without an origin, too.
  image.src = `data:image/svg+xml,${encodeURIComponent(await svg.text())}`
  await image.decode()
  const canvas = document.createElement('canvas')
  canvas.width = image.width * PNG_SCALE
  canvas.height = image.height * PNG_SCALE
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
  const png = await new Promise<Blob | null>((done) => canvas.toBlob(done))
  if (!png) throw new Error('The browser could not encode the PNG. Save as SVG instead.')
  return png
}
