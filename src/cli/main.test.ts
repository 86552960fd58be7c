// @slow
// Bad input gets one line on standard error and exit code 2.
import { expect, test } from 'vitest'
import { command } from '../testing/runs/command.ts'

test.each([
  ['list', 'foo'],
  ['run', 'lost-reply', '--over', '1'],
  ['run', 'lost-reply', '--set', '__proto__=1'],
  ['run', 'lost-reply', '--set', 'constructor=1'],
  ['run', 'lost-reply', '--set', 'lossPercent=400'],
  ['run', 'lost-reply', '--file', 'package.json'],
  ['run', '--file', 'package.json', '--link', '#s=x'],
  ['run', '--file', 'README.md'],
  ['run', 'nowhere'],
  ['run', 'lost-reply', '--seed', '-1'],
  ['run', 'lost-reply', '--at', 'now:crash:S'],
  ['cuts'],
  ['cuts', 'page-read'],
  ['cuts', 'lost-reply', '--derived'],
  ['sweep', 'reply-implosion', '--plot'],
  ['sweep', 'reply-implosion', '--plot', 'beauty'],
  ['sweep', 'reply-implosion', '--plot', 'waiting-time', '--metric', 'firstReplyMs'],
  ['sweep', 'reply-implosion', '--plot', 'waiting-time', '--seeds', '0'],
  ['sweep', 'lost-reply', '--plot', 'waiting-time'],
  ['sweep', 'lost-reply', '--file', 'e2e/fixtures/teacher.scenario.json'],
  ['sweep', '--file', 'nowhere.json', '--plot', 'by-rounds'],
  ['lab', 'nowhere'],
  ['lab', '--all'],
  ['dance'],
])('%s %s %s: one sentence, exit 2, nothing on stdout', async (...words) => {
  const { status, out, err } = await command(...words.filter(Boolean))
  expect(status).toBe(2)
  expect(out).toBe('')
  expect(err.trim().split('\n')).toHaveLength(1)
  const parts = err.trim().split(': ')
  expect(parts.filter((part, i) => i > 0 && part === parts[i - 1])).toEqual([])
})

test('how each command is used, for who asks', async () => {
  const { status, out, err } = await command('run', '--help')
  expect({ status, err }).toEqual({ status: 0, err: '' })
  expect(out.match(/^sim [\w-]+/gm)).toEqual(
    [
      'list',
      'run',
      'draw',
      'check',
      'what-if',
      'rules',
      'practice',
      'cuts',
      'lab',
      'sweep',
      'mark',
    ].map((w) => `sim ${w}`),
  )
})

test('an option that is none, and a scenario with a slip in its name', async () => {
  const { err } = await command('run', 'lost-reply', '--sead=7')
  expect(err).toMatch(/^There is no option --sead\. Usage: sim run </)
  expect((await command('run', 'lost-repyl')).err).toBe(
    'There is no scenario “lost-repyl”; the nearest is lost-reply.\n',
  )
})

test('a fault that found nothing is named as it was given', async () => {
  const fault = '1.5ms:heal:cable'
  const { out } = await command('run', 'lost-reply', '--at', fault)
  expect(JSON.parse(out)).toMatchObject({ interventions: [fault], didNotApply: [fault] })
})

test('what a program found missing is told', async () => {
  const { out } = await command('run', 'lost-reply', '--at', '0ns:destroy:S.server')
  expect(JSON.parse(out).notes).toEqual(['A.client: No account server was found.'])
})

test('every cut, as a table and as an object', async () => {
  const volatile = ['cuts', 'lost-reply', '--set', 'duplicateTable=volatile']
  const table = await command(...volatile)
  expect(table.status).toBe(1)
  expect(table.out).toMatch(/^lost-reply: crash of S at \d+ instants, 2 distinct states\n/)
  expect(table.out).toContain('executed-at-most-once violated in')
  const { status, out } = await command(...volatile, '--json')
  expect(status).toBe(1)
  const { counts, states, cuts: crashPoints } = JSON.parse(out)
  expect(counts).toMatchObject({ states: 2, brokenStates: 1, instants: crashPoints.length })
  // What it prints can be typed: the same run, by hand.
  const crashPoint = crashPoints.find(({ state }: { state: number }) => state === states[1].state)
  const at = crashPoint.at.flatMap((act: string) => ['--at', act])
  const run = await command('run', ...volatile.slice(1), ...at)
  expect(JSON.parse(run.out).metrics.executions).toBe(crashPoint.state)
})

test('the parameters have the given values, however they were typed', async () => {
  const { status, out } = await command('run', 'message-exchange', '--set', 'clock=10', '--json')
  expect(status).toBe(0)
  expect(JSON.parse(out).parameters).toMatchObject({ clock: '10', clients: 1 })
})

test('a scenario’s own plot, as the page computes it', async () => {
  const words = ['sweep', 'reply-implosion', '--plot', 'waiting-time', '--seeds', '1']
  const { status, out } = await command(...words, '--json')
  expect(status).toBe(0)
  const { metrics, lines, seeds } = JSON.parse(out)
  expect(seeds).toEqual([1])
  expect(lines[5]).toMatchObject({ set: { nicBuffers: 32, jitter: 'on' } })
  for (const metric of metrics) expect(lines[5].points[metric]).toHaveLength(7)
  const { out: table } = await command(...words, '--csv')
  expect(table.trim().split('\n')).toHaveLength(1 + 3 * 6 * 7)
})

test('a parameter of a teacher’s own file', async () => {
  const file = ['--file', 'e2e/fixtures/teacher.scenario.json']
  const words = ['sweep', ...file, '--switch', 'rounds=2,4', '--metric', 'framesSent']
  const { status, out } = await command(...words, '--seeds', '1')
  expect(status).toBe(0)
  const { scenario, points } = JSON.parse(out)
  expect(scenario).toBe('counting-through-a-crash')
  expect(points[1].mean).toBeGreaterThan(points[0].mean)
})

test('lab: the rows of the scenario that is named, and no other', async () => {
  const { status, out } = await command('lab', 'host-selection', '--json')
  const { rows } = JSON.parse(out) as { rows: { id: string; verdict: string }[] }
  expect(rows.length).toBeGreaterThan(2)
  for (const { id } of rows) expect(id).toMatch(/^host-selection/)
  expect(status).toBe(0)
})
