/** The picture on screen, or a scenario's figure, as a file that needs no style sheet. */
import { forXml } from '../../../base/xml-text.ts'
import { instantsNote, lineText } from '../../../many-runs/what-if/results/window-list.ts'
import { KIND_QUESTIONS } from '../../experimenting/what-if/kinds.ts'
import type { AppState } from '../../store/app-state.ts'
import { isMapping, mapLines, showsMap } from '../../store/changes/what-if.ts'
import { figureSvg } from './figure/figure-svg.tsx'
import { figureHere } from './figure-here.ts'
import { renderOffPage } from './render-off-page.ts'
import { copyOfScreen } from './screen-copy.ts'

const PNG_SCALE = 2

/** The list beside the map explains its numbers, so the file needs it too. */
function mapOf(state: AppState): Element {
  // A narrow band has no room for its word, so the key has that too.
  const key = mapLines(state).map((line) =>
    line.label === line.word ? lineText(line) : `${lineText(line)}: ${line.label}`,
  )
  const note = instantsNote(mapLines(state))
  if (note) key.push(note)
  if (isMapping(state)) key.push('Some faults have not been tried yet.')
  return copyOfScreen(KIND_QUESTIONS[state.whatIf.kind], key)
}

/** A phone draws one run of Compare at a time, and names it only on the pressed button. */
const shownRunTitle = (): string | undefined =>
  document.querySelector('.run-switch [aria-pressed="true"]')?.textContent

export function pictureSvg(state: AppState): Blob {
  const picture = showsMap(state)
    ? mapOf(state)
    : copyOfScreen(shownRunTitle() ?? (state.ownScenario?.title.trim() || undefined))
  return svgFile(picture, document.documentElement)
}

export async function figureFile(state: AppState, hasMachines: boolean): Promise<Blob> {
  const title = state.ownScenario?.title.trim() ?? ''
  const figure = await figureHere(state, { cursor: state.cursor, hasMachines, title })
  return svgFile(renderOffPage(figureSvg(figure)), document.documentElement)
}

/** The file has the colours that apply to the element `themed`. */
export function svgFile(svg: Element, themed: Element): Blob {
  resolveColours(svg, getComputedStyle(themed))
  return new Blob([forXml(new XMLSerializer().serializeToString(svg))], { type: 'image/svg+xml' })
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
