// @slow
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Papa from 'papaparse'
import { afterAll, expect, test } from 'vitest'
import { markClass, openAssignment } from '../many-runs/marking/mark.ts'
import { judgeAttempt } from '../many-runs/search/attempt.ts'
import { Check } from '../many-runs/search/check.ts'
import { defaultInputs } from '../scenario/document/default-inputs.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { parseIntervention } from '../sharing/links/interventions.ts'
import { encodeLink } from '../sharing/links/link.ts'
import { USUAL_VIEW } from '../sharing/links/state.ts'
import { documentFrom } from '../testing/protocols/planted.ts'
import { command } from '../testing/runs/command.ts'
import { workersFor } from './pool.ts'

const folder = mkdtempSync(join(tmpdir(), 'mark-'))
afterAll(() => rmSync(folder, { recursive: true }))

const document = libraryDocument('two-phase-commit')
const challenge = document.challenges.find(({ id }) => id === 'block-everyone')
const SOLUTION = '120ms:crash:C'

function link(faults = [], inputs = {}, state = {}) {
  const interventions = faults.map((fault) => parseIntervention(fault).intervention)
  return `https://example.org/${encodeLink({
    inputs: {
      ...defaultInputs(document),
      parameters: challenge.set ?? {},
      interventions,
      ...inputs,
    },
    challenge: challenge.id,
    cursor: { time: 0, ordinal: 0 },
    selection: null,
    view: USUAL_VIEW,
    ...state,
  })}`
}

async function mark(rows, ...options) {
  const file = join(folder, 'class.csv')
  writeFileSync(file, Papa.unparse([['Name', 'Link'], ...rows]))
  const { status, out, err } = await command('mark', file, '--challenge', link(), ...options)
  expect({ status, err }).toEqual({
    status: 0,
    err: expect.stringMatching(/^Marking \d+ rows?…$/m),
  })
  return out
}

test('a row of totals is named on standard error, and is not in the output', async () => {
  const file = join(folder, 'totals.csv')
  writeFileSync(file, `Name,Link\nAl,${link()}\nTotal,1`)
  const { out, err } = await command('mark', file, '--challenge', link(), '--json')
  expect(JSON.parse(out).map(({ name }) => name)).toEqual(['Al'])
  expect(err).toBe(`Names are in “Name”. Links are in “Link”.
Rows that were not counted as students: “Total, 1”.
Marking 1 row…
0 of 1 solved.
`)
})

test('flags choose the columns and the attempt', async () => {
  const file = join(folder, 'columns.csv')
  writeFileSync(
    file,
    `Name,Nick,Code,A,B\nAl,X,c7,,${link([SOLUTION])}\nAl,X,c7,,${link(['1ms:crash:P1'])}`,
  )
  const flags =
    '--name-column nick --name-column 1 --id-column Code --link-column B --attempt first'
  const { out } = await command('mark', file, '--challenge', link(), '--json', ...flags.split(' '))
  expect(JSON.parse(out)).toMatchObject([{ name: 'X Al', id: 'c7', met: true, attempts: 2 }])
})

test('Python files and scenario files answer an exercise, and each row shows what was changed', async () => {
  const exercise = libraryDocument('repair-name-cache')
  const teacher = link([], defaultInputs(exercise), { challenge: undefined })
  const protocol = `# Mine\n${exercise.protocol}`
  const answers = join(folder, 'answers')
  mkdirSync(answers)
  writeFileSync(join(answers, 'al.py'), `\ufeff${protocol.replaceAll('\n', '\r\n')}`)
  writeFileSync(join(answers, 'bo.json'), JSON.stringify({ ...exercise, protocol }))
  writeFileSync(join(answers, 'cy.py'), `def (\n${exercise.protocol}`)
  writeFileSync(join(answers, '.DS_Store'), '')
  const { out } = await command('mark', answers, '--challenge', teacher, '--json')
  const failed = { reason: expect.stringMatching('^Check fails'), changes: 'Line 1:\n+# Mine' }
  expect(JSON.parse(out)).toMatchObject([
    { name: 'al', definitionChanged: false, ...failed },
    { name: 'bo', definitionChanged: false, ...failed },
    { name: 'cy', verdict: 'not solved', attempts: 1, changes: 'Line 1:\n+def (' },
  ])
})

