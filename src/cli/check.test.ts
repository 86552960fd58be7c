// @slow
import { randomBytes } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { LIMITS } from '../scenario/document/limits.ts'
import { command } from '../testing/runs/command.ts'

const PAXOS = 'src/testing/fixtures/paxos-bugs.py'
const SCRIPT = 'src/testing/fixtures/paxos-script.scenario.json'

const folder = mkdtempSync(join(tmpdir(), 'check-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function sim(...words) {
  const { status, out, err } = await command(...words)
  return { status, err, ...(out && JSON.parse(out)) }
}

test.each([
  [['--file', PAXOS, '--set', 'bug=last-promise'], 'agreement'],
  [['lost-reply', '--set', 'duplicateTable=off'], 'executed-at-most-once'],
  [['--file', SCRIPT, '--set', 'bug=own-value'], 'agreement'],
])('%j violates %s, as do its link and its faults', async (selection, check) => {
  const found = await sim('check', ...selection, '--runs', '200')
  expect(found).toMatchObject({ status: 1, found: true, violation: { check } })
  const faults = found.faults.flatMap((fault) => ['--at', fault])
  for (const run of [
    await sim('run', '--link', found.link),
    await sim('run', ...selection, '--seed', String(found.seed), ...faults),
  ])
    expect(run.violations).toContainEqual(expect.objectContaining(found.violation))
  expect(await sim('check', '--link', found.link, '--runs', '200')).toMatchObject({
    status: 1,
    violation: { check },
  })
})

test.each([
  [
    ['--file', PAXOS],
    expect.arrayContaining([
      'partitions',
      'reboots of Acceptor',
      'crashes between the sends of one handler',
    ]),
    expect.stringMatching(/^Check did not try lasting crashes, .*\.\n$/),
  ],
  [['lost-reply'], expect.arrayContaining(['lose']), expect.not.stringContaining('lost messages')],
  [['--file', SCRIPT], [], expect.stringContaining('only the seed varies')],
])('%j is clean, and says what was tried', async (selection, tried, err) => {
  expect(await sim('check', ...selection, '--runs', '10')).toMatchObject({
    ...{ status: 0, found: false, runs: 10, violation: null, faults: [], link: null },
    ...{ tried, err },
  })
})

test('a violation with too many faults for a link is reported, and its faults repeat it', async () => {
  // At the real limit, Check needs a minute to find that no fault can be left out.
  const { actions } = LIMITS
  onTestFinished(() => void Object.assign(LIMITS, { actions }))
  Object.assign(LIMITS, { actions: 5 })
  const selection = ['--file', 'src/testing/fixtures/many-faults.py', '--set', 'limit=5']
  const found = await sim('check', ...selection)
  expect(found).toMatchObject({ status: 1, found: true, link: null })
  expect(found.err).toContain('it has 6 faults, and the limit is 5')
  const faults = found.faults.flatMap((fault) => ['--at', fault])
  const run = await sim('run', ...selection, '--seed', String(found.seed), ...faults)
  expect(run.violations).toContainEqual(expect.objectContaining(found.violation))
})

test('a violation in a file that is too large for a link is reported without one', async () => {
  const file = join(folder, 'large.py')
  const code = 'class Server(Node):\n    pass\n@always\ndef never():\n    return False'
  writeFileSync(file, `# ${randomBytes(20_000).toString('hex')}\n${code}`)
  expect(await sim('check', '--file', file)).toMatchObject({
    ...{ status: 1, found: true, link: null },
    err: expect.stringContaining('its scenario is too large'),
  })
})

test('an error that needs a fault is the author’s, and no violation', async () => {
  const file = join(folder, 'twice.py')
  const lines = [
    'class Server(Node):',
    '    count = 2',
    '    def start(self):',
    '        self.tokens = [1]',
    '        self.send(nodes(Server)[2 - self.index], "take")',
    '    def on_take(self, sender):',
    '        self.tokens.pop()',
    'faults(duplication=True)',
  ]
  writeFileSync(file, lines.join('\n'))
  expect(await sim('check', '--file', file)).toMatchObject({
    ...{ status: 2, found: false, violation: null, error: { line: 7 } },
    ...{ faults: [expect.stringContaining('duplicate')], err: expect.stringContaining('Line 7') },
  })
})

test.each([
  [['--runs', '0'], /at least 1/],
  [['--runs', 'many'], /--runs/],
  [['--at', '1ms:crash:A1'], /chooses the faults itself/],
  [['--set', 'bug=nothing'], /nothing/],
])('%j is refused', async (words, reason) => {
  expect(await sim('check', '--file', PAXOS, ...words)).toEqual({
    status: 2,
    err: expect.stringMatching(reason),
  })
})
