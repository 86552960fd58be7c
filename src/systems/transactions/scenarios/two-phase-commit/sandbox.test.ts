// @slow
import { expect, test } from 'vitest'
import { paceOf } from '../../../../analysis/sandbox/pace.ts'
import { explainedRun } from '../../../../testing/experiments/experiments.ts'
import { frameAt, watchedUntil } from '../../../../testing/library/sandbox-frames.ts'
import { pausedSandbox } from '../../../../testing/library/sandbox-tests.ts'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { twoPhaseCommit } from './document.ts'

const play = (...actions: string[]) => sandboxRun(twoPhaseCommit, actions)

const FIRST = '60ms:call:C:run 4'
/** All three participants have voted YES, and C is writing COMMIT. */
const CRASH = '95ms:crash:C'
const SECOND = '200ms:call:D:run 5'

test('one call runs a whole transaction, and says what it waits for', async () => {
  const { operations, waitsOf, stageAt } = await play(FIRST)
  expect(operations()).toEqual(['T1 (value 4): committed'])
  expect(waitsOf(0)).toEqual(
    expect.arrayContaining([
      'waits for P2 to write b',
      'waits for 3 votes',
      'waits for P3’s vote',
      'waits for C to log COMMIT',
      'waits for P3 to commit',
    ]),
  )
  expect(stageAt(60, 'P2')).toEqual(['b = 0', 'b is free', 'idle'])
  expect(stageAt(75, 'P2')).toEqual(['b = 0 → 4', 'PREPARED T1', 'b held by T1', 'T1 active'])
  expect(stageAt(1000, 'P2')).toEqual([
    'b = 4',
    'PREPARED T1',
    'COMMIT T1',
    'b is free',
    'T1 committed',
  ])
})

test('a second transaction waits for the lock of a blocked one, until its coordinator restarts', async () => {
  const { operations, stageAt } = await play(FIRST, CRASH, SECOND, '4s:reboot:C', '6s:call:C:run 6')
  expect(operations(3900)).toEqual([
    'T1 (value 4): is blocked until C restarts',
    'T2 (value 5): waits for the lock on a',
  ])
  expect(stageAt(3900, 'P1')).toEqual([
    'a = 0 → 4',
    'PREPARED T1',
    'a held by T1',
    'T2 waits',
    'T1 prepared',
  ])
  expect(operations()).toEqual([
    'T1 (value 4): aborted',
    'T2 (value 5): committed',
    'T3 (value 6): committed',
  ])
})

test('a coordinator shows no votes of an earlier transaction', async () => {
  const { stageAt } = await play(FIRST, '200ms:call:C:run 5')
  expect(stageAt(199, 'C')).toContain('YES')
  expect(stageAt(202, 'C')).toEqual(['COMMIT T1', 'END T1', 'T2 active'])
})

test('a participant keeps a prepared value through a crash, and loses a tentative one', async () => {
  const prepared = await play(FIRST, '95ms:crash:P2', '5s:reboot:P2')
  expect(prepared.stageAt(4000, 'P2')).toContain('b = 0 → 4')
  expect(prepared.operations(4000)).toEqual(['T1 (value 4): waits for P2 to commit'])
  expect(prepared.stageAt(9000, 'P2')).toContain('b = 4')
  const active = await play(FIRST, '68ms:crash:P1', '5s:reboot:P1', '6s:call:C:run 5')
  expect(active.stageAt(67.9, 'P1')).toContain('a = 0 → 4')
  expect(active.stageAt(69, 'P1')).toContain('a = 0')
  expect(active.operations(200)).toEqual(['T1 (value 4): waits for P1’s vote'])
  expect(active.operations()).toEqual(['T1 (value 4): aborted', 'T2 (value 5): committed'])
})

test('transactions in opposite orders deadlock, which the rows name, although no site knows of it', async () => {
  const { operations, waitsOf, model } = await play(FIRST, '61ms:call:D:run 5 backwards')
  expect(operations(1000)).toEqual([
    'T1 (value 4): waits for the lock on c, in a deadlock with T2',
    'T2 (value 5): waits for the lock on b, in a deadlock with T1',
  ])
  expect(waitsOf(0).filter((words) => words.includes('deadlock'))).toHaveLength(1)
  const aborts = model.work().decisions.filter(({ act }) => act === 'aborts T1 alone')
  expect(aborts.map(({ reason }) => reason)).toEqual(
    Array(2).fill('PREPARE has not come in time, and it has not voted yet'),
  )
  expect(operations()).toEqual(['T1 (value 4): aborted', 'T2 (value 5): committed'])
})

test('each participant’s vote has its own cell', async () => {
  const { stageAt } = await play(FIRST, '68ms:crash:P1')
  expect(stageAt(100, 'C')).toEqual(['', 'YES', 'YES', expect.stringMatching(/^T1/)])
})

