/** The headless commands: the simulation without the page. */
import { workerData } from 'node:worker_threads'
import { BadInput } from '../simulation/engine/assert.ts'
import type { Printed } from './lab.ts'
import { helpText, wantsHelp } from './usage.ts'

type Command = (argv: readonly string[]) => Printed | Promise<Printed>

/** Each loads on demand, so that none waits for the code of the others. */
const COMMANDS = new Map<string | undefined, () => Promise<Command>>([
  ['list', async () => (await import('./list.ts')).list],
  ['run', async () => (await import('./run.ts')).run],
  ['draw', async () => (await import('./draw.ts')).draw],
  ['check', async () => (await import('./check.ts')).check],
  ['what-if', async () => (await import('./what-if.ts')).whatIf],
  ['rules', async () => (await import('./rules.ts')).rules],
  ['practice', async () => (await import('./practice.ts')).practice],
  ['cuts', async () => (await import('./crash-points.ts')).everyCrashPoint],
  ['lab', async () => (await import('./lab.ts')).lab],
  ['sweep', async () => (await import('./lab.ts')).sweep],
  ['mark', async () => (await import('./mark.ts')).mark],
])

// If all commands are one file, the pool's workers start here.
if (workerData === 'pool') void import('./pool.ts')

/** `program` is the command's name in usage lines. */
export async function main(argv: readonly string[], program = 'sim'): Promise<number> {
  try {
    const [command, ...rest] = argv
    if (wantsHelp(argv)) return printed({ text: helpText(program), status: 0 })
    const load = COMMANDS.get(command)
    if (load) return printed(await (await load())(rest))
    const strange = command === undefined ? 'Name a command' : `There is no command “${command}”`
    const names = [...COMMANDS.keys()]
    throw new BadInput(
      `${strange}: ${names.slice(0, -1).join(', ')} or ${names.at(-1)}. Use --help for usage.`,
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
