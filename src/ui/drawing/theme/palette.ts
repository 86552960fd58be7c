/** What a canvas needs of the theme and the screen. */
const COLOURS = ['surface', 'edge', 'ink', 'loss'] as const

export type Palette = Readonly<Record<(typeof COLOURS)[number], string>>

export function readPalette(element: Element): Palette {
  const style = getComputedStyle(element)
  return Object.fromEntries(
    COLOURS.map((name) => [name, style.getPropertyValue(`--${name}`).trim() || '#888']),
  ) as Palette
}

/** Setting a size clears a canvas, even if the size is the same. */
export function sizeCanvas(
  canvas: HTMLCanvasElement,
  width: number,
  height: number,
  ratio: number,
): void {
  const [across, down] = [Math.round(width * ratio), Math.round(height * ratio)]
  if (canvas.width !== across) canvas.width = across
  if (canvas.height !== down) canvas.height = down
}
