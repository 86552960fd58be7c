/** `npm run sweep:kernel`: the kernel's search over many seeds. */
import { NS_PER_MS } from '../../base/time-units.ts'
import { parseArguments, wholeNumber } from '../../cli/arguments.ts'
import type { FoldContext } from '../../simulation/trace/fold.ts'
import type { RecordName, RecordOf } from '../../simulation/trace/named-record.ts'
import { drawPlan, type Plan } from './plan.ts'
import { judge, shrink } from './search.ts'

const print = (line: string): void => void process.stdout.write(`${line}\n`)

export function main(argv: string[]): number {
  const { values } = parseArguments(
    argv,
    { seeds: { type: 'string' }, from: { type: 'string' }, explain: { type: 'string' } },
    'sweep:kernel [--seeds N] [--from SEED] [--explain KIND]',
  )
  const from = wholeNumber('--from', values.from ?? '1')
  if (values.explain !== undefined) return explain(drawPlan(from), values.explain)
  const seeds = wholeNumber('--seeds', values.seeds ?? '2000')
  const [failures, subjects] = [new Map<string, number>(), new Map<string, number>()]
  const count = (counts: Map<string, number>, key: string) =>
    counts.set(key, (counts.get(key) ?? 0) + 1)
  let failed = 0
  for (let seed = from; seed < from + seeds; seed++) {
    const { problems, reached } = judge(drawPlan(seed))
    for (const subject of reached) count(subjects, subject)
    if (problems.length > 0) failed++
    for (const kind of new Set(problems.map(({ kind }) => kind))) {
      count(failures, kind)
      print(`seed ${seed}, ${kind}: ${problems.find((problem) => problem.kind === kind)?.says}`)
      print(`  npm run sweep:kernel -- --from ${seed} --explain ${kind}`)
    }
  }
  for (const [subject, runs] of [...subjects].sort()) print(`${runs} runs reached: ${subject}`)
  for (const [kind, runs] of [...failures].sort()) print(`${runs} runs failed: ${kind}`)
  print(`${failed} of ${seeds} runs failed.`)
  return failed > 0 ? 1 : 0
}

/** Prints the smallest plan that still has this kind of problem, and what happens in its run. */
function explain(drawn: Plan, kind: string): number {
  if (!judge(drawn).problems.some((problem) => problem.kind === kind)) {
    print(`Seed ${drawn.seed} has no problem of the kind “${kind}”.`)
    return 0
  }
  const plan = shrink(drawn, kind)
  print(JSON.stringify(plan))
  for (const problem of judge(plan, { observer: narrate }).problems) print(problem.says)
  return 1
}

function narrate(context: FoldContext): void {
  const { nameOf } = context
  const tell = <K extends RecordName>(
    kind: K,
    detail: (record: RecordOf<K>) => unknown = () => '',
  ) =>
    context.on(kind, (record) =>
      print(
        `${(record.time / NS_PER_MS).toFixed(3)} ${kind} ${nameOf(record.entity)} ${detail(record)}`,
      ),
    )
  for (const kind of [
    'intervention',
    'packetOut',
    'lost',
    'guestFrozen',
    'guestThawed',
    'stateTaken',
  ] as const)
    tell(kind)
  for (const kind of ['packetIn', 'queued', 'duplicate', 'overrun', 'aliensFull'] as const)
    tell(kind, ({ receiver }) => nameOf(receiver))
  for (const kind of ['ignored', 'damaged'] as const) tell(kind, ({ reason }) => reason)
  tell('processDestroyed', ({ reason }) => reason)
  tell('note', ({ line }) => line)
  tell('sendClose', ({ result }) => result)
  tell('moveClose', ({ result }) => result)
  tell('change:alienState', ({ after }) => after)
}
