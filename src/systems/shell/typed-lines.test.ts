// @slow
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { buildLessonModel } from '../../analysis/lesson/build.ts'
import { run } from '../../cli/run.ts'
import { loadDocument } from '../../scenario/document/loading/load.ts'
import { withSession } from '../../scenario/document/with-session.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import { decodeLink, encodeLink } from '../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../sharing/links/state.ts'
import { USAGE } from '../../simulation/trace/shell-commands.ts'
import { Trace } from '../../simulation/trace/trace.ts'
import { FAULT_USAGE } from '../../simulation/trace/typed-faults.ts'
import { trial } from '../../testing/runs/trial.ts'
import { continuedSession } from '../../testing/shell/continued.ts'
import { at, typed } from '../../testing/shell/session.ts'
import { describeLesson } from './analysis/diagram.ts'
import { complete, terminalRecords, terminalState } from './analysis/screen.ts'
import { BUILTINS } from './model/builtins.ts'
import { COMMANDS } from './model/commands/index.ts'
import { wholeSystem } from './scenarios/whole-system/document.ts'

test('--type replaces the tour and reports each terminal', async () => {
  const { text, status } = await run([
    'whole-system',
    '--type',
    '1s:W1:echo hi > a',
    '--type',
    '9s:W2:cat a',
    '--at',
    '5s:crash:F1',
  ])
  expect([status, JSON.parse(text).terminals]).toEqual([
    0,
    { W1: '$ echo hi > a\n', W2: '$ cat a\nhi\n' },
  ])
})

test.each([
  ['ls', /TIME:HOST:LINE/],
  ['1s:F1:ls', /Type on W1 or W2/],
  [`1s:W1:${'x'.repeat(201)}`, /at most 200/],
  ['1s:W1:crash F9', /no machine “F9” to crash; the machines are W1 W2 P1/],
  ['1s:W1:reboot', /needs one machine/],
  ['1s:W1:ls; crash F1', /alone on its line/],
  ['1s:F1:heal', /Type on W1 or W2/],
  ['1s:W1:a\nb', /line breaks/],
])('--type refuses bad input (%#)', async (line, error) => {
  await expect(run(['whole-system', '--type', line])).rejects.toThrow(error)
})

test('typed faults act at once, are echoed, and are kept in links and files', async () => {
  const lines = [
    '1s:W1:sleep 9',
    '2s:W1:crash f1',
    '3s:W1:partition F3',
    '4s:W2:cat calc.h',
    '30s:W2:heal',
    '30s:W2:reboot F1',
    '33s:W2:echo "a; crash F1" > a; where a',
  ]
  const report = async (...args) => JSON.parse((await run(args)).text)
  const { terminals, interventions, fingerprint } = await report(
    'whole-system',
    ...lines.flatMap((line) => ['--type', line]),
  )
  expect(terminals.W1).toBe('$ sleep 9\n$ crash F1\n$ partition F3\n')
  expect(terminals.W2).toMatch(/No quorum.*\n\$ heal\n\$ reboot F1\n.*\n.*F1 v1, F2 v1, F3 v1\n$/)
  expect(interventions.slice(1, 3)).toEqual(['2s:crash:F1:W1', '3s:isolate:F3:W1'])
  const again = interventions.flatMap((each) => ['--at', each])
  expect((await report('whole-system', '--set', 'tour=off', ...again)).fingerprint).toBe(
    fingerprint,
  )
  const inputs = {
    ...defaultInputs(wholeSystem),
    interventions: [at(1, 'crash', 'F1', { typedOn: 'W2' })],
  }
  const saved = loadDocument(JSON.stringify(withSession(wholeSystem, inputs)), { hosts: 256 })
  expect(saved.document.interventions.at(-1)).toEqual(inputs.interventions[0])
})

test('a stored line that names a fault still goes to the shell', async () => {
  const { text } = await run(['whole-system', '--set', 'tour=off', '--at', '1s:type:W1:crash F1'])
  expect(JSON.parse(text).terminals.W1).toBe('$ crash F1\ncrash: command not found\n')
})

test('a continued run equals a fresh one, record for record', () => {
  const session = continuedSession()
  for (const line of ['echo a > a', 'cat a | wc', 'nonsense', 'ls']) session.type(line)
  expect(session.restarts).toBe(0)
  const fresh = trial(wholeSystem, session.inputs)
  const trace = new Trace()
  for (const chunk of session.chunks) trace.append(chunk)
  const dump = (from) =>
    JSON.stringify(
      Array.from({ length: from.length }, (_, i) => [from.at(i), from.nameOf(from.entity(i))]),
    )
  expect(session.summary).toEqual(fresh.summary)
  expect(dump(trace) === dump(fresh.trace)).toBe(true)
  session.type('ls', 1e8)
  expect(session.restarts).toBe(1)
})

