// @slow
import { expect, test } from 'vitest'
import { nowAt } from '../../../../analysis/lesson/figure.ts'
import { NS_PER_MS } from '../../../../base/time-units.ts'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { explainedOnce } from '../../../../testing/experiments/experiments.ts'
import { sweepSize } from '../../../../testing/harness/sweep-size.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { document } from './document.ts'

const { values, readyMs, paceMs } = document.byHand
const inputsOf = (actions) => ({
  parameters: { byHand: 'on', ...values },
  interventions: actions.map(parseFault),
})
const writes = (count, fromMs, everyMs) =>
  Array.from({ length: count }, (_, i) => `${fromMs + i * everyMs}ms:call:C1:write ${i + 1}`)

/** With the lesson's seed, S2 is the first leader. */
async function play(...actions) {
  const { model, summary } = await explainedOnce(document, inputsOf(actions))
  const { trace } = model
  const { operations, decisions } = model.work()
  expect([summary.error, summary.warnings]).toEqual([undefined, undefined])
  const asked = operations.filter(({ isShared }) => !isShared)
  return {
    results: asked.map(({ result }) => result),
    waits: asked.map(({ waits = [] }) => waits.map(({ words }) => words)),
    decisions: decisions.map(({ at, host, act }) => ({
      ms: trace.time(at) / NS_PER_MS,
      text: `${trace.nameOf(host)} ${act}`,
    })),
    logsAt(ms) {
      const time = ms * NS_PER_MS
      const { columns, rows } = model.figures.get('aligned-logs')(nowAt(trace.firstAt(time), time))
      const words = ({ text, note, dashed }) => `${text}, ${note}${dashed ? '?' : ''}`
      const logs = rows.map(({ label, cells }) => [
        label.split(' ')[0],
        cells.filter(Boolean).map(words),
      ])
      const cursors = rows.map(({ cursor }) => cursor && `${cursor.label} at ${columns[cursor.at]}`)
      return { columns, cursors, ...Object.fromEntries(logs) }
    },
  }
}

test('a leader is ready, and its heartbeats are no decisions', async () => {
  const { decisions } = await play()
  expect(decisions.map(({ text }) => text)).toContain('S2 becomes leader')
  expect(decisions.at(-1).ms).toBeLessThan(readyMs)
})

test('an election begins about ten seconds after the leader’s crash', async () => {
  const { decisions } = await play(`${readyMs}ms:crash:S2`)
  const { ms } = decisions.findLast(({ text }) => text.endsWith('starts an election'))
  expect((ms - readyMs) / paceMs).toBeGreaterThan(4)
  expect((ms - readyMs) / paceMs).toBeLessThan(12)
})

test('a term has the colour that it has in the lesson', async () => {
  const actions = [
    `${readyMs}ms:call:C1:write 1`,
    `${readyMs + 100}ms:crash:S2`,
    `${readyMs + 600}ms:call:C1:write 2`,
  ]
  const { model } = await explainedOnce(document, inputsOf(actions))
  const end = model.trace.length
  const { rows } = model.figures.get('aligned-logs')(nowAt(end, model.trace.time(end - 1)))
  const tones = rows.flatMap(({ cells }) =>
    cells.filter(Boolean).map(({ note, tone }) => [note, tone]),
  )
  expect(Object.fromEntries(tones)).toEqual({ 'term 1': 'reply', 'term 2': 'request' })
})

test('an operation says what it waits for', async () => {
  const { waits, results } = await play(
    ...writes(2, 310, 1),
    '420ms:call:C1:write 3',
    '435ms:crash:S2',
  )
  const [majority, reply] = ['waits for a majority', 'waits for the reply']
  expect(waits).toEqual([
    ['looks for the leader', majority, reply],
    ['waits for an earlier request', 'asks S2', majority, reply],
    ['asks S2', majority, 'waits to ask again', 'looks for the leader', majority, reply],
  ])
  expect(results).toEqual(['committed', 'committed', 'committed'])
})

test('without a majority, a write is in the log once, and a restart commits it', async () => {
  const crashes = ['S1', 'S3', 'S4'].map((server) => `310ms:crash:${server}`)
  const { waits, results, logsAt } = await play(...crashes, ...writes(1, 310, 0), '2s:reboot:S1')
  expect(logsAt(2000)).toMatchObject({ S1: [], S2: ['x=1, term 1?'], S5: ['x=1, term 1?'] })
  expect(logsAt(2300)).toMatchObject({ S1: ['x=1, term 1'], S2: ['x=1, term 1'], S3: [] })
  expect(waits).toEqual([['looks for the leader', 'waits for a majority', 'waits for the reply']])
  expect(results).toEqual(['committed'])
})

