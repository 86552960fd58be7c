// @slow
import { expect, test } from 'vitest'
import { panelsOf, slideOf, slidesOfStep } from '../../../../testing/library/lesson-pages.ts'
import { withChart } from '../../../views/timeline/still-chart.ts'
import { timerWords } from '../stage/share-words.ts'
import { plainText } from './blocks.ts'
import { ganttWords } from './charts.ts'
import { plainWords, wordsOf } from './words.ts'

const wordsOfStep = async (id, step) =>
  plainWords(panelsOf(await slideOf(id, step))).replace(/\s/g, ' ')
const buttonsOf = (panels) =>
  panels.flatMap(({ sketch }) =>
    sketch.targets.flatMap(({ type, description }) => (type === 'machine' ? description : [])),
  )
const wordsOfAnswer = async (id, step) => plainWords(panelsOf((await slidesOfStep(id, step))[1]))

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
    'Disk: a (from before 10 ms until 12 ms); b (from 13 ms for 2 ms); c (from 16 ms up to the present, 20 ms).',
  )
})

test('a long chart begins with a summary of each row', () => {
  const bars = [...'abababa'].map((label, i) => ({ label, from: i * 1e6, to: (i + 1) * 1e6 }))
  const blocks = ganttWords({ type: 'gantt', from: 0, to: 9e6, rows: [{ label: 'Disk', bars }] })
  expect(plainText([{ heading: '', blocks }]).replace(/\s/g, ' ')).toMatch(
    /^In short: Disk has 7 bars from 0 µs until 7 ms \(“a” 4 times, “b” 3 times\)\. Every bar:/,
  )
})

test('a bar that goes on as a strip is told once, with its whole length', async () => {
  expect(await wordsOfStep('late-is-lost', 'problem')).toContain(
    'frame #2: in transit (blue, from 80 ms for 71.2 ms); missed',
  )
})

test('a time in a label stays apart from the time of its bar', async () => {
  expect(await wordsOfStep('global-names', 'move')).toContain(
    'stored at 12 ms (from 12.15 ms up to the present',
  )
})

test('a collision is told once, with both signals', async () => {
  const words = await wordsOfStep('ethernet-collision', 'through')
  expect(words.match(/“collision”/g)).toHaveLength(1)
  expect(words).toMatch(/“frame from S1” spreads from S1.*a signal spreads from S2.*“collision”/)
})

test('the words say that a sender has stopped before the other signal reaches it', async () => {
  const [question, answer] = await slidesOfStep('ethernet-collision', 'unnoticed')
  expect(plainWords(panelsOf(question))).not.toMatch(/stops|reaches/)
  expect(plainWords(panelsOf(answer)).replace(/\s/g, ' ')).toContain(
    'At 57.6 µs: S1 stops sending. At 69.28 µs: the signal from S2 reaches S1.',
  )
})

test('a long chart says which rows overlap, and names its ACKs', async () => {
  const [, answer] = await slidesOfStep('program-load', 'placed')
  const words = plainWords(panelsOf(answer)).replace(/\s/g, ' ')
  expect(words).toMatch(
    /At 3.21 ms, the bars of F copies and W copies overlap.*\(“ACK” 8 times\)\. No two rows have a bar at the same time/,
  )
})

test('only a full ring has 100 % left', () => {
  expect([0, 0.04, 0.97, 1].map((elapsed) => timerWords(elapsed))).toEqual([
    'timer 100 % left',
    'timer about 90 % left',
    'timer about 10 % left',
    'timer 0 % left',
  ])
})

test('a row leaves out its empty cells, and a cell the colour of its name', async () => {
  expect(await wordsOfStep('raft-log', 'majority')).toContain('S4: index 1 term 1. S5')
  expect(await wordsOfStep('ordered-multicast', 'gap')).toContain('Updates: B1, A1;')
})

test('a restart is told once', async () => {
  expect(await wordsOfAnswer('lost-reply', 'crash')).toContain('S: crashed. S: restart.')
})

test('the arrows between layers are in the order of their events', async () => {
  expect(await wordsOfStep('message-exchange', 'received')).toMatch(
    /: Send\(\).*: REQUEST.*: Receive\(\) returns.*: Reply\(\)/,
  )
})

test('a fan is one sentence, and a crash comes before the end of the bar that it cuts off', async () => {
  const words = await wordsOfStep('two-phase-commit', 'participant-failure')
  expect(words.match(/C sends PREPARE[^.]*/g)).toEqual(['C sends PREPARE to P1, P2, P3, in turn'])
  expect(words).toContain('P3: crashed. On P3, the crash cuts off the bar “in doubt”.')
  expect(words).not.toContain('“in doubt” ends')
})

test('a ribbon has the times of both its edges, and a stage its routes', async () => {
  const words = await wordsOfStep('file-server-cache', 'evict')
  expect(words).toMatch(
    /At \+23[.\d]* ms: F sends the first frame of DATA to C1\. At \+29 ms: F sends the last frame of DATA to C1\./,
  )
  expect(words).toContain('Grey routes: from F to F disk; from F disk to F.')
})

test('the arrow of a request in several frames is its first', async () => {
  expect(await wordsOfStep('swap-the-name', 'end')).toContain(
    'from E1 reaches D1 (its first frame). The last frame of SWAP v1→v2 from E1 reaches D1.',
  )
})

test('what stands beside a crowd belongs to none of its machines', async () => {
  const panels = panelsOf((await slidesOfStep('hundred-workstations', 'upgrade'))[1])
  expect(plainWords(panels)).toMatch(
    /A group of 40 machines, W1–W40: \d+ thinking; \d+ waiting\. Beside the group: 40 workstations; Mean response.*from W1–W40 to F1/,
  )
  expect(buttonsOf(panels).join()).not.toMatch(/workstations|response/)
})

test('a partition’s sides are told apart', async () => {
  expect(await wordsOfStep('primary-backup', 'read')).toContain(
    'between S1, C2 on one side and V, S2, S3, C1 on the other.',
  )
})

test('a highlight has its whole text and its owner', async () => {
  expect(await wordsOfAnswer('lost-reply', 'crash')).toMatch(
    /Highlighted: “#1 executed 2 times” on S\..*Highlighted: “execute again” on S\./,
  )
  expect(await wordsOfStep('primary-backup', 'read')).toContain('Highlighted: “READ” from C2.')
})

test('a highlighted bar of the Timeline has its row', async () => {
  const [, { runs }] = await slidesOfStep('lost-reply', 'crash')
  expect(plainWords(panelsOf({ runs: runs.map((run) => withChart(run, 'timeline')) }))).toMatch(
    /Highlighted: “execute again” in the row “S\b/,
  )
})

test('an event without a name is called after its message', async () => {
  expect(await wordsOfAnswer('snapshots', 'channel')).toContain(
    'Arrow from $10 on B2 to arrival of $10 on B1',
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
    '“before the cut” covers: up to arrival of $30 on B2; up to arrival of $20 on B1; up to $30 on B3.',
  )
})

test('a machine and its button have only the state that is drawn on it', async () => {
  const [run] = (await slideOf('swap-the-name', 'end')).runs
  // The step hides the machines, because they would answer its question.
  const step = { ...run.step, show: { ...run.step.show, cards: true } }
  const panels = panelsOf({ runs: [{ ...run, step }] })
  expect(plainWords(panels)).toContain('directory block: torn')
  expect(buttonsOf(panels).join()).toContain('torn')
  expect([plainWords(panels), ...buttonsOf(panels)].join()).not.toMatch(/name → v2/i)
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