test('every row gets a verdict by the teacher’s definition, in the file’s order', async () => {
  const generous = { ...challenge, budget: { ...challenge.budget, faults: 9 } }
  const copy = (changes) => ({ document: { ...document, ...changes } })
  const { key, values, default: usual } = document.switches.find(({ kind }) => kind === 'choice')
  const { value } = values.find((each) => each.value !== (challenge.set?.[key] ?? usual))
  const rows = Object.entries({
    solved: link([SOLUTION]),
    copied: link([SOLUTION], {}, { cursor: { time: 5, ordinal: 0 } }),
    untouched: link(),
    budget: link([SOLUTION, '900ms:crash:C'], {}, copy({ challenges: [generous] })),
    'built-in fault': link(
      [],
      {},
      copy({ interventions: [parseIntervention(SOLUTION).intervention] }),
    ),
    parameter: link([SOLUTION], { parameters: { [key]: value } }),
    'unknown parameter': link([SOLUTION], { parameters: { luck: 1 } }),
    'unknown machine': link(['1ms:crash:Z']),
    'other scenario': link([], { scenario: 'lost-reply', revision: 1, parameters: {} }),
    damaged: link([SOLUTION]).slice(0, -5),
    missing: '',
    retitled: link(['121ms:crash:C'], {}, copy({ title: 'Mine' })),
  })
  const marks = JSON.parse(await mark(rows, '--json'))
  expect(
    marks.map((row) => [row.name, row.verdict, row.definitionChanged, row.identicalGroup]),
  ).toEqual([
    ['solved', 'solved', false, 1],
    ['copied', 'solved', false, 1],
    ['untouched', 'not solved', false, null],
    ['budget', 'not solved', true, null],
    ['built-in fault', 'not solved', true, null],
    ['parameter', 'not solved', false, null],
    ['unknown parameter', 'not solved', false, null],
    ['unknown machine', 'not solved', false, null],
    ['other scenario', 'not solved', true, null],
    ['damaged', 'damaged link', false, null],
    ['missing', 'no link', false, null],
    ['retitled', 'solved', true, null],
  ])
  const reasons = /budget is 1 fault.*must be.*luck.*“Z”.*lost-reply.*incomplete/
  expect(marks.map(({ reason }) => reason).join()).toMatch(reasons)
  // A row's link opens the run that was judged.
  for (const { link, met } of marks.filter((row) => row.link))
    expect(JSON.parse((await command('run', '--link', link)).out).challenge.met).toBe(met)
})

test('the CSV keeps names as text, and tells Excel its encoding', async () => {
  const out = await mark([
    ['=1+1', link([SOLUTION])],
    ['李, "Zoë"', link()],
  ])
  expect(out[0]).toBe('\ufeff')
  expect(Papa.parse(out.trim(), { header: true }).data).toMatchObject([
    { name: "'=1+1", met: 'true', faultsUsed: '1' },
    { name: '李, "Zoë"', met: 'false', faultsUsed: '0' },
  ])
})

test('Gradescope gets results.json, also for a submission without a link', async () => {
  const before = process.cwd()
  const results = async (...links) => {
    await mark(
      links.map((each) => ['Al', each]),
      '--gradescope',
      '--points',
      '10',
    )
    return JSON.parse(readFileSync(join(folder, 'results.json'), 'utf8'))
  }
  process.chdir(folder)
  try {
    expect(await results(link([SOLUTION]))).toMatchObject({
      score: 10,
      tests: [{ score: 10, max_score: 10, status: 'passed' }],
    })
    expect((await results(link([SOLUTION]), link([SOLUTION]))).score).toBe(10)
    expect((await results(link())).tests).toMatchObject([{ score: 0, status: 'failed' }])
    expect(await results('')).toMatchObject({ score: 0, output: expect.stringMatching('no link') })
  } finally {
    process.chdir(before)
  }
})

test('a teacher’s link that is damaged or has no challenge ends the job', async () => {
  for (const teacher of [link().slice(0, -3), link([], {}, { challenge: undefined })])
    expect(await command('mark', 'class.csv', '--challenge', teacher)).toEqual({
      status: 2,
      out: '',
      err: expect.stringMatching('^The teacher’s link cannot be used'),
    })
})

