// @slow
// The processes that a user starts in the Sandbox.
import { expect, test } from 'vitest'
import { hasFailed, invariantsAt } from '../../../../analysis/invariants.ts'
import { chipText } from '../../../../analysis/lesson/figure.ts'
import { latest } from '../../../../analysis/lesson/sorted.ts'
import { runTracks } from '../../../../analysis/timeline/run-tracks.ts'
import { defaultInputs } from '../../../../scenario/document/default-inputs.ts'
import { auditedByHand } from '../../../../testing/experiment-sweep/examine.ts'
import { stage } from '../../../../testing/experiments/staged.ts'
import { drawCalls } from '../../../../testing/library/random-calls.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { nobodyHoldsTheList as document } from './document.ts'

const { values, readyMs } = document.byHand

async function play(steps: string, given = {}) {
  const { run, findings } = await stage(document.id, 1000, steps, { ...values, ...given })
  expect(findings).toEqual([])
  const { model, summary } = run
  const { operations, decisions } = model.work()
  const last = model.trace.length
  const tableOf = ({ rows }) => latest(rows[0].history, last).chips.map(chipText).join(' ')
  return {
    model,
    operations,
    decisions,
    violations: summary.violations.map(({ check }) => check),
    result: operations.at(-1)?.result,
    tables: model.cards.map(tableOf).join('|'),
    offered: model.cards.map(({ offered }) => latest(offered, last).names),
  }
}

test.each([
  ['D:multicast', 'replies from a1 and b1', 'a1|b1||'],
  ['A:send a1', 'a reply from b1', 'a1|b1||'],
  [
    'C:add, B:add, D:join d1, C:start, C:send c2',
    'replies from a1, b1, b2, c1 and d1',
    'a1|b1 b2|c1|d1',
  ],
  ['B:leave b1, D:multicast', 'a reply from a1', 'a1|||'],
  ['B:exit b1, D:multicast', 'a reply from a1', 'a1|||'],
  ['B:exit b1, B:join b1', 'there is no process b1', 'a1|||'],
  ['B:exit b1, B:add, destroy:B.b2, B:add, D:multicast', 'replies from a1 and b3', 'a1|b3||'],
  ['B:add, B:add, B:exit b2, B:add', 'b5 joined', 'a1|b1 b3 b5||'],
  ['B:join b1', 'b1 is a member already', 'a1|b1||'],
  ['D:leave d1', 'd1 is not a member', 'a1|b1||'],
  ['B:add, +0:B:add, +0:B:add', 'B has 3 processes already', 'a1|b1 b2 b3||'],
  ['crash:B, D:multicast', 'a reply from a1', 'a1|||'],
  ['crash:B, reboot:B, B:add, D:multicast', 'replies from a1 and b2', 'a1|b2||'],
  ['crash:A, C:add', 'c1 joined', '|b1|c1|'],
  ['crash:D, reboot:D, D:multicast', 'replies from a1 and b1', 'a1|b1||'],
  ['D:destroy-all, D:multicast', 'no reply', '|||'],
  ['D:destroy-all, B:add', 'b2 created the group', '|b2||'],
  ['isolate:C, C:add, heal:cable, D:multicast', 'replies from a1, b1 and c1', 'a1|b1|c1|'],
  ['isolate:B, D:destroy-all', 'destroyed on A', '|b1||'],
  ['B:suspend b1, D:multicast', 'a reply from a1', 'a1|b1||'],
  ['B:suspend b1, B:leave b1', 'b1 is suspended', 'a1|b1||'],
  ['B:suspend b1, B:resume b1, B:leave b1', 'b1 left', 'a1|||'],
  ['D:suspend d1, D:multicast', 'replies from a1 and b1', 'a1|b1||'],
  ['D:suspend-all, D:multicast, destroy:D.d1', 'd1 has ended', 'a1|b1||'],
])('%s gives “%s”', async (steps, result, tables) => {
  expect(await play(steps)).toMatchObject({ result, tables, violations: [] })
})

