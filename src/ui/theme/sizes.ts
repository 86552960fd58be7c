/** The sizes of the theme, as the tokens give them, and widths of words in them. */
export interface Sizes {
  readonly note: number
  readonly label: number
  readonly name: number
  readonly tick: number
  /** What a pixel of the drawings is in this theme: 1, larger on the projector, though less than its words. */
  readonly unit: number
  readonly width: Measure
}

export type TextSize = 'note' | 'label' | 'name' | 'tick'
export type Measure = (text: string, size: TextSize, bold?: boolean) => number

export function readSizes(element: Element): Sizes {
  const style = getComputedStyle(element)
  const pixels = (token: string, otherwise: number): number =>
    Number.parseFloat(style.getPropertyValue(token)) || otherwise
  const label = pixels('--t-label', 13)
  const fonts = {
    note: pixels('--t-note', 12),
    label,
    name: (label * 15) / 13,
    tick: pixels('--t-tick', 11.5),
  }
  const family = style.getPropertyValue('--sans') || 'sans-serif'
  return { ...fonts, unit: 1 + (label / 13 - 1) * 0.6, width: measurer(fonts, family) }
}

/** A font, and how wide words are in it. */
interface Face {
  readonly font: string
  readonly widths: Map<string, number>
}
const WIDTHS_MAX = 1000

function measurer(fonts: Readonly<Record<TextSize, number>>, family: string): Measure {
  const pen = document.createElement('canvas').getContext('2d')
  const face = (weight: number, size: TextSize): Face => ({
    font: `${weight} ${fonts[size]}px ${family}`,
    widths: new Map(),
  })
  const usual = {
    note: face(400, 'note'),
    label: face(600, 'label'),
    name: face(700, 'name'),
    tick: face(400, 'tick'),
  }
  const strong = { ...usual, note: face(600, 'note'), tick: face(600, 'tick') }
  return (text, size, bold = false) => {
    const { font, widths } = (bold ? strong : usual)[size]
    let width = widths.get(text)
    if (width === undefined) {
      if (pen) pen.font = font
      width = pen ? pen.measureText(text).width : text.length * fonts[size] * 0.56
      if (widths.size > WIDTHS_MAX) widths.clear()
      widths.set(text, width)
    }
    return width
  }
}
