/** `sim draw`: a scenario's figure as SVG. Of the page's code, it loads only what draws. */

import { renderToStaticMarkup } from 'react-dom/server'
import { recordRun } from '../many-runs/what-if/recorded-run.ts'
import { parseText } from '../scenario/text/parse.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import { figureSvg } from '../ui/teaching/share/figure/figure-svg.tsx'
import { scenarioFigure } from '../ui/teaching/share/figure/scenario-figure.ts'
import { parseArguments } from './arguments.ts'
import { writeParts } from './files.ts'
import type { Printed } from './lab.ts'
import { SELECTION_OPTIONS, select } from './selection.ts'
import { DRAW_USAGE } from './usage.ts'

const { file, link, seed, set } = SELECTION_OPTIONS
const OPTIONS = {
  file,
  link,
  seed,
  set,
  out: { type: 'string' },
  machines: { type: 'boolean' },
} as const

export async function draw(argv: readonly string[]): Promise<Printed> {
  const parsed = parseArguments(argv, OPTIONS, DRAW_USAGE)
  const { out, machines = false } = parsed.values
  const { document, text } = await select(parsed, DRAW_USAGE)
  if (!text) throw new BadInput(`Only a scenario’s text can be drawn. Usage: ${DRAW_USAGE}`)
  const { main, compared } = text.resolved
  const runs = []
  for (const resolved of compared ? [main, compared] : [main]) {
    const run = await recordRun(document, resolved.inputs)
    runs.push({ run, resolved, cursor: { time: resolved.endNs, ordinal: -1 } })
  }
  const title = parseText(text.file.text).title?.text ?? ''
  const figure = await scenarioFigure({
    document,
    title,
    text: text.file.text,
    runs,
    hasMachines: machines,
  })
  const svg = `${renderToStaticMarkup(figureSvg(figure))}\n`
  if (out === undefined) return { text: svg, status: 0 }
  writeParts(out, [svg])
  return { text: '', status: 0 }
}
