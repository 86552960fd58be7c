// @slow
import { expect, test } from 'vitest'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { sweepAfterCrash } from './document.ts'

const at = (ms, action, target, amount?) => ({ time: ms * 1e6, action, target, amount })
function run(parameters, ...interventions) {
  const { trace, summary } = trial(sweepAfterCrash, { parameters, interventions })
  expect(summary.violations).toEqual([])
  return {
    trace,
    ...summary.metrics,
    limits: [...new Set(summary.limits?.map(({ limit }) => limit))],
  }
}

test.each(['crash', 'partition', 'program', 'server'])(
  'everything is released after the failure “%s”',
  (failure) => {
    expect(run({ failure })).toMatchObject({ resourcesLeaked: 0, forcedWrites: 0, limits: [] })
  },
)

test('messages are per link and forces per node, not per server', () => {
  for (const servers of [1, 2, 3])
    expect(run({ failure: 'none', servers })).toMatchObject({ messagesPerLink: 4, forcedWrites: 0 })
  for (const servers of [4, 5, 6])
    expect(run({ failure: 'none', servers })).toMatchObject({ messagesPerLink: 4, forcedWrites: 5 })
})

test.each(['at-client', 'moved'])(
  'a volatile node that cannot vote aborts the transaction, coordinator %s',
  (coordinator) => {
    const { trace, resourcesLeaked } = run({ failure: 'none', coordinator }, at(400, 'reboot', 'A'))
    expect(resourcesLeaked).toBe(0)
    const decisions = records(trace, Kind.decided).map((i) => trace.read(i).decision)
    expect(new Set(decisions)).toEqual(new Set(['abort']))
  },
)

test('immediate servers hear before the decision, and delayed ones last', () => {
  const { trace } = run({ failure: 'none' })
  const released = records(trace, Kind.resourceReleased)
  expect(released.map((i) => trace.string(trace.b(i)))).toEqual([
    'file',
    'update',
    'update',
    'lock',
    'window',
  ])
  expect(released[0]).toBeLessThan(records(trace, Kind.decided)[0])
})

test('moving the coordinator avoids blocking on the workstation', () => {
  expect(run({ failure: 'commit' })).toMatchObject({ resourcesLeaked: 2, limits: ['host-down'] })
  expect(run({ failure: 'commit', coordinator: 'moved' })).toMatchObject({
    resourcesLeaked: 0,
    limits: [],
  })
})

test.each(['at-client', 'moved'])(
  'a reboot anywhere in the commit leaks nothing, coordinator %s',
  (coordinator) => {
    for (const host of ['W', 'A', 'B', 'R1'])
      for (let ms = 498; ms < 600; ms += 8)
        expect(run({ failure: 'none', coordinator }, at(ms, 'reboot', host))).toMatchObject({
          resourcesLeaked: 0,
          limits: [],
        })
  },
)
