/** Runs Check in full on the protocols with planted bugs and on the library's, and prints the runs that each bug needs. */
import { parseArgs } from 'node:util'
import { Check } from '../../many-runs/search/check.ts'
import { fixesOn } from '../../many-runs/search/random/parameters.ts'
import { CHECK_RUNS } from '../../many-runs/search/results/check.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { entries } from '../../scenario/registry/catalogue.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { bugsOf, loadPlantedBug, PLANTED } from './planted.ts'

interface Variant {
  readonly name: string
  readonly parameters: RunInputs['parameters']
  /** For a mutant: the invariant that must catch it. */
  readonly check?: string
  /** A mutant that names its faults may need some that the protocol does not tolerate. */
  readonly mayHide?: boolean
}

interface Subject {
  readonly name: string
  readonly document: ScenarioDocument
  readonly bugs: readonly Variant[]
}

const CORRECT = 'none'

function subjects(): Subject[] {
  const fixtures = PLANTED.map((name) => {
    const document = loadPlantedBug(name)
    const bugs = bugsOf(document).map((bug) => ({ name: bug, parameters: { bug } }))
    return { name: `${name}-bugs`, document, bugs }
  })
  const library = entries
    .filter(({ document }) => document.protocol !== undefined)
    .map(({ document, mutants = [] }) => ({
      name: document.id,
      document,
      bugs: mutants.map(({ fix, check, parameters, faults }) => ({
        name: `without ${fix}`,
        parameters: { ...fixesOn(document), ...parameters },
        check,
        mayHide: faults !== undefined,
      })),
    }))
  return [...fixtures, ...library]
}

const HEAD = '| Protocol | Bug | Runs, by seed | Invariant | Faults |\n|---|---|---|---|---|'

/** A row of the table, and whether it is as it should be. A correct version is searched with one seed. */
function sweep({ name, document }: Subject, bug: Variant, runs: number, seeds: number) {
  const searches = Array.from(
    { length: bug.name === CORRECT ? 1 : seeds },
    (_, i) =>
      new Check(document, { ...defaultInputs(document), seed: i + 1, parameters: bug.parameters }),
  )
  const needed = searches.map((search) => search.firstFailing(runs))
  const [first = null] = needed
  const found = first === null ? null : searches[0]?.attempt(first)
  const cells = [
    name,
    bug.name,
    needed.map((index) => (index === null ? `none in ${runs}` : index + 1)).join(', '),
    found?.violation?.check ?? (found?.error ? `an error in line ${found.error.line}` : ''),
    found?.inputs.interventions.length ?? '',
  ]
  const isCaught =
    !needed.includes(null) &&
    Boolean(found?.violation) &&
    (bug.check ?? found?.violation?.check) === found?.violation?.check
  const isRight = bug.name === CORRECT ? first === null : isCaught || bug.mayHide === true
  return { row: `| ${cells.join(' | ')} |`, isRight }
}

/** The arguments that make the manual's table. */
const OF_MANUAL = ['--only', 'bugs', ...PLANTED.map((name) => `${name}-bugs`)]

export function main(
  argv: string[],
  write: (page: string, block: string, text: string) => void,
): number {
  const writes = argv.includes('--write')
  if (writes && argv.length > 1) throw new Error('--write takes no other arguments.')
  const { values, positionals } = parseArgs({
    args: writes ? OF_MANUAL : argv,
    allowPositionals: true,
    options: {
      runs: { type: 'string', default: String(CHECK_RUNS) },
      seeds: { type: 'string', default: '3' },
      only: { type: 'string' },
    },
  })
  const [runs, seeds] = [Number(values.runs), Number(values.seeds)]
  if (![runs, seeds].every((n) => Number.isInteger(n) && n > 0))
    throw new Error('--runs and --seeds take a whole number from 1.')
  if (![undefined, 'bugs', 'correct'].includes(values.only))
    throw new Error('--only takes bugs or correct.')
  const all = subjects()
  const names = all.map(({ name }) => name)
  const unknown = positionals.find((name) => !names.includes(name))
  if (unknown) throw new Error(`There is no protocol “${unknown}”: ${names.join(', ')}.`)
  console.log(HEAD)
  const rows = [HEAD]
  let status = 0
  for (const subject of all) {
    if (positionals.length > 0 && !positionals.includes(subject.name)) continue
    const correct = { name: CORRECT, parameters: fixesOn(subject.document) }
    const variants = [
      ...(values.only === 'correct' ? [] : subject.bugs),
      ...(values.only === 'bugs' ? [] : [correct]),
    ]
    for (const variant of variants) {
      const { row, isRight } = sweep(subject, variant, runs, seeds)
      console.log(isRight ? row : `${row} UNEXPECTED`)
      rows.push(row)
      if (!isRight) status = 1
    }
  }
  if (writes && status === 0) write('docs/testing.md', 'planted bugs', `${rows.join('\n')}\n`)
  return status
}
