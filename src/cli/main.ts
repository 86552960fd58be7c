/** The headless commands: the simulation without the page. */
import type { Parameter } from '../scenario/document/document.ts'
import { library } from '../scenario/registry/catalogue.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import { COMMON_METRICS } from '../simulation/metrics/common-metrics.ts'
import { parseArguments } from './arguments.ts'
import { check } from './check.ts'
import { crashPoints } from './crash-points.ts'
import { loadFile } from './files.ts'
import { lab, type Printed, sweep } from './lab.ts'
import { practice } from './practice.ts'
import { rules } from './rules.ts'
import { run } from './run.ts'
import { SELECTION_OPTIONS, select, setParameter } from './selection.ts'
import { CRASH_POINTS_USAGE, helpText, wantsHelp } from './usage.ts'
import { whatIf } from './what-if.ts'

/** `program` is the command's name in usage lines. */
export async function main(argv: readonly string[], program = 'sim'): Promise<number> {
  try {
    const [command, ...rest] = argv
    if (wantsHelp(argv)) return printed({ text: helpText(program), status: 0 })
    if (command === 'list') return list(rest)
    if (command === 'run') return printed(await run(rest))
    if (command === 'draw') return printed(await (await import('./draw.ts')).draw(rest))
    if (command === 'check') return printed(await check(rest))
    if (command === 'what-if') return printed(await whatIf(rest))
    if (command === 'rules') return printed(await rules(rest))
    if (command === 'practice') return printed(await practice(rest))
    if (command === 'cuts') return printed(await everyCrashPoint(rest))
    if (command === 'lab') return printed(lab(rest))
    if (command === 'sweep')
      return printed(await sweep(rest, { set: setParameter, load: loadFile }))
    if (command === 'mark') return printed(await (await import('./mark.ts')).mark(rest))
    const strange = command === undefined ? 'Name a command' : `There is no command “${command}”`
    throw new BadInput(
      `${strange}: list, run, draw, check, what-if, rules, practice, cuts, lab, sweep or mark. Use --help for usage.`,
    )
  } catch (error) {
    return reportError(error, program)
  }
}

export function reportError(error: unknown, program = 'sim'): 2 {
  process.stderr.write(`${sentenceOf(error).replace(/(?<=Usage: |\| )sim /g, `${program} `)}\n`)
  return 2
}

function sentenceOf(error: unknown): string {
  if (!(error instanceof Error)) return 'The run failed.'
  const where = error instanceof BadInput ? error.place : null
  const place = where && !error.message.startsWith(where) ? `${where}: ` : ''
  return `${place}${error.message}`.replaceAll('\n', ' ')
}

function printed({ text, status }: Printed): number {
  process.stdout.write(text)
  return status
}

function print(value: unknown): void {
  process.stdout.write(`${JSON.stringify(value)}\n`)
}

function list(argv: readonly string[]): number {
  const strange = argv.find((word) => word !== '--json')
  if (strange !== undefined)
    throw new BadInput(`The list takes --json and nothing else, not “${strange}”.`)
  const common = [...COMMON_METRICS.map((metric) => metric.name), 'invariantViolations']
  print(
    library.map((document) => ({
      id: document.id,
      revision: document.revision,
      title: document.title,
      section: document.section,
      switches: document.switches.map(describeParameter),
      metrics: [...new Set([...common, ...document.metrics.map((metric) => metric.name)])],
    })),
  )
  return 0
}

function describeParameter(item: Parameter): Record<string, unknown> {
  if (item.kind === 'number') {
    const { key, min, max, step, unit } = item
    return { key, range: { min, max, step }, default: item.default, unit }
  }
  return {
    key: item.key,
    values: item.values.map((choice) => choice.value),
    default: item.default,
    unit: null,
    ...(item.fix === undefined ? {} : { fix: item.fix }),
  }
}

async function everyCrashPoint(argv: readonly string[]): Promise<Printed> {
  const parsed = parseArguments(
    argv,
    { ...SELECTION_OPTIONS, keep: { type: 'boolean' } },
    CRASH_POINTS_USAGE,
  )
  const { document, inputs } = await select(parsed, CRASH_POINTS_USAGE)
  const { keep = false, json = false } = parsed.values
  return crashPoints(document, inputs, { keep, json })
}
