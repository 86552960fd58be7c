// @slow
import { expect, test } from 'vitest'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { records, trial } from '../../../testing/runs/trial.ts'
import { fileServerCache } from '../scenarios/file-server-cache/document.ts'

const count = ({ cells }, tone) => cells.filter((cell) => cell.tone === tone).length

test.each(['through', 'delayed'])(
  'with %s writes the drawn cache is full whenever the server evicts, and a crash empties it',
  async (writes) => {
    const parameters = { writes, cacheKB: 64, clients: 1 }
    const run = trial(fileServerCache, { parameters }, 'everything', { derived: false })
    const cache = await figureOf(run, 'cache')
    const evictions = records(run.trace, Kind.blockEvicted)
    expect(evictions.length).toBeGreaterThan(10)
    for (const index of evictions) expect(count(cache(index), 'plain')).toBe(0)
    expect(count(cache(records(run.trace, Kind.readDone)[0]), 'plain')).toBe(15)
    expect(count(cache(records(run.trace, Kind.reboot)[0] + 1), 'plain')).toBe(16)
  },
)

test('the dirty blocks drawn before a crash are the data that it loses', async () => {
  const parameters = { writes: 'delayed', clients: 1 }
  const run = trial(fileServerCache, { parameters }, 'everything', { derived: false })
  const cache = await figureOf(run, 'cache')
  const dirty = count(cache(records(run.trace, Kind.crash)[0]), 'timer')
  expect(dirty).toBeGreaterThan(1)
  expect(dirty * 4096).toBe(run.summary.metrics.bytesLost)
})

test('a warm cache holds nearly all 64 blocks of the working set', async () => {
  const parameters = { clients: 4, power: 'stays' }
  const run = trial(fileServerCache, { parameters }, 'everything', { derived: false })
  const cache = await figureOf(run, 'cache')
  const held = count(cache(records(run.trace, Kind.readDone).at(-1)), 'strong')
  expect(held).toBeGreaterThan(56)
  expect(held).toBeLessThanOrEqual(64)
})

test('the block drawn as least recently used is the one that the server evicts', async () => {
  const parameters = { cacheKB: 64, clients: 1, power: 'stays' }
  const run = trial(fileServerCache, { parameters }, 'everything', { derived: false })
  const eviction = await figureOf(run, 'eviction')
  const evictions = records(run.trace, Kind.blockEvicted)
  expect(evictions.length).toBeGreaterThan(10)
  for (const index of evictions) {
    const [oldest] = eviction(index + 1).rows[0].cells
    expect(oldest).toEqual({ text: `${run.trace.read(index, 'blockEvicted').block}`, tone: 'loss' })
  }
})
