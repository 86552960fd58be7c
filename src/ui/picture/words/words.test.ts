import { expect, test } from 'vitest'
import { panelsOf, slideOf } from '../../../testing/library/lesson-pages.ts'
import { withChart } from '../../timeline/still-chart.ts'
import { ganttWords } from './charts.ts'
import { plainWords, wordsOf } from './words.ts'

const wordsOfStep = async (id, step) => plainWords(panelsOf(await slideOf(id, step)))

test('a message that overtakes another is received first', async () => {
  expect(await wordsOfStep('ordered-multicast', 'request')).toContain(
    'R2 sends REQUEST A1 to R1. R3 sends REQUEST B1 to R1. REQUEST B1 from R3 reaches R1. REQUEST A1 from R2 reaches R1.',
  )
})

test('a replica on the stage receives a write before it acknowledges it', async () => {
  expect(await wordsOfStep('price-of-consistency', 'committed')).toMatch(
    /WRITE v1 from A reaches S1\..*S1 sends ACK to A\./,
  )
})

test('a message on the stage that reaches only some receivers is told once', async () => {
  const words = await wordsOfStep('paxos', 'problem')
  expect(words.match(/P1 sends ACCEPT/g)).toHaveLength(1)
  expect(words.match(/from P1 does not reach A3/g)).toHaveLength(1)
})

test('a bar that the edge or the cursor cuts off has no duration', () => {
  const bar = (label, fromMs, toMs) => ({ label, from: fromMs * 1e6, to: toMs * 1e6 })
  const rows = [{ label: 'Disk', bars: [bar('a', 0, 12), bar('b', 13, 15), bar('c', 16, 90)] }]
  expect(
    ganttWords({ type: 'gantt', from: 10e6, to: 20e6, rows })[0].lines[0].replace(/\s/g, ' '),
  ).toBe(
    'Disk: a from before 10 ms until 12 ms; b at 13 ms for 2 ms; c at 16 ms up to the present, 20 ms.',
  )
})

test('a second run has its events', async () => {
  const panels = panelsOf(await slideOf('lost-reply', 'lost'))
  expect(plainWords(panels.filter(({ comparedRun }) => comparedRun === 2))).toContain(
    'A sends ADD 5 (#1) to S. ADD 5 (#1) from A does not reach S',
  )
})

test('an arrow names the events that it joins, and a cut those at its edge', async () => {
  expect(await wordsOfStep('lamport-clocks', 'cones')).toContain('Arrow from e on P3 to f on P2.')
  expect(await wordsOfStep('snapshots', 'fifo')).toContain(
    '“before the cut” covers: up to event 2 on B2; up to event 1 on B1; up to $30 on B3.',
  )
})

test('a machine has only the state that is drawn on it', async () => {
  const words = await wordsOfStep('swap-the-name', 'end')
  expect(words).toContain('directory block: name → v1')
  expect(words).not.toMatch(/name → v2/i)
})

test('a record is dashed until it is on the disk', async () => {
  const [run] = (await slideOf('two-phase-commit', 'yes')).runs
  const write = run.model.items.all.find(({ label }) => label === 'log PREPARED')
  const cursor = run.model.trace.cursorAfter(write.at)
  const early = plainWords(panelsOf({ runs: [{ ...run, cursor }] }))
  expect(early).toContain('P1: log PREPARED (dashed).')
  expect(early).not.toContain('YES')
  expect(plainWords(panelsOf({ runs: [run] }))).toContain('P1: log PREPARED.')
})

test('logs with columns are a table', async () => {
  const blocks = wordsOf(panelsOf(await slideOf('raft-log', 'rules'))).flatMap(
    (each) => each.blocks,
  )
  expect(blocks.find((block) => block.rows).rows[1]).toEqual(['S2', 'term 1', 'empty', 'empty'])
})

test('the Timeline names its rows, and has nothing after the cursor', async () => {
  const [run] = (await slideOf('two-phase-commit', 'yes')).runs
  const vote = run.model.items.all.find(({ label }) => label === 'YES')
  const wordsAt = (cursor) =>
    plainWords(panelsOf({ runs: [withChart({ ...run, cursor }, 'timeline')] }))
  expect(wordsAt(run.cursor)).toMatch(/Rows: .*P1.*At [\d.]+ ms: YES from P1 reaches C/)
  expect(wordsAt(run.model.trace.cursorAfter(vote.at - 1))).not.toContain('P1 sends YES')
})
