// @slow
import { expect, test } from 'vitest'
import { playSandbox } from '../../../../testing/sandbox/play-sandbox.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { document } from './document.ts'

const snapshotAt = (ms) => `${ms}ms:call:B1:snapshot`

test('each press takes a new snapshot, which counts the money on its way', async () => {
  const { rows, events, figure } = await playSandbox(document, [
    snapshotAt(0),
    '20ms:call:B2:transfer B1 10',
    snapshotAt(20),
  ])
  expect(rows).toEqual(['holds $300', '$90 left', 'holds $300'])
  expect(events).toContain('B1 records $10 in transit')
  expect(figure('progress').notes[0].text).toBe('$100 + $90 + $100 + $10 in channels = $300')
})

test('a snapshot that misses a crashed bank gives way to one after its restart', async () => {
  const broken = ['0ms:call:B1:transfer B3 10', '10ms:crash:B3', snapshotAt(11), '30ms:reboot:B3']
  expect((await playSandbox(document, broken)).rows[1]).toBe('stuck: a marker never reached B3')
  const { rows, violated } = await playSandbox(document, [...broken, snapshotAt(31)])
  expect(rows.slice(1)).toEqual(['abandoned', 'holds $300'])
  expect(violated).toEqual([])
})

test('the markers of an abandoned snapshot do not spoil the next', async () => {
  const actions = [0, 1, 2, 3, 4, 5].flatMap((ms) => [
    `${ms}ms:call:B${2 + (ms % 2)}:transfer B1 10`,
    snapshotAt(ms),
  ])
  const { rows, events } = await playSandbox(document, actions)
  expect(events).toContain('ignores a marker of snapshot')
  expect(rows.at(-1)).toBe('holds $300')
})

test('after money is lost, the figure does not say that the banks own it', async () => {
  const { figure } = await playSandbox(document, ['0ms:crash:B1', '1ms:call:B2:transfer B1 10'])
  expect(figure('progress').notes[0].text).toBe('The banks began with $300 in all')
})

test('after many actions, the figure has the latest snapshot and few transfers', async () => {
  const actions = Array.from({ length: 30 }, (_, i) => [
    `${20 * i}ms:call:B${1 + (i % 3)}:transfer B${1 + ((i + 1) % 3)} 10`,
    snapshotAt(20 * i),
  ])
  const { messages } = (await playSandbox(document, actions.flat())).figure('progress')
  expect(messages.filter(({ label }) => label?.includes('$10'))).toHaveLength(4)
  expect(messages.length).toBeLessThanOrEqual(10)
})

test.each(['11ms:crash:B2', '11ms:lose:B1/transfer.1'])(
  'a snapshot is not blamed for the money that %s destroys',
  async (fault) => {
    const actions = ['10ms:call:B1:transfer B2 10', fault, '40ms:reboot:B2', snapshotAt(60)]
    const { rows, violated, figure } = await playSandbox(document, actions)
    expect([rows[1], violated]).toEqual(['holds the $290 that is left', []])
    expect(figure('progress').notes[0].text).toBe('$90 + $100 + $100 = $290, and $10 was lost')
  },
)

test('the row names the bank that waits, and a crashed bank shows its saved part', async () => {
  const actions = [snapshotAt(0), '0ms:delay:B2/marker.1@B3=20ms', '50ms:crash:B3']
  const { operations, stageAt } = await sandboxRun(document, actions)
  expect(operations(19)).toEqual(['snapshot: waits at B3 for a marker from B2'])
  expect(stageAt(51, 'B3')).toContain('balance $100 (no. 1)')
})

test('of several transfers, each has its amount on its own arrow', async () => {
  const { figure } = await playSandbox(document, [
    '0ms:call:B2:transfer B1 30',
    '0ms:call:B3:transfer B1 20',
    snapshotAt(0),
  ])
  const labels = figure('progress').messages.map(({ label }) => label)
  expect(labels.filter((label) => label?.includes('$'))).toEqual([
    'B2→B1 $30 in transit',
    'B3→B1 $20 in transit',
  ])
})