test('links and saved files replay what was typed', () => {
  const interventions = [
    typed(1, 'echo "a:b=1 !~% é" > x '),
    ...Array.from({ length: 70 }, () => typed(2, '')),
  ]
  const inputs = {
    ...defaultInputs(wholeSystem),
    seed: 7,
    parameters: { pool: 2, lossPercent: 5 },
    interventions,
  }
  expect(
    decodeLink(
      encodeLink({ inputs, cursor: { time: 0, ordinal: 0 }, selection: null, view: USUAL_VIEW }),
    ).state.inputs,
  ).toEqual(inputs)
  const loaded = loadDocument(JSON.stringify(withSession(wholeSystem, inputs)), { hosts: 256 })
  expect(loaded.sentence).toBeUndefined()
  const [saved, original] = [trial(loaded.document), trial(wholeSystem, inputs)].map(
    ({ summary }) => summary,
  )
  expect(saved.fingerprint.slice(-4)).toBe(original.fingerprint.slice(-4))
  // The tour's first line came before the user's; its others are left out.
  expect(original.metrics.commandsRun).toBe(72)
})

test('Tab completes commands, files and machines', () => {
  const shown = trial(wholeSystem, {
    interventions: [typed(0, 'echo a | sort > mango'), typed(0, 'ps', 'W2')],
  })
  const completed = (line) => complete(shown, shown.trace.length, '/src', line).line
  expect(['mig', 'cat m', 'cat man', 'ls ../t', 'ls @ P8'].map(completed)).toEqual([
    'migrate ',
    'cat ma',
    'cat mango ',
    'ls ../tmp/',
    'ls @ P8 ',
  ])
})

function chartOf(interventions) {
  const shown = trial(wholeSystem, { interventions })
  const figure = buildLessonModel(shown, [describeLesson]).figures.get('activity')
  return (time) => {
    const prefix = shown.trace.prefix({ time, ordinal: -1 })
    const past = (records, last = records.length) =>
      records.filter(({ index }) => index < prefix).slice(-last)
    return figure({ prefix, time, until: time, past }).rows.flatMap(({ label, bars }) =>
      bars.map((bar) => `${label} ${bar.label}`),
    )
  }
}

test('the chart shows servers that are in doubt', () => {
  const barsAt = chartOf([typed(0.1, 'echo 1 > a'), at(0.2, 'crash', 'W1'), typed(5, 'ls', 'W2')])
  expect(barsAt(9e9).filter((bar) => bar.startsWith('F'))).toEqual([
    'F1 in doubt',
    'F2 in doubt',
    'F3 in doubt',
  ])
})

test('the chart shows transactions, writes and faults, and nothing of the future', () => {
  const barsAt = chartOf([
    typed(0.1, 'begin; touch a b; begin; rm a'),
    at(1, 'cut', 'cable', { amount: 370 }),
    typed(2, 'abort; commit'),
    typed(10, 'rm b'),
  ])
  expect(barsAt(0.9e9)).toEqual(['W1 transaction T1', 'W1 nested transaction', 'W1 touch', 'W1 rm'])
  expect(barsAt(9e9)).toEqual([
    'W1 transaction T1 ends in commit',
    'W1 nested transaction ends in abort',
    'W1 touch',
    'W1 rm',
    'F1 2 files',
    'F2 2 files',
    'Network partitioned',
  ])
  expect(barsAt(11e9)).toContain('F1 b deleted')
})

test('clear empties the screen and keeps the history', () => {
  const { trace } = trial(wholeSystem, { interventions: [typed(0, 'ls'), typed(0, 'clear; pwd')] })
  const { lines, history } = terminalState(terminalRecords(trace), 'W1')
  expect([lines.map(({ text }) => text), history]).toEqual([['/src'], ['ls', 'clear; pwd']])
})

test('help and the manual list every command, under the same purposes', () => {
  const [table] = readFileSync('docs/shell.md', 'utf8').match(/^\| Files \|.*?(?=\n\n)/ms)
  const rows = table.split('\n').map((row) => [row.split(' ')[1], row.match(/(?<= `)\w+/g)])
  const { trace } = trial(wholeSystem, { interventions: [typed(0, 'help')] })
  const printed = terminalState(terminalRecords(trace), 'W1').lines.map(({ text }) => text)
  for (const [purpose, names] of rows)
    expect(printed).toContain(`${purpose}: ${[...new Set(names)].join(' ')}`)
  expect(new Set(rows.flatMap(([, names]) => names))).toEqual(new Set(USAGE.keys()))
})

test('exactly the commands that exist have a usage', () => {
  expect([...USAGE.keys()].sort()).toEqual(
    [...COMMANDS.keys(), ...BUILTINS.keys(), ...FAULT_USAGE.keys(), 'time'].sort(),
  )
})
