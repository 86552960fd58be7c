// @slow
import { expect, test } from 'vitest'
import { indexesOf } from '../../analysis/lesson/records.ts'
import { SOURCE_FILES, TASKS, taskKindOf } from '../../simulation/trace/other-users.ts'
import { wholeSystem } from '../../systems/shell/scenarios/whole-system/document.ts'
import { trial } from '../../testing/runs/trial.ts'
import { at, session, typed } from '../../testing/shell/session.ts'

const BUSY = { otherUsers: 'brief', workstations: 4, fanOut: 'parallel' }
const SECOND = 1e9
const undisturbed = session([], BUSY)

/** The commands of each shell, in the order in which the shells began. */
const byShell = ({ commands }) =>
  [...new Set(commands.map(({ shell }) => shell))].map((one) =>
    commands.filter(({ shell }) => shell === one),
  )

test('three users each copy the project, pause after every prompt, and stop in time', () => {
  expect(undisturbed.problems).toEqual([])
  expect(byShell(undisturbed)).toHaveLength(3)
  for (const commands of byShell(undisturbed)) {
    expect(commands.length).toBeGreaterThan(2)
    expect(commands[0].line).toMatch(/^mkdir -p (\/w[234]) && cp .* && cd \1$/)
    for (const [i, { line, start, status }] of commands.entries()) {
      expect([line, status]).toEqual([line, 0])
      expect(taskKindOf(line) === 'setup', line).toBe(i === 0)
      expect(start - (commands[i - 1]?.end ?? 0)).toBeGreaterThan(0.5 * SECOND)
      expect(start).toBeLessThan(20.1 * SECOND)
    }
  }
})

test('a line follows from the prompt that its user has waited for', () => {
  const { trace, summary } = trial(
    wholeSystem,
    { parameters: { ...BUSY, tour: 'off' } },
    'everything',
    { untilNs: 3 * SECOND },
  )
  const lines = indexesOf(trace, 'lineTyped')
  expect(new Set(lines.map((line) => trace.read(trace.cause(line)).type))).toEqual(
    new Set(['promptShown']),
  )
  expect(summary.violations).toEqual([])
})

test('a crash changes nothing before it, and its user carries on in the same directory after the restart', () => {
  const crashed = session([at(6, 'crash', 'W3'), at(8, 'reboot', 'W3')], BUSY)
  const before = ({ commands }) => commands.filter(({ end }) => end < 6 * SECOND)
  expect(before(crashed).length).toBeGreaterThan(3)
  expect(before(crashed)).toEqual(before(undisturbed))
  const [first, ...later] = byShell(crashed).at(-1)
  expect(first).toMatchObject({ line: 'cd /w3', status: 0 })
  expect(later.length).toBeGreaterThan(0)
  expect(crashed.problems).toEqual([])
})

test('a user whose first copy fails tries again', () => {
  const { commands } = session([at(0.2, 'isolate', 'W2'), at(9, 'heal', 'ether')], {
    ...BUSY,
    workstations: 2,
  })
  const copies = commands.filter(({ line }) => line.startsWith('mkdir'))
  expect(copies[0].status).not.toBe(0)
  expect(copies.at(-1).status).toBe(0)
})

test('nobody else can type on a simulated user’s workstation', () => {
  expect(() => session([typed(1, 'ls', 'W2')], BUSY)).toThrow(/^A simulated user is working at W2/)
  expect(() => session([typed(1, 'ls', 'P1')], BUSY)).toThrow(/Type on W1\.$/)
})

test('the shares of the tasks make a whole, and each line tells its kind', () => {
  expect(TASKS.reduce((sum, { percent }) => sum + percent, 0)).toBe(100)
  for (const { kind, lines } of TASKS)
    for (const line of lines)
      for (const file of SOURCE_FILES)
        expect(taskKindOf(line.replace('FILE', file).replace('MARK', 'W2-17'))).toBe(kind)
  expect(taskKindOf('make clean')).toBeUndefined()
})
