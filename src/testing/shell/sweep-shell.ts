/** `npm run sweep:shell`: the oracles of files and of named groups over many seeds. */
import { parseArguments, wholeNumber } from '../../cli/arguments.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { drawGroupSession, judgeGroups } from './group-oracle.ts'
import { drawSession, judge } from './oracle.ts'

/** A session with groups is also drawn, which takes longer, so only every so many seeds have one. */
const SEEDS_PER_GROUP_SESSION = 4

function report(seed: number, problem: string, { parameters, interventions }): void {
  const options = [
    ...Object.entries({ ...parameters, tour: 'off' }).map(
      ([key, value]) => `--set ${key}=${value}`,
    ),
    ...interventions.map((each) => `--at "${formatIntervention(each)}"`),
  ]
  process.stdout.write(
    `seed ${seed}: ${problem.trim()}\n  sim run whole-system --seed ${seed} ${options.join(' ')}\n`,
  )
}

export async function main(argv: string[]): Promise<number> {
  const { values } = parseArguments(
    argv,
    { seeds: { type: 'string' }, from: { type: 'string' } },
    'sweep:shell [--seeds N] [--from SEED]',
  )
  const seeds = wholeNumber('--seeds', values.seeds ?? '2000')
  const from = wholeNumber('--from', values.from ?? '1')
  const totals = { commands: 0, failed: 0, replies: 0, misses: 0, bad: 0 }
  for (let seed = from; seed < from + seeds; seed++) {
    const { problems, commands, failed } = judge(seed)
    totals.commands += commands
    totals.failed += failed
    const groups = seed % SEEDS_PER_GROUP_SESSION === 0 ? await judgeGroups(seed) : undefined
    totals.replies += groups?.reached.replies ?? 0
    totals.misses += groups?.reached.misses ?? 0
    if (problems[0]) report(seed, problems[0], drawSession(seed))
    if (groups?.problems[0]) report(seed, groups.problems[0], drawGroupSession(seed))
    if (problems[0] || groups?.problems[0]) totals.bad++
  }
  process.stdout.write(
    `${seeds} seeds, ${totals.commands} commands (${totals.failed} failed under faults or conflicts), ${totals.replies} replies from groups, ${totals.misses} missed texts, ${totals.bad} seeds with violations\n`,
  )
  return totals.bad > 0 ? 1 : 0
}
