import { describe, expect, test } from 'vitest'
import { at, session, typed } from '../../testing/shell/session.ts'

/** What each line printed. The run must report no violation. */
function outputs(actions) {
  const { commands, problems } = session(actions)
  expect(problems).toEqual([])
  return commands.map(({ output }) => output.trimEnd())
}
const instants = (from, step, count) => Array.from({ length: count }, (_, i) => from + i * step)

describe('a job that is killed while it migrates', () => {
  const moving = (line) => [typed(1, line), typed(2, 'migrate P2 P3', 'W2')]
  const number = () =>
    /(\d+) +\d+ +P2/.exec(outputs([typed(1, 'sleep 5 @ P2 &'), typed(2, 'ps')])[1])[1]
  test.each([
    ['kill %1', 'primes 50000 > out @ P2 &', () => 'kill %1'],
    ['Ctrl-C', 'primes 50000 > out @ P2', () => '^C'],
    ['its number', 'primes 50000 > out @ P2 &', () => `kill ${number()}`],
  ])('ends after %s', (_, line, killing) => {
    const kill = killing()
    // From the last round of copying, through the freeze, to the handover.
    for (const time of instants(2.37, 0.012, 10)) {
      const { commands, problems, summary } = session([...moving(line), typed(time, kill)])
      expect([time, problems]).toEqual([time, []])
      expect(commands.map(({ output }) => output).join()).not.toContain('did not answer')
      // The program would compute for five seconds.
      expect(summary.metrics.cpuBusyMs, `at ${time} s`).toBeLessThan(4000)
    }
  })
  test('is followed to its new host although both hosts have missed the multicast', () => {
    const { commands, summary } = session([
      ...moving('primes 100000 @ P2 &'),
      at(2.99, 'isolate', 'P2,P3'),
      typed(3, 'kill %1'),
      at(3.15, 'heal', 'cable'),
    ])
    expect(commands[2].output).toBe('Killed  primes 100000\n')
    expect(summary.metrics.cpuBusyMs).toBeLessThan(6000)
  })
})

test('a program whose migration fails before the freeze still belongs to its system', () =>
  expect(
    outputs([
      typed(1, 'echo a > log'),
      typed(2, 'primes 30000 >> log @ P2 &'),
      typed(3, 'migrate %1 P3'),
      at(3.15, 'crash', 'P3'),
      typed(9, 'cat log'),
    ]).at(-1),
  ).toBe('a\n3245 primes up to 30000'))
