// @slow
import { expect, test } from 'vitest'
import { command } from '../../../testing/runs/command.ts'
import { at, session, typed } from '../../../testing/shell/session.ts'

const BUSY = { otherUsers: 'brief', workstations: 4 }
const undisturbed = session([typed(1, 'nothing')], BUSY)

test('the command line has the users’ terminals and their metrics, in place of the tour', async () => {
  const settings = ['--set', 'otherUsers=brief', '--set', 'workstations=4']
  const { status, out } = await command('run', 'whole-system', ...settings)
  const { parameters, terminals, metrics, simulatedNs } = JSON.parse(out)
  expect([status, terminals.W1]).toEqual([0, ''])
  const lines = ['W2', 'W3', 'W4'].flatMap((host) => terminals[host].match(/^\$ /gm))
  expect(metrics).toMatchObject({
    commandsRun: 0,
    otherCommandsRun: lines.length,
    otherCommandsFailed: 0,
  })
  // At 10 Mb/s, preambles and collisions add a few percent to the bytes that get through.
  const leastPercent = (100 * metrics.bytesOnWire * 800) / simulatedNs
  expect(metrics.cableBusyPercent / leastPercent).toBeCloseTo(1.03, 1)
  // The pool does nearly all of the computing.
  const poolMs = (metrics.poolBusyPercent / 100) * parameters.pool * metrics.simulatedMs
  expect(poolMs / metrics.cpuBusyMs).toBeGreaterThan(0.7)
  expect(poolMs / metrics.cpuBusyMs).toBeLessThan(1)
  expect(metrics.disksBusyPercent).toBeGreaterThan(1)
  expect(metrics.disksBusyPercent).toBeLessThan(metrics.poolBusyPercent)
})

test('the median is that of the other users’ full builds, and the user’s own commands are counted apart', () => {
  const { commands, summary } = undisturbed
  const builds = commands.filter(({ line }) => line === 'make -B')
  const times = builds.map(({ start, end }) => (end - start) / 1e6).sort((a, b) => a - b)
  expect(times.length).toBeGreaterThan(2)
  expect(summary.metrics).toMatchObject({
    otherBuildMs: times[Math.floor(times.length / 2)],
    otherCommandsFailed: 0,
    commandsRun: 1,
    commandsFailed: 1,
  })
})

test('builds that fail quickly give no build time, and a command that a crash ends has failed', () => {
  const { host, start } = undisturbed.commands.find(({ line }) => line === 'make -B')
  const faults = ['F2', 'F3', host].map((machine) => at(start / 1e9 + 1, 'crash', machine))
  const { commands, summary } = session(faults, BUSY)
  const failed = commands.filter(({ status }) => status !== 0)
  expect(failed.filter(({ status }) => status === undefined)).toHaveLength(1)
  expect(failed.map(({ line }) => line)).toContain('make -B')
  expect(summary.metrics).toMatchObject({ otherBuildMs: null, otherCommandsFailed: failed.length })
})

test('a run without other users has none of their metrics', () => {
  expect(
    Object.keys(session([]).summary.metrics).filter((name) => /^other|Percent$/.test(name)),
  ).toEqual([])
})
