// @slow
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { defaultInputs } from '../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import type { RunSummary } from '../simulation/trace/setup.ts'
import { type RunListener, SimulationClient } from './client.ts'
import type { FromWorker } from './messages.ts'

const document = libraryDocument('message-exchange') as ScenarioDocument
const inputs = defaultInputs(document)
const summary = { fingerprint: '0123·4567' } as RunSummary

let posted: unknown[] = []
let ended = 0
class FakeWorker extends EventTarget {
  postMessage(message: unknown): void {
    posted.push(message)
  }
  terminate(): void {
    ended++
  }
  say(data: FromWorker): void {
    this.dispatchEvent(new MessageEvent('message', { data }))
  }
}
let worker: FakeWorker
vi.mock('./start.ts', () => ({ startWorker: () => Promise.resolve(worker) }))

function listener(): RunListener & { readonly told: string[] } {
  const told: string[] = []
  return {
    told,
    done: ({ fingerprint }) => told.push(fingerprint),
    failed: (sentence) => told.push(sentence),
    died: (what) => told.push(what),
  }
}
const settled = (): Promise<void> => new Promise((resolve) => setTimeout(resolve))

beforeEach(() => {
  posted = []
  ended = 0
  worker = new FakeWorker()
})

test('the worker is told that a run is limited', async () => {
  new SimulationClient().run({ inputs, document, level: 'everything', isLimited: true }, listener())
  await settled()
  expect(posted).toMatchObject([{ type: 'run', isLimited: true }])
})

describe('when another run is wanted', () => {
  const client = async (): Promise<SimulationClient> => {
    const its = new SimulationClient()
    its.run({ inputs, document, level: 'everything' }, listener())
    await settled()
    its.run({ inputs, document, level: 'everything' }, listener())
    return its
  }
  test('the one under way is given up, and its worker goes on with the next', async () => {
    await client()
    expect(posted.slice(1)).toEqual([{ type: 'give-up', runId: 1 }])
    worker.say({ type: 'given-up', runId: 1 })
    expect(posted).toMatchObject([{ runId: 1 }, { type: 'give-up' }, { type: 'run', runId: 2 }])
    expect(ended).toBe(0)
  })

  test('a worker that does not let go of it in time is ended with it', async () => {
    await client()
    await vi.waitFor(() => expect(ended).toBe(1))
    await settled()
    expect(posted.at(-1)).toMatchObject({ type: 'run', runId: 2 })
  })
})

test.each([
  ['a usual run is kept', 20_000, 0],
  ['a very long one is ended with all that it left behind, and another has its place', 3e6, 1],
])('the worker of %s', async (_, records, gone) => {
  const client = new SimulationClient()
  const heard = listener()
  client.run({ inputs, document, level: 'everything' }, heard)
  await settled()
  vi.useFakeTimers()
  worker.say({ type: 'done', runId: 1, summary: { ...summary, records } })
  expect(heard.told).toEqual(['0123·4567'])
  expect(ended).toBe(0)
  await vi.advanceTimersByTimeAsync(1000)
  vi.useRealTimers()
  expect(ended).toBe(gone)
  client.run({ inputs, document, level: 'everything' }, listener())
  await settled()
  expect(posted.at(-1)).toMatchObject({ type: 'run', runId: 2 })
})

test('the worker hears when a chunk has been taken in, and is not taken for dead while it waits for that', async () => {
  vi.useFakeTimers()
  let taken = (): void => {}
  const chunk = (): Promise<void> =>
    new Promise((resolve) => {
      taken = resolve
    })
  const heard = { ...listener(), chunk }
  new SimulationClient().run({ inputs, document, level: 'everything' }, heard)
  await vi.advanceTimersByTimeAsync(0)
  worker.say({ type: 'ready' })
  worker.say({ type: 'chunk', runId: 1, chunk: { simulatedNs: 0 } as never })
  await vi.advanceTimersByTimeAsync(60_000)
  expect(heard.told).toEqual([])
  expect(posted).toHaveLength(1)
  taken()
  await vi.advanceTimersByTimeAsync(0)
  expect(posted.slice(1)).toEqual([{ type: 'taken', runId: 1 }])
  await vi.advanceTimersByTimeAsync(11_000)
  expect(heard.told).toEqual(['silent'])
  vi.useRealTimers()
})

describe('a worker that says nothing', () => {
  const SILENT_MS = 11_000
  afterEach(() => void vi.useRealTimers())
  const asked = async (): Promise<ReturnType<typeof listener>> => {
    vi.useFakeTimers()
    const heard = listener()
    new SimulationClient().run({ inputs, document, level: 'everything' }, heard)
    await vi.advanceTimersByTimeAsync(0)
    worker.say({ type: 'ready' })
    return heard
  }
  test('has died, where it does not take up the run', async () => {
    const heard = await asked()
    await vi.advanceTimersByTimeAsync(SILENT_MS)
    expect(heard.told).toEqual(['silent'])
  })
  test('survives stalls of several seconds on a busy computer', async () => {
    const heard = await asked()
    worker.say({ type: 'setup', runId: 1, setup: {} as never })
    for (let stall = 0; stall < 10; stall++) {
      worker.say({ type: 'heartbeat', runId: 1, simulatedNs: 0 })
      await vi.advanceTimersByTimeAsync(8000)
    }
    expect(heard.told).toEqual([])
    await vi.advanceTimersByTimeAsync(3 * SILENT_MS)
    expect(heard.told).toContain('silent')
  })
  test('gets more time for its second attempt', async () => {
    const heard = await asked()
    await vi.advanceTimersByTimeAsync(SILENT_MS)
    worker.say({ type: 'ready' })
    await vi.advanceTimersByTimeAsync(SILENT_MS)
    expect(heard.told).toHaveLength(1)
    await vi.advanceTimersByTimeAsync(5 * SILENT_MS)
    expect(heard.told).toHaveLength(2)
  })
  test('has died, once they stand', async () => {
    const heard = await asked()
    worker.say({ type: 'setup', runId: 1, setup: {} as never })
    await vi.advanceTimersByTimeAsync(SILENT_MS)
    expect(heard.told).toEqual(['silent'])
  })
})

test('the worker of a very long run is not ended in the middle of the next', async () => {
  vi.useFakeTimers()
  const client = new SimulationClient()
  client.run({ inputs, document, level: 'everything' }, listener())
  await vi.advanceTimersByTimeAsync(0)
  worker.say({ type: 'done', runId: 1, summary: { ...summary, records: 2_000_000 } })
  client.run({ inputs, document, level: 'everything' }, listener())
  await vi.advanceTimersByTimeAsync(1500)
  expect(ended).toBe(0)
  worker.say({ type: 'done', runId: 2, summary })
  await vi.advanceTimersByTimeAsync(1000)
  vi.useRealTimers()
  expect(ended).toBe(1)
})
