/** `sim mark`: a class's links, judged against the teacher's. */

import { count } from '../analysis/wording/numbers.ts'
import type { Simulator } from '../many-runs/marking/assignment.ts'
import { ATTEMPT_POLICIES } from '../many-runs/marking/attempts.ts'
import { readClassList, readOwnAnswers } from '../many-runs/marking/class-list.ts'
import { ENCODINGS, type Encoding } from '../many-runs/marking/intake/encodings.ts'
import { LAYOUTS, type Layout } from '../many-runs/marking/intake/layout.ts'
import { markClass, openAssignment } from '../many-runs/marking/mark.ts'
import { gradescopeResults, marksCsv, summaryOf } from '../many-runs/marking/reports.ts'
import { CHECK_RUNS } from '../many-runs/search/results/check.ts'
import { defaultInputs } from '../scenario/document/default-inputs.ts'
import { asRefused, either } from '../scenario/document/refusal.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import { parseArguments, wholeNumber } from './arguments.ts'
import { classFiles } from './class-files.ts'
import { writeParts } from './file-access.ts'
import type { Printed } from './lab.ts'
import { parallelCheck } from './parallel-check.ts'
import { Pool, workersOf } from './pool.ts'
import { MARK_USAGE } from './usage.ts'

const OPTIONS = {
  challenge: { type: 'string' },
  'name-column': { type: 'string', multiple: true },
  'id-column': { type: 'string' },
  'link-column': { type: 'string' },
  attempt: { type: 'string' },
  layout: { type: 'string' },
  encoding: { type: 'string' },
  workers: { type: 'string' },
  json: { type: 'boolean' },
  gradescope: { type: 'boolean' },
  points: { type: 'string' },
} as const

const simulatorOf = (pool: Pool): Simulator => ({
  findScenario: (id) => libraryDocument(id) ?? undefined,
  judgeAttempt: (question) => pool.run('judge', question),
  check: (document, { progress }) =>
    parallelCheck(pool, document, defaultInputs(document), CHECK_RUNS, progress),
})

const PROGRESS_MS = 2000

/** Students' text must not steer the terminal. */
const say = (line: string): void => void process.stderr.write(`${line.replace(/\p{Cc}/gu, ' ')}\n`)

/** A line now and then, which also suits a log file. */
function progressOf(all: number): (done: number) => void {
  let last = performance.now()
  say(`Marking ${count(all, 'row')}…`)
  return (done) => {
    if (performance.now() - last < PROGRESS_MS || done === all) return
    last = performance.now()
    say(`${Math.floor(done)} of ${all} marked (${Math.floor((100 * done) / all)}%).`)
  }
}

function oneOf<T extends string>(flag: string, all: readonly T[], given?: string): T | undefined {
  const found = all.find((each) => each === given)
  if (given !== undefined && !found)
    throw new BadInput(`${flag} takes ${either(all)}, not “${given}”.`)
  return found
}

export async function mark(argv: readonly string[]): Promise<Printed> {
  const { values, positionals } = parseArguments(argv, OPTIONS, MARK_USAGE)
  const { challenge: link, json, gradescope } = values
  if (positionals.length === 0 || link === undefined)
    throw new BadInput(`Name a file and the teacher’s link. Usage: ${MARK_USAGE}`)
  const attempt = oneOf('--attempt', ATTEMPT_POLICIES, values.attempt) ?? 'last'
  const layout = oneOf('--layout', Object.keys(LAYOUTS) as Layout[], values.layout)
  const encoding = oneOf(
    '--encoding',
    Object.keys(ENCODINGS) as Encoding[],
    values.encoding?.toLowerCase().replace('_', '-'),
  )
  const columns = {
    name: values['name-column'],
    id: values['id-column'],
    link: values['link-column'],
  }
  if (gradescope && [layout, ...Object.values(columns)].some(Boolean))
    throw new BadInput(
      '--gradescope reads one student’s files, which have no columns or layout to choose.',
    )
  if (values.points !== undefined && !gradescope) throw new BadInput('--points needs --gradescope.')
  const points = wholeNumber('--points', values.points ?? '1')
  const pool = new Pool(workersOf(values.workers), { hasLongJobs: true })
  const simulator = simulatorOf(pool)
  const assignment = await openAssignment(link, simulator)
  const files = classFiles(positionals)
  const readList = async () => {
    if (gradescope) return { ok: true, submissions: await readOwnAnswers(files, encoding) } as const
    const { submissions, source, notes } = await readClassList(files, {
      task: link,
      columns,
      layout,
      encoding,
    })
    for (const line of [source, ...notes])
      say(line.replace(/(?<=choose another (layout|encoding))\.$/, ' with --$1.'))
    return { ok: true, submissions } as const
  }
  const list = await readList().catch(asRefused)
  // On Gradescope the file is a student's, who must be told what is wrong with it.
  if (!list.ok && !gradescope)
    throw new BadInput(list.sentence, positionals.length === 1 ? positionals[0] : undefined)
  const submissions = list.ok ? list.submissions : []
  const site = /^\s*(https?:[^#\s]*)#s=/.exec(link)?.[1] ?? ''
  const progress = progressOf(submissions.length)
  const { size: rowsAtOnce, signal } = pool
  const options = { simulator, site, attempt, progress, rowsAtOnce, signal }
  const marks = await markClass(assignment, submissions, options).finally(() => pool.close())
  signal.throwIfAborted()
  for (const { name, review } of marks) if (review) say(`Review ${name}: ${review}`)
  say(summaryOf(marks, attempt))
  let text = marksCsv(marks)
  if (gradescope) {
    const output = list.ok ? assignment.title : list.sentence
    text = `${JSON.stringify(gradescopeResults(marks, points, output))}\n`
    writeParts('results.json', [text])
  }
  return { text: json ? `${JSON.stringify(marks)}\n` : text, status: 0 }
}
