/** `npm run sweep:cases`: tries every fault that a lesson's cases must cover, or checks the map's results in every step's run. */

import { parseArgs } from 'node:util'
import { sum } from '../../base/arithmetic.ts'
import { groupBy } from '../../base/group-by.ts'
import { RUNS_MAX } from '../../many-runs/what-if/results/windows.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import type { CaseRound } from '../../scenario/document/schema/case-schema.ts'
import { library, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { caseText, faultsText, roundText } from './listing.ts'
import {
  caseProblem,
  endsOf,
  membersOf,
  nameOf,
  pictureProblem,
  sizeProblem,
  type TriedMember,
  tryMember,
} from './members.ts'
import { sweepResults } from './results.ts'

const USAGE = `Usage: npm run sweep:cases -- [--faults] [--cases] [lesson…]
       npm run sweep:cases -- --results [--most N] [lesson…]
  lesson    by default, all lessons that have cases; one without any is tried in its default run
  --faults  prints each round's lane events, and what every fault leads to
  --cases   prints each case beside its first and last member of each kind of fault, with links
  --results checks instead that every run which violates safety is called wrong, in each step's run of any lesson
  --most    the number of faults of each kind that it tries in a run, evenly spread; by default ${RUNS_MAX}`

interface Wanted {
  readonly faults?: boolean | undefined
  readonly cases?: boolean | undefined
}

const print = (lines: readonly string[]): void => console.log(lines.join('\n'))

async function sweepRound(
  document: ScenarioDocument,
  round: CaseRound,
  wanted: Wanted,
): Promise<{ tried: TriedMember[]; problems: string[] }> {
  const members = await membersOf(document, round)
  if (wanted.faults && members[0]) print(roundText(members[0]))
  const size = sizeProblem(members)
  if (size) return { tried: [], problems: [`${round.run ?? 'default'}: ${size}`] }
  const tried: TriedMember[] = []
  for (const member of members) tried.push(await tryMember(member))
  if (wanted.faults) print(faultsText(tried))
  // Laying a picture out costs more than its run, so only the members that a reviewer reads get one.
  const byCase = groupBy(tried, ({ cases }) => cases[0]?.id)
  const pictured = new Set([...byCase.values()].flatMap(endsOf))
  const problems = tried.flatMap((member) => {
    const problem = caseProblem(member) ?? (pictured.has(member) && pictureProblem(member))
    return problem ? `${nameOf(member)}: ${problem}` : []
  })
  return { tried, problems }
}

/** Returns the numbers of faults and of problems. */
async function sweepLesson(document: ScenarioDocument, wanted: Wanted): Promise<[number, number]> {
  const { rounds = [{}], cases = [] } = document.whatIf ?? {}
  console.log(document.id)
  const load = loadDocument(document, { hosts: HOST_LIMITS.library })
  const problems = load.ok ? [] : [load.sentence]
  const tried: TriedMember[] = []
  for (const round of rounds) {
    const result = await sweepRound(document, round, wanted)
    tried.push(...result.tried)
    problems.push(...result.problems)
  }
  for (const written of cases) {
    const own = tried.filter((member) => member.cases[0]?.id === written.id)
    if (own.length === 0) problems.push(`The case ${written.id} describes no fault.`)
    if (wanted.cases) print(caseText(written, own))
  }
  const listed = cases.length > 0 ? problems : problems.slice(0, 1)
  const summary = `${cases.length} cases, ${tried.length} faults, ${problems.length} problems`
  print([...listed.map((each) => `✗ ${each}`), summary].map((line) => `  ${line}`))
  return [tried.length, problems.length]
}

/** Returns the numbers of faults and of problems. */
async function sweepResultsOf(document: ScenarioDocument, most: number): Promise<[number, number]> {
  const before = process.cpuUsage()
  const { counts, problems } = await sweepResults(document, most)
  const seconds = (process.cpuUsage(before).user / 1e6).toFixed(1)
  const results = Object.entries(counts).map(([result, count]) => `${count} ${result}`)
  print([
    `${document.id}: ${results.join(', ')} (${seconds} s)`,
    ...problems.map((each) => `  ✗ ${each}`),
  ])
  return [sum(Object.values(counts)), problems.length]
}

/** Returns the exit status. */
export async function main(args: string[]): Promise<number> {
  const flag = { type: 'boolean' } as const
  const options = {
    faults: flag,
    cases: flag,
    results: flag,
    most: { type: 'string' },
    help: flag,
  } as const
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true })
  if (values.help) {
    console.log(USAGE)
    return 0
  }
  const named = positionals.map((id) => {
    const document = libraryDocument(id)
    if (!document) throw new Error(`There is no scenario “${id}”.`)
    return document
  })
  const most = Number(values.most ?? RUNS_MAX)
  if (!Number.isInteger(most) || most < 1)
    throw new Error(`--most needs a positive whole number, not “${values.most}”.`)
  const all = library.filter(({ whatIf }) => whatIf || values.results)
  let [faults, problems] = [0, 0]
  for (const document of named[0] ? named : all) {
    const [tried, found] = await (values.results
      ? sweepResultsOf(document, most)
      : sweepLesson(document, values))
    faults += tried
    problems += found
  }
  console.log(`${faults} faults were tried, with ${problems} problems.`)
  return problems > 0 ? 1 : 0
}
