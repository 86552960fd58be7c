// The coordinator's state diagram agrees with what the coordinator does, wherever it crashes.
import { expect, test } from 'vitest'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { twoPhaseCommit } from '../scenarios/two-phase-commit/document.ts'

const KINDS = [
  'change:branchState',
  'commitBegun',
  'decided',
  'recovered',
  'logWritten',
  'crash',
  'reboot',
]
const recordsOfC = ({ trace }) => recordsOf(trace, KINDS).filter(({ host }) => host === 'C')
const runOf = (parameters, faults = []) =>
  trial(twoPhaseCommit, { parameters, interventions: faults.map(parseFault) })

/** The states that the diagram shows for C, one after another. */
async function pathOf(run) {
  const figure = await figureOf(run, 'coordinator-states')
  const states = recordsOfC(run).flatMap(({ index }) =>
    figure(index + 1).nodes.flatMap(({ id, note }) => (note?.startsWith('C') ? id : [])),
  )
  return states.filter((state, i) => state !== states[i - 1])
}

test.each([
  ['every vote is YES', {}, [], 'active voting committed'],
  ['a vote is NO', { noVotes: 1 }, [], 'active voting aborted'],
  ['every participant only reads', { readOnly: 3 }, [], 'active voting committed'],
  [
    'the client aborts',
    { byHand: 'on' },
    ['60ms:call:C:write T a', '100ms:call:C:abort T'],
    'active aborted',
  ],
])('if %s, the coordinator takes the arrows for that', async (_, parameters, faults, path) => {
  expect((await pathOf(runOf(parameters, faults))).join(' ')).toBe(path)
})

test('a vote that does not come leads to aborted', async () => {
  const { time } = recordsOfC(runOf({})).find(({ type }) => type === 'commitBegun')
  expect(await pathOf(runOf({}, [`${time}ns:crash:P2`]))).toEqual(['active', 'voting', 'aborted'])
})

test('after any crash it moves only along arrows, and ends as the participants do', async () => {
  const clean = runOf({})
  const { edges } = (await figureOf(clean, 'coordinator-states'))()
  const arrows = edges.map(({ from, to }) => `${from} ${to}`)
  const times = [...new Set(recordsOfC(clean).map(({ time }) => time))]
  const between = times.slice(1).map((time, i) => Math.round((times[i] + time) / 2))
  const instants = [...times.flatMap((time) => [time - 1, time + 1]), ...between]
  const ends = new Set()
  for (const time of instants) {
    const run = runOf({}, [`${time}ns:crash:C`, `${time + 50e6}ns:reboot:C`])
    const path = await pathOf(run)
    for (const [i, state] of path.slice(1).entries())
      expect(arrows).toContain(`${path[i]} ${state}`)
    const outcomes = recordsOf(run.trace, ['decided'])
      .filter(({ host }) => host !== 'C')
      .map(({ decision }) => (decision === 'commit' ? 'committed' : 'aborted'))
    const last = (await figureOf(run, 'coordinator-states'))().nodes.find(({ note }) => note)?.id
    // A coordinator that nobody asks never hears of its forgotten transaction again.
    for (const outcome of outcomes) expect(last ?? 'aborted', `${time}`).toBe(outcome)
    ends.add(last)
  }
  expect(ends).toEqual(new Set([undefined, 'aborted', 'committed']))
})

test('a restart that recovers an earlier commit does not commit the open transaction', async () => {
  const calls = ['60ms:call:C:run 1', '400ms:call:C:write T a']
  const run = runOf({ byHand: 'on' }, [...calls, '450ms:reboot:C'])
  expect(recordsOfC(run).map(({ type }) => type)).toContain('recovered')
  expect(await pathOf(run)).toEqual(['active', 'voting', 'committed', 'active'])
})

test('a crashed coordinator stays in the state in which it crashed', async () => {
  const { time } = recordsOfC(runOf({})).find(({ type }) => type === 'commitBegun')
  const { nodes } = (await figureOf(runOf({}, [`${time + 5e6}ns:crash:C`]), 'coordinator-states'))()
  expect(nodes.find(({ note }) => note)?.id).toBe('voting')
})