test('cancelling keeps the finished rows', async () => {
  const simulator = {
    findScenario: libraryDocument,
    judgeAttempt: async (its) => judgeAttempt(its),
  }
  const controller = new AbortController()
  const marks = await markClass(
    await openAssignment(link(), simulator),
    ['Al', 'Bo', 'Cy'].map((name) => ({ name, id: '', links: [link([SOLUTION])] })),
    {
      simulator,
      site: '',
      signal: controller.signal,
      progress: (done) => done === 2 && controller.abort(),
    },
  )
  expect(marks.map(({ name }) => name)).toEqual(['Al', 'Bo'])
})

test('a counterexample with too many faults fails the exercise, and the row says why it has no link', async () => {
  const code = readFileSync('src/testing/fixtures/many-faults.py', 'utf8')
  const protocol = `${code}@eventually\ndef receives():\n    return states(Server)[0].last > 0\n`
  const own = documentFrom(JSON.stringify({ protocol, exercise: { goal: 'Pass.' } }))
  const teacher = link([], defaultInputs(own), { document: own, challenge: undefined })
  const search = new Check(own, defaultInputs(own))
  const simulator = { findScenario: libraryDocument, check: async () => search.result(100, 0) }
  const rows = [{ name: 'Ada', id: '', links: [teacher] }]
  const assignment = await openAssignment(teacher, simulator)
  expect(await markClass(assignment, rows, { simulator, site: '' })).toMatchObject([
    {
      ...{ verdict: 'not solved', link: null },
      reason: expect.stringMatching(
        /“few_errors” is violated\. .* 201 faults, and the limit is 200/,
      ),
    },
  ])
})

test('flags choose the layout and the encoding', async () => {
  const answers = join(folder, 'Feedback_2026_10_05')
  mkdirSync(answers)
  writeFileSync(join(answers, 'a.txt'), `Name: \xc0\xe4\xe0\n${link([SOLUTION])}`, 'latin1')
  writeFileSync(join(answers, 'b.txt'), 'Hello')
  const run = (...flags) => command('mark', answers, '--challenge', link(), '--json', ...flags)
  expect((await run()).err).toMatch('choose another encoding with --encoding.')
  const { out } = await run('--layout', 'single', '--encoding', 'Windows-1251')
  expect(JSON.parse(out)).toMatchObject([{ name: 'Ада', met: true }])
  expect(await run('--layout', 'x')).toMatchObject({
    status: 2,
    err: expect.stringMatching('subfolders'),
  })
})

test('on Gradescope, failing code gets the violation’s sentence, its faults and a link that repeats it', async () => {
  const exercise = libraryDocument('repair-at-most-once')
  const teacher = link([], defaultInputs(exercise), { challenge: undefined })
  const file = join(folder, 'answer.py')
  const server = `class Server(Node):
    durable = ["seen"]
    def init(self):
        self.seen, self.results = set(), {}
    def on_call(self, sender, number, amount):
        if (sender, number) in self.results:
            self.send(sender, "reply", number=number, result=self.results[sender, number])
        elif (sender, number) not in self.seen:
            self.seen.add((sender, number))
            self.send(nodes(Account), "execute", client=sender, number=number, amount=amount)
    def on_done(self, sender, client, number, result):
        self.results[client, number] = result
        self.send(sender, "noted", client=client, number=number)
        self.send(client, "reply", number=number, result=result)
`
  writeFileSync(file, exercise.protocol.replace(/class Server.*?(?=# Everything below)/s, server))
  const before = process.cwd()
  process.chdir(folder)
  const { out } = await command('mark', file, '--challenge', teacher, '--gradescope').finally(() =>
    process.chdir(before),
  )
  const [reason, run] = JSON.parse(out).tests[0].output.split('\nOpen this run: ')
  expect(reason).toMatch(/Call \d of C\d never returns.* Faults: .*:S/)
  expect(run).toMatch(/^https:\/\/example.org\/#s=/)
  expect((await command('run', '--link', run)).out).toMatch('never returns')
})

test('the number of workers respects the memory', () => {
  expect([100e6, 768 * 2 ** 20, 2e9, 64e9].map((bytes) => workersFor(16, bytes))).toEqual([
    1, 1, 5, 16,
  ])
})
