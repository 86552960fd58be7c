/** `npm run sweep:experiments`: audits seeded experiments, and prints the failures by requirement. */

import { parseArgs } from 'node:util'
import { isMainThread, parentPort, Worker } from 'node:worker_threads'
import { groupBy } from '../../base/group-by.ts'
import { library, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { decodeLink } from '../../sharing/links/link.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { audit, type Finding, REQUIREMENT_GROUPS, REQUIREMENTS } from '../audit/audit.ts'
import { seededPlan } from './changes.ts'
import { examine, screenText } from './examine.ts'
import { linkedPlan } from './plans.ts'

const USAGE = `Usage: npm run sweep:experiments -- [--seed N] [--count N] [--workers N] [--rules a,b] [--print] [--all] [--review] [what…]
  what     a lesson, one of its experiments such as lost-reply/17, or a link; by default all lessons
  --count  the number of experiments in all, by default 3000
  --rules  names of requirements, or the groups ${Object.keys(REQUIREMENT_GROUPS).join(', ')}
  --print  prints each screen
  --review two faults or values of random kinds for each lesson, unless --count is given
  --all    lists every failure, instead of one for each requirement and lesson`

interface Task {
  readonly id: string
  /** The numbers of seeded experiments, or links. */
  readonly cases: readonly (number | string)[]
  readonly seed: number
  readonly requirements: readonly string[]
  readonly isForReview: boolean
}

interface Result {
  readonly id: string
  /** The argument that reproduces it. */
  readonly name: string
  readonly verdict: string
  readonly text: string
  readonly findings: readonly Finding[]
}

async function perform({ id, cases, seed, requirements, isForReview }: Task): Promise<Result[]> {
  const document = libraryDocument(id)
  const chosen = REQUIREMENTS.filter(({ name }) => requirements.includes(name))
  const results: Result[] = []
  for (const each of cases) {
    const name =
      typeof each === 'number'
        ? `${isForReview ? '--review ' : ''}--seed ${seed} ${id}/${each}`
        : `'${each}'`
    try {
      const plan = await (typeof each === 'number'
        ? seededPlan(document, seed, each, isForReview)
        : linkedPlan(document, decodeLink(each).state))
      const examined = plan && (await examine(document, plan))
      if (examined)
        results.push({
          id,
          name,
          verdict: examined.screen.verdict,
          text: screenText(examined),
          findings: audit(examined, chosen),
        })
    } catch (error) {
      // A step's own fault may name a machine that a new value takes away, and the page refuses that too.
      if (error instanceof BadInput) continue
      const says = String(error.stack).split('\n').slice(0, 3).join(' ')
      results.push({
        id,
        name,
        verdict: 'error',
        text: '',
        findings: [{ requirement: 'no-exception', says }],
      })
    }
  }
  return results
}

async function performAll(
  tasks: Task[],
  workers: number,
  each: (result: Result) => void,
): Promise<void> {
  const serve = async (): Promise<void> => {
    const worker = workers > 1 ? new Worker(new URL(import.meta.url)) : undefined
    const ask = (task: Task): Promise<Result[]> =>
      new Promise((resolve, reject) =>
        worker
          .removeAllListeners()
          .once('message', resolve)
          .once('error', reject)
          .postMessage(task),
      )
    for (let task = tasks.shift(); task; task = tasks.shift())
      (await (worker ? ask : perform)(task)).forEach(each)
    await worker?.terminate()
  }
  await Promise.all(Array.from({ length: workers }, serve))
}

function requirementsCalled(names: string | undefined): string[] {
  const called = (name: string) => {
    const requirements =
      REQUIREMENT_GROUPS[name] ?? REQUIREMENTS.filter((requirement) => requirement.name === name)
    if (requirements.length === 0)
      throw new Error(
        `There is no requirement “${name}”. The requirements are ${REQUIREMENTS.map((requirement) => requirement.name).join(', ')}.`,
      )
    return requirements
  }
  return (names?.split(',').flatMap(called) ?? REQUIREMENTS).map(({ name }) => name)
}

function casesOf(what: string, each: number): Pick<Task, 'id' | 'cases'> {
  const link = what.includes('#') ? what.slice(what.indexOf('#')) : undefined
  const decoded = link && decodeLink(link)
  if (decoded && !decoded.ok) throw new Error(decoded.sentence)
  const [, id = what, number] = decoded
    ? ['', decoded.state.inputs.scenario]
    : (/^(.*)\/(\d+)$/.exec(what) ?? [])
  if (!libraryDocument(id)) throw new Error(`There is no scenario “${id}”.`)
  return {
    id,
    cases: link ? [link] : number ? [Number(number)] : Array.from({ length: each }, (_, i) => i),
  }
}

function report(results: readonly Result[], listsAll: boolean): void {
  const failures = results.flatMap(({ findings, ...result }) =>
    findings.map((each) => ({ ...result, ...each })),
  )
  for (const [name, all] of groupBy(failures, ({ requirement }) => requirement)) {
    console.log(
      `\n${name}: ${all.length}. ${REQUIREMENTS.find((requirement) => requirement.name === name)?.says ?? ''}`,
    )
    for (const [id, own] of groupBy(all, ({ id }) => id))
      for (const { says, name } of listsAll ? own : own.slice(0, 1))
        console.log(
          `  ${id} (${own.length}): ${says}\n      npm run sweep:experiments -- --print ${name}`,
        )
  }
  const shares = [...groupBy(results, ({ verdict }) => verdict)].map(
    ([verdict, { length }]) => `${verdict} ${Math.round((100 * length) / results.length)} %`,
  )
  const failed = results.filter(({ findings }) => findings.length > 0)
  console.log(
    `\n${failed.length} of ${results.length} experiments fail. Verdicts: ${shares.sort().join(', ')}.`,
  )
}

/** Returns the exit status. */
export async function main(args: string[]): Promise<number> {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const
  const options = {
    seed: text,
    count: text,
    workers: text,
    rules: text,
    print: flag,
    all: flag,
    review: flag,
    help: flag,
  }
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true })
  if (values.help) {
    console.log(USAGE)
    return 0
  }
  const [seed, count, workers] = Object.entries({
    seed: 1,
    count: values.review ? 2 * library.length : 3000,
    workers: 1,
  }).map(([name, usual]) => {
    const value = values[name] ?? String(usual)
    if (!/^[1-9]\d{0,8}$/.test(value))
      throw new Error(`--${name} needs a whole number from 1, not “${value}”.\n${USAGE}`)
    return Number(value)
  })
  const requirements = requirementsCalled(values.rules)
  const wanted = positionals.length > 0 ? positionals : library.map(({ id }) => id)
  const each = Math.ceil(count / (values.count ? wanted.length : library.length))
  const tasks = wanted.map((what) => ({
    ...casesOf(what, each),
    seed,
    requirements,
    isForReview: !!values.review,
  }))
  const results: Result[] = []
  await performAll(tasks, Math.min(workers, tasks.length), (result) => {
    results.push(result)
    const findings = result.findings.map(({ requirement, says }) => `  ✗ ${requirement}: ${says}`)
    if (values.print) console.log([`\n${result.name}`, result.text, ...findings].join('\n'))
  })
  report(results, values.all)
  return results.some(({ findings }) => findings.length > 0) ? 1 : 0
}

if (!isMainThread)
  parentPort.on('message', async (task) => parentPort.postMessage(await perform(task)))
