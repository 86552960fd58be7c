/** `npm run sweep:shell`: the oracle over many seeds. */
import { parseArguments, wholeNumber } from '../../cli/arguments.ts'
import { formatIntervention } from '../../share/interventions.ts'
import { drawSession, judge } from './oracle.ts'

export function main(argv: string[]): number {
  const { values } = parseArguments(
    argv,
    { seeds: { type: 'string' }, from: { type: 'string' } },
    'sweep:shell [--seeds N] [--from SEED]',
  )
  const seeds = wholeNumber('--seeds', values.seeds ?? '2000')
  const from = wholeNumber('--from', values.from ?? '1')
  const totals = { commands: 0, failed: 0, bad: 0 }
  for (let seed = from; seed < from + seeds; seed++) {
    const { problems, commands, failed } = judge(seed)
    totals.commands += commands
    totals.failed += failed
    if (problems.length === 0) continue
    totals.bad++
    const { parameters, interventions } = drawSession(seed)
    const options = [
      ...Object.entries(parameters).map(([key, value]) => `--set ${key}=${value}`),
      ...interventions.map((each) => `--at "${formatIntervention(each)}"`),
    ]
    process.stdout.write(
      `seed ${seed}: ${problems[0].trim()}\n  sim run whole-system --seed ${seed} --set tour=off ${options.join(' ')}\n`,
    )
  }
  process.stdout.write(
    `${seeds} seeds, ${totals.commands} commands (${totals.failed} failed under faults or conflicts), ${totals.bad} seeds with violations\n`,
  )
  return totals.bad > 0 ? 1 : 0
}