test('opens on a group of two, with nothing under way', async () => {
  const { model } = await play('D:start')
  const { trace } = model
  const prefix = trace.prefix({ time: readyMs * 1e6, ordinal: -1 })
  expect(trace.time(prefix)).toBe(1e9)
  const [group] = runTracks(model).overview.filter(({ name }) => name === 'Group 256')
  const { stretches } = group.spans.all[0].declared
  expect(stretches.filter(({ at }) => at < prefix).map(({ words }) => words[0])).toEqual([
    'a1',
    'a1, b1 (b1 joins)',
  ])
})

test('a Send to suspended members waits for the first reply until they are resumed', async () => {
  const stuck = await play('C:suspend-all, D:multicast')
  expect(stuck.operations[1]).toMatchObject({
    state: 'waiting',
    waits: [{ words: 'waits for the first reply' }],
  })
  expect(stuck.violations).toEqual([])
  const { operations } = await play('C:suspend-all, D:multicast, D:send d1, C:resume-all')
  expect(operations.map(({ result }) => result)).toEqual([
    'suspended on A and B',
    'replies from a1 and b1',
    'replies from a1 and b1',
    'resumed on A and B',
  ])
  expect(operations[2].waits.map(({ words }) => words)).toEqual([
    'waits for d1’s earlier operation',
    'waits for the first reply',
    'waits for further replies',
  ])
})

test('a machine has one bar at a time for its suspended processes', async () => {
  const { model } = await play('B:add, D:suspend-all, B:resume b1')
  const bars = model.unfolded.all.filter(
    ({ node, tone }) => node.name === 'B' && tone === 'pending',
  )
  expect(bars.map(({ label }) => label)).toEqual(['b1 and b2 are suspended', 'b2 is suspended'])
})

test('a restricted group refuses the processes of D’s user', async () => {
  const restricted = { group: 'restricted' }
  expect((await play('D:join d1', restricted)).result).toBe('d1 belongs to another user')
  const unchecked = await play('D:join d1', { ...restricted, users: 'unchecked' })
  expect(unchecked.violations).toEqual(['same-user'])
})

test('a faulty kernel keeps a process that has exited in its table', async () => {
  expect(await play('B:exit b1', { ended: 'kept' })).toMatchObject({
    tables: 'a1|b1||',
    violations: ['union-is-truth'],
  })
})

test('that violation is shown from the exit on, and not only at the end of the run', async () => {
  const { model } = await play('B:exit b1, C:add', { ended: 'kept' })
  const hasFailedAt = (time: number): boolean =>
    invariantsAt(model, model.trace.prefix({ time, ordinal: -1 })).some(hasFailed)
  expect([hasFailedAt(0.9e9), hasFailedAt(1.1e9)]).toEqual([false, true])
})

test('machines and processes are offered only what makes sense', async () => {
  const { offered } = await play('B:add, B:start, B:suspend b1')
  expect(offered[1].join(', ')).toBe(
    'multicast, suspend-all, resume-all, destroy-all, resume b1, leave b2, send b2, suspend b2, exit b2, join b3, send b3, suspend b3, exit b3',
  )
  expect((await play('D:destroy-all')).offered[0]).toEqual(['start', 'add', 'multicast'])
})

test('random operations violate nothing, and are stated truly', { timeout: 120_000 }, async () => {
  const parameters = { ...values, byHand: 'on' }
  const { offers } = trial(document, { parameters }, 'nothing').setup
  for (let seed = 1; seed <= 30; seed++) {
    const interventions = drawCalls(offers, seed).map((call) => ({
      ...call,
      time: call.time + (seed % 3 ? readyMs * 1e6 : 0),
    }))
    const { run, findings } = await auditedByHand(document, {
      ...defaultInputs(document),
      parameters,
      interventions,
    })
    const { violations } = run.summary
    expect({ seed, findings, violations }).toEqual({ seed, findings: [], violations: [] })
    expect(run.model.work().operations).toHaveLength(interventions.length)
  }
})

test('the group’s lane keeps the sides of a partition apart until it is healed', async () => {
  const { model } = await play('isolate:C, C:add, heal:cable')
  const bars = model.unfolded.all.filter(({ node }) => node.name === 'Group')
  expect(bars.slice(1).map(({ label }) => label)).toEqual([
    'a1, b1',
    'a1, b1 cut off from c1',
    'a1, b1, c1',
  ])
})
