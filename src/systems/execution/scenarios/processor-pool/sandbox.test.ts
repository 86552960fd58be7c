// @slow
import { expect, test } from 'vitest'
import { indexesOf } from '../../../../analysis/lesson/records.ts'
import { recordText } from '../../../../analysis/wording/describe-record.ts'
import { textsAfter } from '../../../../testing/library/sandbox-frames.ts'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { processorPool } from './document.ts'

const SUBMIT = '500ms:call:W1:submit 20'

test('a processor is drawn as busy from the instant at which it is said to start a job', async () => {
  const { model, stageAt, operations } = await sandboxRun(processorPool, [SUBMIT])
  const { at } = model.work().decisions.find(({ act }) => act === 'starts a job')
  const ms = model.trace.time(at) / 1e6
  expect(stageAt(ms, 'P1')).toEqual(['W1'])
  expect(stageAt(ms, 'R').slice(-3)).toEqual(['1', '0', '0'])
  expect(operations(ms)).toEqual(['submit 20: runs on P1'])
})

test('a job is lost at its processor, its workstation is not told, and a poll finds the restarted processor', async () => {
  const { model, stageAt } = await sandboxRun(processorPool, [
    SUBMIT,
    '1s:crash:P1',
    '20s:reboot:P1',
  ])
  expect(stageAt(1001, 'W1')).toEqual(['P1 accepted', '1 result due'])
  expect(stageAt(1001, 'P1').at(-1)).toBe('W1')
  expect(stageAt(20_001, 'P1')).not.toContain('W1')
  expect(model.work().decisions.at(-1).act).toBe('sets P1’s load to 0')
})

test.each([
  [[], 'finished on P1', 'has 1 result'],
  [['1s:crash:P1'], 'lost', '1 result due'],
  [['1s:isolate:P1'], 'result lost', '1 result due'],
  [['1s:isolate:P1', '21s:heal:cable'], 'finished on P1', 'has 1 result'],
])(
  'after %j, a job’s fate is “%s” and its workstation shows “%s”',
  async (faults, fate, screen) => {
    const { operations, stageAt, violations } = await sandboxRun(processorPool, [SUBMIT, ...faults])
    expect([operations(), violations]).toEqual([[`submit 20: ${fate}`], []])
    expect(stageAt(40_000, 'W1')).toEqual(['P1 accepted', screen])
  },
)

test('without result messages, a job that ends behind a partition is no success', async () => {
  const { model, stageAt } = await sandboxRun(processorPool, [SUBMIT, '1s:isolate:P1'], {
    results: 'off',
  })
  expect(model.work().operations[0].revision).toMatchObject({
    state: 'failed',
    words: 'finished on P1, cut off from W1',
  })
  expect(stageAt(40_000, 'W1')).toEqual(['P1 accepted'])
})

test('the word “lost” leaves the stage with the job that it labels', async () => {
  const crash = ['call:W1:submit 20', { afterMs: 500, do: 'crash:P1' }]
  const [crashed] = await textsAfter(processorPool, crash)
  const [restarted] = await textsAfter(processorPool, [...crash, 'reboot:P1'])
  expect(crashed).toContain('lost')
  expect(restarted).not.toContain('lost')
})

test('jobs are drawn as they wait, run, finish and are lost', async () => {
  const submissions = [1, 2, 3, 4].map((n) => `${20 + n}s:call:W${n}:submit 20`)
  const { model, stageAt } = await sandboxRun(processorPool, [
    '1ms:crash:P2',
    '1ms:crash:P3',
    ...submissions,
    '50s:crash:P1',
  ])
  expect(stageAt(30_000, 'P1')).toEqual(['W1', 'W2', 'W3', 'W4'])
  expect(stageAt(45_000, 'P1')).toEqual(['W2', 'W3', 'W4'])
  expect(stageAt(51_000, 'P1').sort()).toEqual(['W2', 'W3', 'W4'])
  for (const ms of [30_000, 45_000, 51_000])
    expect(stageAt(ms, 'W3')).toEqual(['P1 accepted', '1 result due'])
  const drawnOn = (lane: string): string[] =>
    model.unfolded.all
      .filter(({ type, node }) => type !== 'message' && node.name === lane)
      .map(({ label }) => label)
  expect(drawnOn('P1')).toEqual([
    ...['W1’s job', 'W2 queued', 'W3 queued', 'W4 queued', 'finished', 'W2’s job'],
    ...['crashed', 'W3’s job lost', 'W4’s job lost', 'W2’s job lost'],
  ])
  expect(drawnOn('W3')).toEqual(['new job'])
})

test('a job whose processor crashes before it answers is lost, and not rejected', async () => {
  const all = [1, 2, 3, 4].map((n) => `500ms:call:W${n}:submit 20`)
  const { operations, stageAt } = await sandboxRun(processorPool, [...all, '502.9816ms:crash:P1'])
  expect(operations(503)[0]).toBe('submit 20: lost')
  expect(stageAt(20_000, 'W1')).toEqual(['no answer'])
})

test('a row says why a processor that has just restarted gets no job', async () => {
  const [allFour] = processorPool.byHand.buttons[1].calls
  const steps = [
    'crash:P2',
    { after: 'R stops using P2', afterMs: 100, do: `reboot:P2; ${allFour}` },
  ]
  expect((await columnAfter(processorPool, steps)).join('\n')).toContain(
    '↳ R passes over P2, because P2 did not answer its last poll.',
  )
})