test('after thirty writes, a restarted server is seen to catch up in six columns', async () => {
  const { logsAt, decisions } = await play('310ms:crash:S1', ...writes(30, 310, 50), '2s:reboot:S1')
  expect(logsAt(2000).columns).toEqual(['1–26', '27', '28', '29', '30', '31'])
  expect(logsAt(2000).S1).toEqual([])
  expect(logsAt(2300).S1).toEqual([expect.stringMatching(/^1–1\d, term 1$/)])
  expect(logsAt(2900).S1).toEqual(logsAt(2900).S2)
  expect(decisions.at(-1).text).toBe('S1 catches up with S2')
})

test('a write and a read succeed after every machine has crashed and restarted', async () => {
  const all = ['S1', 'S2', 'S3', 'S4', 'S5', 'C1', 'C2']
  const { results } = await play(
    ...writes(1, 310, 0),
    ...all.map((machine) => `400ms:crash:${machine}`),
    ...all.map((machine) => `500ms:reboot:${machine}`),
    '510ms:call:C1:write 2',
    '1200ms:call:C2:read',
  )
  expect(results).toEqual(['committed', 'committed', '2'])
})

test('fifteen minutes of writes stay within the limits of a run', { timeout: 120_000 }, () => {
  const count = sweepSize({ tiers: 40, full: 200 })
  const everyMs = (15 * 60 * paceMs) / count
  const { summary } = trial(document, inputsOf(writes(count, readyMs, everyMs)), 'everything')
  expect([summary.error, summary.warnings]).toEqual([undefined, undefined])
  expect(summary.metrics.answered).toBe(count)
})

test('the cell of the earlier entries claims no single term if they have several', async () => {
  const { logsAt } = await play(...writes(1, 310, 0), '400ms:crash:S2', ...writes(7, 1000, 50))
  expect(logsAt(1600).S1[0]).toBe('1–4, mixed')
})

test('a server says that it ignores a request only if no other server gets it', async () => {
  const { decisions } = await play(...writes(2, 320, 180), '505ms:crash:S2', '506ms:reboot:S2')
  expect(decisions.map(({ text }) => text).filter((text) => text.includes('ignores'))).toEqual([
    'S2 ignores C1’s request',
  ])
})

test('a leader says that it appends a resent request a second time', async () => {
  const { decisions, logsAt } = await play(...writes(1, 320, 0), '345ms:crash:S2')
  const [copy, ...more] = decisions.filter(({ text }) => text.includes('appends'))
  expect([copy.text.slice(3), more]).toEqual(['appends a copy of entry 1 (x=1)', []])
  expect(logsAt(copy.ms + 1)[copy.text.slice(0, 2)]).toEqual(['x=1, term 1?', 'x=1, term 2?'])
})

test('an isolated leader’s log diverges, and nextIndex steps back to repair it', async () => {
  const { logsAt, decisions, results } = await play(
    ...['isolate:S2', 'call:S2:write 1', 'call:S2:write 2', 'fire:S3/timeout'].map(
      (action) => `310ms:${action}`,
    ),
    '360ms:call:S3:write 3',
    '360ms:call:S3:write 4',
    '430ms:fire:S4/timeout',
    '480ms:heal:cable',
    '800ms:call:C2:read',
  )
  expect(logsAt(480)).toMatchObject({
    S2: ['x=1, term 1?', 'x=2, term 1?'],
    S3: ['x=3, term 2', 'x=4, term 2'],
  })
  const steps = decisions.filter(({ text }) => text.includes('nextIndex for S2'))
  expect([480, ...steps.map(({ ms }) => ms + 1), 800].map((ms) => logsAt(ms).cursors[1])).toEqual(
    [3, 2, 1, 3].map((i) => `nextIndex ${i} at ${i}`),
  )
  expect(logsAt(1000).S2).toEqual(logsAt(1000).S4)
  expect(results).toEqual(['deleted', 'deleted', 'committed', 'committed', '4'])
})

test('a write at a server outlives its leader, and a follower refuses one', async () => {
  const { results, waits } = await play(
    '310ms:call:S2:write 1',
    '315ms:crash:S2',
    '316ms:call:S1:write 2',
    '800ms:call:C2:read',
  )
  expect(waits[0]).toEqual(['waits for a majority', 'depends on a later leader'])
  expect(results).toEqual(['committed', 'refused', '1'])
})

test('a server has not caught up while the leader has a further entry', async () => {
  const behind = ['310ms:crash:S1', ...writes(1, 310, 0), '400ms:reboot:S1']
  const caughtUp = ({ decisions }) => decisions.find(({ text }) => text.includes('catches up'))?.ms
  const ms = caughtUp(await play(...behind))
  const later = await play(...behind, `${Math.floor(ms) - 1}ms:call:S2:write 2`)
  expect(later.logsAt(ms + 1).S1).toHaveLength(1)
  expect(caughtUp(later) ?? Infinity).toBeGreaterThan(ms + 1)
})
