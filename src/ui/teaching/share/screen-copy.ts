/** Copies the drawings on screen into one SVG. They keep their size, because at another size a drawing has room for other events. */
import { stillOf } from '../../drawing/picture/lesson-svg.tsx'
import { panelsIn } from '../../drawing/picture/shown-panels.ts'
import { FONT, textWidth } from '../../drawing/picture/text.ts'
import { plainWords } from '../../drawing/picture/words/words.ts'
import { renderOffPage } from './render-off-page.ts'

const SVG = 'http://www.w3.org/2000/svg'
/** The Timeline's overview and the copy of its axis are controls, and are left out. */
const DRAWINGS = '.picture-place :is(.lesson-drawing svg.self-styled, .timeline > svg)'
const CONTROLS = '.lane-gestures, .lesson-target'
/** What the style sheets may set. All are inherited, except the opacity. */
const PROPERTIES = ['fill', 'stroke', 'stroke-width', 'font-weight', 'opacity']
const TYPE = 16
const LINE = 24
const MARGIN = 16

function element(name: string, attributes: Readonly<Record<string, string | number>>): Element {
  const made = document.createElementNS(SVG, name)
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, String(value))
  return made
}

function copyStyles(original: Element, copy: Element, inherited?: CSSStyleDeclaration): void {
  const style = getComputedStyle(original)
  for (const name of PROPERTIES) {
    const value = style.getPropertyValue(name)
    const usual = name === 'opacity' ? '1' : inherited?.getPropertyValue(name)
    // A browser gives a pattern's address with that of the page, or in quotation marks.
    if (value.startsWith('url(')) continue
    if (value !== usual || copy.hasAttribute(name)) copy.setAttribute(name, value)
  }
  // Office programs would draw the halo of a text over its letters.
  if (style.paintOrder.startsWith('stroke')) copy.setAttribute('stroke', 'none')
  for (const [i, child] of [...original.children].entries())
    copyStyles(child, copy.children[i] as Element, style)
}

function withoutControls(drawing: Element): Element {
  const still = stillOf(drawing)
  if (still) return renderOffPage(still)
  const copy = drawing.cloneNode(true) as Element
  copyStyles(drawing, copy)
  for (const control of copy.querySelectorAll(CONTROLS)) control.remove()
  return copy
}

/** A drawing that scrolls is copied whole. */
function boxOf(drawing: Element): DOMRect {
  const box = drawing.getBoundingClientRect()
  box.y += drawing.closest('[data-overflows]')?.scrollTop ?? 0
  return box
}

/** `heading` stands above the drawings, and the lines of `key` below them. */
export function copyOfScreen(heading?: string, key: readonly string[] = []): Element {
  const drawings = [...document.querySelectorAll(DRAWINGS)].map((each) => ({
    original: each,
    box: boxOf(each),
  }))
  if (drawings.length === 0)
    throw new Error('No picture is on screen. Try again when there is one.')
  const boxes = drawings.map(({ box }) => box)
  const left = Math.min(...boxes.map((box) => box.left))
  const top = Math.min(...boxes.map((box) => box.top)) - (heading ? LINE + MARGIN : 0)
  const bottom = Math.max(...boxes.map((box) => box.bottom)) - top
  const width = Math.ceil(
    Math.max(
      ...boxes.map((box) => box.right - left),
      ...[heading ?? '', ...key].map((line) => textWidth(line, TYPE) + 2 * MARGIN),
    ),
  )
  const height = Math.ceil(bottom + (key.length > 0 ? key.length * LINE + MARGIN : 0))
  const svg = element('svg', { width, height, viewBox: `0 0 ${width} ${height}` })
  const words = plainWords(drawings.flatMap(({ original }) => panelsIn(original)))
  if (words) svg.append(Object.assign(element('desc', {}), { textContent: words }))
  svg.append(element('rect', { width, height, fill: 'var(--surface)' }))
  for (const { original, box } of drawings) {
    const copy = withoutControls(original)
    copy.setAttribute('x', String(box.left - left))
    copy.setAttribute('y', String(box.top - top))
    svg.append(copy)
  }
  const write = (line: string, y: number, weight: number): void => {
    const font = { 'font-family': FONT, 'font-size': TYPE, 'font-weight': weight }
    const text = element('text', { x: MARGIN, y, fill: 'var(--ink)', ...font })
    text.textContent = line
    svg.append(text)
  }
  if (heading) write(heading, LINE, 700)
  for (const [i, line] of key.entries()) write(line, bottom + (i + 1) * LINE, 400)
  return svg
}