test('two workstations that hear nothing have the same screen, whatever becomes of their jobs', async () => {
  const all = [1, 2, 3, 4].map((n) => `500ms:call:W${n}:submit 20`)
  const { stageAt, operations } = await sandboxRun(processorPool, [
    ...all,
    '503.115612ms:crash:P1',
    '503.540161ms:isolate:P2',
  ])
  expect(stageAt(21_000, 'W2')).toEqual(['no answer'])
  expect(stageAt(21_000, 'W4')).toEqual(['no answer'])
  expect(operations()[1]).toBe('submit 20: no answer')
  expect(operations()[3]).toBe('submit 20: result lost')
})

test('a stored step still finds an unanswered request by its former label', async () => {
  const { model } = await sandboxRun(processorPool, ['500ms:crash:R', '500ms:call:W1:submit 20'])
  expect(model.unfolded.all.find(({ label }) => label === 'no answer')?.alias).toBe('job rejected')
})

const [ALL_FOUR] = processorPool.byHand.buttons[1].calls

test('the clock goes on until the table is right, even if a poll repeats an earlier correction', async () => {
  const [stage] = await textsAfter(processorPool, [
    ALL_FOUR,
    { afterMs: 3.644634, do: 'crash:P1' },
    { afterMs: 41_279.975044, do: 'reboot:P1' },
    { afterMs: 3254.383858, do: ALL_FOUR },
  ])
  expect(stage.filter((text) => /^\d( !)?$/.test(text))).toEqual(['0', '0', '0'])
})

test('the Diagram gives the time of each of two jobs in a row', async () => {
  // A run server's poll would divide the second job's time.
  const [, diagram] = await textsAfter(processorPool, [ALL_FOUR], { processors: 'one-queue' })
  expect(diagram.filter((text) => /^20(\.\d)?\ss$/.test(text))).toHaveLength(2)
})

test('the polls that change R’s table are drawn, and no others', async () => {
  const { model } = await sandboxRun(processorPool, [SUBMIT, '12s:crash:P2'])
  const polls = model.unfolded.all
    .filter(({ label, dashed }) => /^(POLL|LOAD)/.test(label) && !dashed)
    .map(({ label, node, arrivals }) => `${node.name} ${label} ${arrivals[0].to.name}`)
  const answered = (host: string): string[] => [`R POLL ${host}`, `${host} LOAD 0 R`]
  expect(polls).toEqual([...['P1', 'P2', 'P3'].flatMap(answered), 'R POLL P2', ...answered('P1')])
})

test('an entry is marked as wrong when a job has ended, and not while it is being placed', async () => {
  const all = [1, 2, 3, 4].map((n) => `500ms:call:W${n}:submit 20`)
  const { model } = await sandboxRun(processorPool, all)
  const { stageRows } = model.cards.find(({ name }) => name === 'R')
  const { history } = stageRows.find(({ label }) => label === 'Estimates')
  const wrong = history.find(({ chips }) => chips.some(({ tone }) => tone === 'loss'))
  expect(model.trace.read(wrong.at).type).toBe('jobFinished')
})

test.each(['crash:W2', 'isolate:W2'])(
  'an entry is marked as wrong if %s keeps a placed job from arriving',
  async (fault) => {
    const all = [1, 2, 3, 4].map((n) => `500ms:call:W${n}:submit 20`)
    const { stageAt } = await sandboxRun(processorPool, [...all, `503.386899ms:${fault}`])
    expect(stageAt(503, 'R').slice(-3)).toEqual(['1', '2', '1'])
    expect(stageAt(600, 'R').slice(-3)).toEqual(['1', '2 !', '1'])
  },
)

test('a job that is sent again has lost only a copy, and its workstation counts its results', async () => {
  const { model, operations, stageAt } = await sandboxRun(processorPool, [
    ...[1, 2, 3, 4].map((n) => `500ms:call:W${n}:submit 20`),
    '502.845519ms:crash:P1',
    '1100ms:reboot:P1',
    '2s:call:W1:submit 20',
  ])
  expect(model.unfolded.all.filter(({ label }) => label.endsWith('job lost'))).toMatchObject([
    { label: 'copy of W1’s job lost', alias: 'W1’s job lost' },
  ])
  expect(operations(600)[0]).toBe('submit 20: must be sent again')
  expect(operations()[0]).toBe('submit 20: finished on P1')
  expect(stageAt(70_000, 'W1').at(-1)).toBe('has 2 results')
})

test('a row says why a job returns to a processor that has lost it', async () => {
  const steps = [ALL_FOUR, { afterMs: 2.845519, do: 'crash:P1' }, { afterMs: 600, do: 'reboot:P1' }]
  expect((await columnAfter(processorPool, steps)).join('\n')).toContain(
    'P1 takes RUN JOB for a new request',
  )
})

test('Details call a job as the picture does', async () => {
  const { model } = await sandboxRun(processorPool, [SUBMIT])
  for (const type of ['jobSubmitted', 'jobQueued', 'jobStarted', 'jobFinished'])
    expect(recordText(model, indexesOf(model.trace, type)[0])).toMatch(/W1’s 20\ss job/)
})

test('processors that wait for a job are not called stuck when the run server has crashed', async () => {
  const { violations, operations } = await sandboxRun(processorPool, ['400ms:crash:R', SUBMIT])
  expect([operations(), violations]).toEqual([['submit 20: no answer'], []])
})
