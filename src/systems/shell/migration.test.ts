// @slow
import { describe, expect, test } from 'vitest'
import { recordsOf } from '../../analysis/api.ts'
import { spreadCases } from '../../testing/harness/sweep-size.ts'
import { SweptFaults } from '../../testing/runs/applied-faults.ts'
import { trial } from '../../testing/runs/trial.ts'
import { at, session, typed } from '../../testing/shell/session.ts'
import { wholeSystem } from './scenarios/whole-system/document.ts'

/** What each line printed. The run must report no violation. */
function outputs(actions, parameters = {}) {
  const { commands, problems } = session(actions, parameters)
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
      expect(commands.map(({ output }) => output).join()).not.toMatch(/did not answer|lost contact/)
      // The program would compute for five seconds.
      expect(summary.metrics.cpuBusyMs, `at ${time} s`).toBeLessThan(4000)
    }
  })
  test.each([
    ['migrate P2 P3', 'killed after it had left P2'],
    ['migrate P2 P3; migrate P3 P4', 'killed after it had left P2'],
    ['migrate P2 P3; migrate P3 P2', 'killed on P2'],
  ])('is reported as killed by its number after “%s”', (moves, report) =>
    expect(
      outputs([typed(1, 'sleep 5 @ P2 &'), typed(2, `${moves}; kill ${number()}`, 'W2')])[0],
    ).toContain(`sleep: ${report}; it changed no files`),
  )
  test('is not reported as killed if its host is cut off before the request arrives', () => {
    const lines = [...moving('sleep 5 @ P2 &'), typed(3, `kill ${number()}`, 'W2')]
    const { trace } = trial(wholeSystem, { parameters: { tour: 'off' }, interventions: lines })
    const ended = recordsOf(trace, ['processDestroyed']).find(
      ({ host, time }) => host === 'P3' && time > 3e9,
    )
    const request = recordsOf(trace, ['sendOpen']).findLast(
      ({ host, index }) => host === 'W2' && index < ended.index,
    )
    const [job, , kill] = outputs([...lines, at(request.time / 1e9, 'isolate', 'P3')])
    expect(kill).toBe('kill: P3 did not answer')
    expect(job).toContain('sleep: lost contact with the program started on P2')
  })
  test('just after the handover leaves migrate its answer', () => {
    const kill = `kill ${number()}`
    for (const time of instants(2.394, 0.002, 5)) {
      const [, answer] = outputs([...moving('sleep 3 @ P2 &'), typed(time, kill)], { pool: 3 })
      expect(answer, `at ${time} s`).toBe('sleep 3: moved from P2 to P3')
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

describe('a fault during a migration', () => {
  const SYSTEM = { pool: 2 }
  const LINES = [typed(0.5, 'sleep 2 @ P1 &'), typed(0.8, 'migrate %1 P2'), typed(0.8, 'wait')]
  const GRANT = 'P2.receiver/send1/SEND.1'

  const traceOf = (interventions) =>
    trial(wholeSystem, { parameters: { tour: 'off', ...SYSTEM }, interventions }).trace

  test('at any frame leaves no command and no job waiting', () => {
    const trace = traceOf(LINES)
    const [from, to] = recordsOf(trace, ['commandBegun', 'commandEnded']).slice(2)
    const all = recordsOf(trace, ['packetOut'])
      .filter(({ index }) => from.index < index && index < to.index)
      .map(({ entity, time }) => ({ name: trace.nameOf(entity), seconds: time / 1e9 }))
    // Each page is a frame, and a sample of them all would hold little else.
    const frames = Object.values(Object.groupBy(all, ({ name }) => name.includes('/DATA'))).flatMap(
      (some) => spreadCases(some, { tiers: 3, full: some.length }, 'migration'),
    )
    const swept = new SweptFaults()
    const answers = new Set()
    for (const { name, seconds } of new Set([all.find(({ name }) => name === GRANT), ...frames]))
      for (const fault of [
        at(0.7, 'hold', name),
        ...['P1', 'P2'].map((host) => at(seconds, 'crash', host)),
        ...['W1', 'P1', 'P2'].map((host) => at(seconds, 'isolate', host)),
      ]) {
        const { commands, problems, summary } = session([...LINES, fault], SYSTEM)
        const ended = commands.filter(({ end }) => end !== undefined).length
        expect([problems, ended], `${fault.action} ${fault.target} at ${name}`).toEqual([[], 3])
        swept.add([fault], summary)
        answers.add(commands[1].output)
      }
    swept.expectEachKindApplied()
    expect(answers).toContain('migrate: sleep 2 was not moved\n')
    expect(answers).toContain('migrate: lost contact during the migration\n')
  })

  test('cannot destroy the mover, which alone can unfreeze the program', () =>
    expect(() => session([...LINES, at(1, 'destroy', 'P1.mover')], SYSTEM)).toThrow(
      'names no process of this scenario',
    ))

  test('that holds up the source for a long time does not leave the program frozen', () => {
    const lines = [typed(0.5, 'sleep 2 &'), ...LINES.slice(1)]
    const seconds = recordsOf(traceOf(lines), ['guestFrozen'])[0].time / 1e9 + 0.002
    const pause = at(seconds, 'pause', 'W1', { amount: 40e6 })
    // A request makes the manager reclaim the helpers that it takes for abandoned.
    const request = typed(seconds + 39.9, 'ps', 'W2')
    const { commands, problems } = session([...lines, pause, request], SYSTEM)
    expect([problems, commands[0].output]).toEqual([[], expect.stringContaining('[1] Done')])
  })
})
