// @slow
import { beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { defaultInputs } from '../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { runScenario } from '../scenario/runner/run.ts'
import { TrailingRun } from '../scenario/runner/trailing-run.ts'
import { CHUNK_RECORDS } from '../simulation/trace/record.ts'
import { limitRecordsTo } from '../testing/harness/record-limit.ts'
import { exchange, trial } from '../testing/runs/trial.ts'
import type { FromWorker, ToWorker } from './messages.ts'

interface Self {
  onmessage: (event: { data: ToWorker }) => void
  postMessage(message: FromWorker): void
}
let said: FromWorker[] = []
let answer: (message: FromWorker) => unknown = () => {}
const self = {
  postMessage(message) {
    said.push(message)
    answer(message)
  },
} as Self

beforeAll(async () => {
  vi.stubGlobal('self', self)
  await import('./simulation.worker.ts')
})
beforeEach(() => {
  said = []
  answer = () => {}
})

const long = exchange(20_000)
const short = exchange(1)
const ask = (runId: number, document: ScenarioDocument, paced = false): void => {
  const inputs = defaultInputs(document)
  self.onmessage({ data: { type: 'run', runId, document, inputs, level: 'everything', paced } })
}
const ends = (): unknown[] =>
  said.filter(({ type }) => type !== 'chunk' && type !== 'heartbeat' && type !== 'setup')

test('a run worked on in parts is the same run', async () => {
  ask(1, short)
  const { summary } = trial(short)
  await vi.waitFor(() => expect(ends()).toEqual([{ type: 'done', runId: 1, summary }]))
})

test('between two parts of a run it is heard that nobody waits for it; the next has its turn', async () => {
  answer = ({ type }) => {
    if (type === 'chunk') self.onmessage({ data: { type: 'give-up', runId: 2 } })
  }
  ask(2, long)
  ask(3, short)
  await vi.waitFor(() =>
    expect(ends()).toMatchObject([
      { type: 'given-up', runId: 2 },
      { type: 'done', runId: 3 },
    ]),
  )
  const about = said.map((message) => ('runId' in message ? message.runId : 0))
  expect(about.lastIndexOf(2)).toBeLessThan(about.indexOf(3))
})

test('a limited run is refused as soon as it has passed the limit of records', async () => {
  limitRecordsTo(1000)
  const job = { document: long, inputs: defaultInputs(long), level: 'everything' } as const
  self.onmessage({ data: { type: 'run', runId: 1, ...job, isLimited: true } })
  const sentence = expect.stringMatching(/^The run is too long/)
  await vi.waitFor(() => expect(ends()).toMatchObject([{ type: 'failed', sentence }]))
  expect(said.filter(({ type }) => type === 'chunk')).toHaveLength(1)
})

describe('a trailing run', () => {
  const document = libraryDocument('raft-election')
  const inputs = { ...defaultInputs(document), parameters: { byHand: 'on' }, horizonNs: 1e9 }
  const crashAt = (time: number) =>
    ({ ...inputs, interventions: [{ time, action: 'crash', target: 'S1' }] }) as const

  /** Tells whether the run has continued the trailing one. */
  async function runAfterTrailing(runId: number, changed: typeof inputs): Promise<boolean> {
    const level = 'everything'
    const summary = runScenario(document, changed, { level })
    const advance = vi.spyOn(TrailingRun.prototype, 'advance').mockClear()
    const finish = vi.spyOn(TrailingRun.prototype, 'finish').mockClear()
    self.onmessage({ data: { type: 'trail', document, inputs, instantsNs: [5e8] } })
    await vi.waitFor(() => expect(advance).toHaveLastReturnedWith(false))
    expect(said).toEqual([])
    self.onmessage({ data: { type: 'run', runId, document, inputs: changed, level } })
    await vi.waitFor(() => expect(ends()).toEqual([{ type: 'done', runId, summary }]))
    return finish.mock.calls.length > 0
  }

  test('is continued by a run with a later fault', async () => {
    expect(await runAfterTrailing(6, crashAt(6e8))).toBe(true)
  })

  test('is dropped by a run with an earlier fault', async () => {
    expect(await runAfterTrailing(7, crashAt(4e8))).toBe(false)
  })
})

describe('a paced run', () => {
  const chunks = (): number => said.filter(({ type }) => type === 'chunk').length
  const take = (runId: number): void => self.onmessage({ data: { type: 'taken', runId } })
  /** How many have come when no more do. */
  const stopped = async (): Promise<number> => {
    for (let before = 0; ; before = chunks()) {
      await new Promise((resolve) => setTimeout(resolve, 100))
      if (before > 0 && chunks() === before) return before
    }
  }
  const long = exchange(1100)
  const whole = trial(long)
  const all = whole.trace.length / CHUNK_RECORDS

  test('gets a few chunks ahead of the page, and then waits until the page has taken them', async () => {
    ask(4, long, true)
    const first = await stopped()
    expect(first).toBeGreaterThan(1)
    expect(first).toBeLessThan(all / 3)
    for (let i = 0; i < first; i++) take(4)
    const second = await stopped()
    expect(second).toBeGreaterThan(first)
    expect(second).toBeLessThan((2 * all) / 3)
    answer = ({ type }) => type === 'chunk' && take(4)
    for (let i = first; i < second; i++) take(4)
    const { summary } = whole
    await vi.waitFor(() => expect(ends()).toEqual([{ type: 'done', runId: 4, summary }]))
  })

  test('is given up also while it waits', async () => {
    ask(5, long, true)
    await stopped()
    self.onmessage({ data: { type: 'give-up', runId: 5 } })
    await vi.waitFor(() => expect(ends()).toEqual([{ type: 'given-up', runId: 5 }]))
  })
})
