/** `sim draw`: a scenario's figure as SVG. Of the page's code, it loads only what draws. */

import { isDeepStrictEqual } from 'node:util'
import { renderToStaticMarkup } from 'react-dom/server'
import { forXml } from '../base/xml-text.ts'
import { recordRun } from '../many-runs/what-if/recorded-run.ts'
import { parseText, withoutComments } from '../scenario/text/parse.ts'
import type { ResolvedText } from '../scenario/text/resolved-text.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'
import { figureSvg } from '../ui/teaching/share/figure/figure-svg.tsx'
import { type FigureRun, scenarioFigure } from '../ui/teaching/share/figure/scenario-figure.ts'
import { parseArguments } from './arguments.ts'
import { STANDARD_STREAM, writeParts } from './file-access.ts'
import type { Printed } from './lab.ts'
import { overridesOf, SELECTION_OPTIONS } from './selection.ts'
import { readNamedFile, TextFile } from './text-file.ts'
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

interface Source {
  readonly file: TextFile
  /** The run of a link. */
  readonly present?: RunInputs
  /** What the text of a link resolved to when it was last edited. Another release may read its lines differently. */
  readonly stored?: ResolvedText
}

function sourceInFile(path: string): Source {
  const file = readNamedFile(path).scenario
  if (file) return { file }
  throw new BadInput(
    `${path} is not a scenario’s text, which has a line such as “system lost-reply”.`,
  )
}

async function sourceInLink(address: string): Promise<Source> {
  const { document, inputs, ownScenario } = (await import('./linked-run.ts')).linked(address)
  const { text, resolved } = ownScenario ?? {}
  if (text === undefined)
    throw new BadInput(
      'This link has no scenario’s text. Open it, press “Edit as text” in its Sandbox, and share it again.',
    )
  if (resolved && !isDeepStrictEqual(inputs.interventions, resolved.main.inputs.interventions))
    process.stderr.write('The link’s run differs from its text, and only the text is drawn.\n')
  const bare = (words: string): string => withoutComments(words)
  const hasRun = resolved && bare(text) === bare(resolved.text)
  return {
    file: new TextFile(document, text),
    present: inputs,
    ...(hasRun && { stored: resolved }),
  }
}

export async function draw(argv: readonly string[]): Promise<Printed> {
  const { values, positionals } = parseArguments(argv, OPTIONS, DRAW_USAGE)
  const { file: path, link: address, out = STANDARD_STREAM, machines = false } = values
  if (positionals.length > 0 || (path === undefined) === (address === undefined))
    throw new BadInput(`Name one text with --file, or one link with --link. Usage: ${DRAW_USAGE}`)
  if (out !== STANDARD_STREAM && !/\.svg$/i.test(out))
    throw new BadInput(
      `The figure is an SVG, so --out takes a name that ends in .svg, not “${out}”.`,
    )
  const { file, present, stored } =
    path === undefined ? await sourceInLink(address ?? '') : sourceInFile(path)
  const { document, text } = file
  const keepsValues = values.set === undefined && values.seed === undefined
  const { main, compared } =
    (keepsValues && stored) ||
    (await file.resolved({ values: overridesOf(values, document), present }))
  // Nobody watches a build, so a figure that lacks a line's fault would go unnoticed.
  file.requireOccurring({ main, compared })
  const runs: FigureRun[] = []
  for (const resolved of compared ? [main, compared] : [main]) {
    const setupEndNs = file.setupEndNs(resolved)
    const run = await recordRun(document, resolved.inputs, undefined, undefined, { setupEndNs })
    runs.push({ run, resolved, cursor: { time: resolved.endNs, ordinal: -1 } })
  }
  await file.warn(
    { main, compared },
    runs.map(({ run }) => run),
  )
  const title = parseText(text).title?.text ?? ''
  const figure = await scenarioFigure({ document, title, text, runs, hasMachines: machines })
  const svg = `${forXml(renderToStaticMarkup(figureSvg(figure)))}\n`
  if (out === STANDARD_STREAM) return { text: svg, status: 0 }
  writeParts(out, [svg])
  return { text: '', status: 0 }
}
