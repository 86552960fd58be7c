// @slow
/** Several users and long sessions reach aliens and identifiers that have had an earlier owner. */
import { expect, test } from 'vitest'
import { at, session, typed } from '../../../../testing/shell/session.ts'

const times = (count, make) => Array.from({ length: count }, (_, i) => make(i)).flat()
const outage = (from, until) => [at(from, 'isolate', 'W2'), at(until, 'heal', 'ether')]

test('the exit status of an abandoned program does not end another user’s command', () => {
  const { commands, problems } = session([
    typed(10, 'primes 100000 @ P1', 'W2'),
    ...outage(11, 11.8),
    typed(13, 'primes 200000 @ P1 > b; echo status $?; cat b'),
  ])
  expect(commands[1].output).toMatch(/^status 0\n.*17984/)
  expect(problems).toEqual([])
})

test('the migration of an abandoned program does not fail another user’s job', () => {
  const { commands, notices, problems } = session([
    typed(1.332, 'primes 50000 @ P3', 'W2'),
    ...outage(2.653, 3.534),
    typed(4.868, 'primes 78000 @ P3 &'),
    typed(5.095, 'migrate P3 P2'),
  ])
  const shown = [...commands.slice(1).map(({ output }) => output), ...notices].join('')
  expect(shown).toContain('7662')
  expect(shown).not.toContain('lost contact')
  expect(problems).toEqual([])
})

test('a processor still answers after it has declined hundreds of requests', () => {
  const pipeline = times(7, () => 'true @ P1').join(' | ')
  const { commands, problems } = session([
    ...times(32, (i) => typed(2 + 2 * i, pipeline)),
    typed(600, 'hostname @ P8', 'W2'),
  ])
  expect([commands.at(-1).output, problems]).toEqual(['P8\n', []])
})

test.each([8, 40])('a program keeps its identifier through %i further migrations', (count) => {
  const later = 5 + 2 * count
  const { commands, notices, problems } = session([
    typed(1, `sleep ${later + 20} @ P1 &`),
    typed(2, 'migrate P1 P2'),
    ...times(count, (i) => [
      typed(5 + 2 * i, 'sleep 1 @ P1 &', 'W2'),
      typed(5.3 + 2 * i, 'migrate P1 P3', 'W2'),
    ]),
    ...times(4, (i) => typed(later + 3 * i, times(9, () => 'hostname @ P1').join('; '), 'W2')),
    typed(later + 14, 'wait; echo status $?'),
  ])
  expect(commands.filter(({ status }) => status !== 0)).toEqual([])
  expect(commands.filter(({ output }) => output === 'P1\n'.repeat(9))).toHaveLength(4)
  expect(commands.at(-1).output).toContain('status 0')
  expect([notices.filter((line) => /lost/.test(line)), problems]).toEqual([[], []])
})
