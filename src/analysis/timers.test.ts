import { expect, test } from 'vitest'
import { Kind } from '../simulation/trace/kinds.ts'
import { NONE } from '../simulation/trace/record.ts'
import { programLoad } from '../systems/ipc/scenarios/program-load/document.ts'
import { records, trial } from '../testing/runs/trial.ts'
import { machineTracks } from './timeline/machine-tracks.ts'
import { runsFrom } from './timers.ts'

test('a timer runs from when the other side was last heard, for every view', () => {
  const { trace, setup } = trial(programLoad)
  const [set] = records(trace, Kind.timerSet, /send1\/timer1$/) as [number]
  const heard = records(trace, Kind.heard, /send1\/timer1$/)
  expect(heard.length).toBeGreaterThan(60)
  const timer = trace.entity(set)
  expect(runsFrom(trace, timer, set)).toBe(NONE)
  expect(runsFrom(trace, timer, set + 1)).toBe(set)
  expect(runsFrom(trace, timer, (heard[3] as number) + 1)).toBe(heard[3])
  const [at, longest] = [trace.length, trace.a(set) * 1000]
  // 64 packets take three times as long as the timer was set to; each lets it begin again.
  expect(trace.time(heard.at(-1) as number) - trace.time(set)).toBeGreaterThan(2 * longest)
  const { spans } = machineTracks(trace)(setup.hosts.find(({ name }) => name === 'W')).timers()
  const bars = spans.all.filter((span) => trace.entity(span.at) === timer)
  expect(bars.map((bar) => [bar.at, bar.end])).toEqual(
    [set, ...heard].map((begin, i) => [begin, heard[i] ?? trace.closeOf(set)]),
  )
  expect(runsFrom(trace, timer, at)).toBe(heard.at(-1))
})