test.each([1, 2])(
  'the coordinator of %i participants has no cell for a further vote',
  async (participants) => {
    const inLesson = await explainedRun(twoPhaseCommit, { parameters: { participants } })
    const inSandbox = await sandboxRun(twoPhaseCommit, [FIRST], { participants })
    for (const { model } of [inLesson, inSandbox]) {
      const { room } = model.stage.machines[0].outside.find(({ state }) => state === 'Votes')
      const { capacity = room } = model.cards[0].stageRows.find(({ label }) => label === 'Votes')
      expect(Math.min(room, capacity)).toBe(participants)
    }
  },
)

test('a site that takes no part in a transaction has a dash instead of a missing vote', async () => {
  const calls = ['begin T', 'write T a 50', 'write T c 150', 'commit T']
  const { stageAt } = await play(...calls.map((call) => `60ms:call:C:${call}`))
  expect(stageAt(400, 'C')).toEqual(expect.arrayContaining(['YES', '–']))
  expect(stageAt(400, 'C')).not.toContain('')
})

test('a transaction takes at most fifteen seconds, of which three lie between the first vote and the decision', async () => {
  const { model } = await play(FIRST)
  const { secondsAt } = paceOf(model, {
    ...twoPhaseCommit.byHand,
    actions: [60e6],
    isCutOff: false,
  })
  const [{ start, end, waits }] = model.work().operations
  const secondOf = (record: number): number => secondsAt(model.trace.time(record))
  const reached = (text: string): number =>
    secondOf(waits.find(({ words }) => words.includes(text)).at)
  expect(secondOf(end) - secondOf(start)).toBeLessThan(15)
  expect(reached('to commit') - reached('2 votes')).toBeGreaterThan(3)
})

test('a later action changes nothing that is shown before it', async () => {
  const before = await play(FIRST)
  const after = await play(FIRST, CRASH, SECOND)
  for (let ms = 60; ms < 95; ms++)
    for (const machine of ['C', 'D', 'P1', 'P3'])
      expect([after.stageAt(ms, machine), after.operations(ms)]).toEqual([
        before.stageAt(ms, machine),
        before.operations(ms),
      ])
})

test('many transactions in a row keep their own names, although one’s id is T60', async () => {
  const calls = Array.from({ length: 64 }, (_, i) => `${60 + 80 * i}ms:call:C:run ${i}`)
  const { operations, stageAt } = await play(...calls)
  const names = operations().map((each) => each.split(' ')[0])
  expect(new Set(names).size).toBe(64)
  expect(stageAt(20_000, 'P1').at(-1)).toBe(`${names.at(-1)} committed`)
})

test('participants that are preparing when their coordinator crashes are not said to abort', async () => {
  const { waitsOf } = await play('60ms:call:C:run 1', '73.5ms:crash:C')
  expect(waitsOf(0).slice(-2)).toEqual([
    'has lost its coordinator C',
    'is blocked until C restarts',
  ])
})

test('the heading of the diagram names both transactions while their votes mingle', async () => {
  const { model } = await sandboxRun(
    twoPhaseCommit,
    ['60ms:call:C:run 1', '61.5ms:call:D:run 2 backwards', '4s:call:C:run 3'],
    { staggerMs: 0 },
  )
  const headings = model.phases.map(({ text }) => text)
  expect(headings).toContain('Phase 1: voting on T1 and T2')
  expect(headings.slice(-3)).toEqual(['Phase 1: voting on T3', 'Phase 2: decision on T3', ''])
})

test('a transaction that is run step by step stays open while the user reads', async () => {
  const column = await columnAfter(twoPhaseCommit, ['C:write T a 1', 'C:write T b 2', 'C:commit T'])
  expect(column).toContain('T commits.')
})

test('each of several deadlocks in a row has one victim', async () => {
  const pairs = [
    'C:run 2; D:run 3 backwards',
    'D:run 4; C:run 5 backwards',
    'D:run 6 backwards; C:run 7',
  ]
  const column = await columnAfter(twoPhaseCommit, ['C:run 1', ...pairs])
  expect(column.filter((line) => line.endsWith('aborts after a deadlock.'))).toHaveLength(3)
  expect(column.filter((line) => line.endsWith(': committed'))).toHaveLength(4)
})

test('both phases of a commit fit the Diagram', async () => {
  const { state, askedBy } = await pausedSandbox('two-phase-commit')
  const [{ operation }] = await askedBy(0)
  const { panels } = frameAt(
    state(),
    watchedUntil(state(), state().run.trace.time(operation.end), 30),
  )
  const { targets, lanes } = panels.find(({ name }) => name === 'Sequence diagram').sketch
  const whole = targets.filter(
    ({ type, start }) => type === 'message' && lanes.some(({ y }) => y === start[1]),
  )
  expect(whole.slice(-12).map(({ label }) => label)).toEqual(
    ['PREPARE', 'YES', 'COMMIT', 'ACK'].flatMap((label) => [label, label, label]),
  )
})
