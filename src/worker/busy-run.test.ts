// @slow
// A run with other users is continued in several ways. Each must give the page exactly the run from the start.
import { beforeAll, expect, test, vi } from 'vitest'
import { recordsOf } from '../analysis/lesson/records.ts'
import { defaultInputs, runScenario } from '../scenario/runner/run.ts'
import { TrailingRun } from '../scenario/runner/trailing-run.ts'
import { Trace } from '../simulation/trace/trace.ts'
import { wholeSystem as document } from '../systems/shell/scenarios/whole-system/document.ts'
import { at, typed } from '../testing/shell/session.ts'
import { SimulationClient } from './client.ts'

const level = 'everything'
const SECOND = 1e9

/** The real worker's code, in this process. */
const worker = Object.assign(new EventTarget(), {
  postMessage: (data) => queueMicrotask(() => self.onmessage({ data })),
})
let received = []
const self = {
  postMessage(data) {
    received.push(data)
    queueMicrotask(() => worker.dispatchEvent(new MessageEvent('message', { data })))
  },
}
vi.mock('./start.ts', () => ({ startWorker: () => Promise.resolve(worker) }))
beforeAll(async () => {
  vi.stubGlobal('self', self)
  await import('./simulation.worker.ts')
})

const client = new SimulationClient()

const inputsOf = (horizonSeconds, ...actions) => ({
  ...defaultInputs(document),
  parameters: { ...document.sessionParameters, otherUsers: 'brief', workstations: 4 },
  interventions: [typed(0, ''), ...actions],
  horizonNs: horizonSeconds * SECOND,
})

function collector() {
  const result = { setup: null, chunks: [], past: [] }
  const sink = {
    setup: (setup, past = []) => Object.assign(result, { setup, chunks: [...past], past }),
    chunk: (chunk) => void result.chunks.push(chunk),
  }
  return [result, sink]
}

/** A deep comparison of the columns would take much longer than the runs. */
const textOf = (result) =>
  JSON.stringify(result, (_, value) => {
    if (value instanceof Map) return [...value]
    if (!ArrayBuffer.isView(value)) return value
    return Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('base64')
  })

/** What the trace's indexes say about each record, entity and kind. */
function answersOf(trace) {
  const records = [...Array(trace.length).keys()]
  const kinds = [...new Set(records.map((index) => trace.kind(index)))]
  const entities = [...Array(trace.entityCount).keys()]
  return JSON.stringify([
    records.map((index) => trace.closeOf(index)),
    entities.map((each) => [trace.nameOf(each), trace.childrenOf(each), trace.recordsOf(each)]),
    kinds.map((kind) => trace.recordsOfKind(kind)),
    recordsOf(trace, ['commandBegun', 'textShown', 'voted', 'crash', 'lost', 'processDestroyed']),
  ])
}

/** The trace on screen, whose index the next one continues. */
let shown = new Trace()

/** Returns the first instant in the chunks that the worker had to send, in seconds. */
async function expectSameAsReplay(inputs) {
  received = []
  const [[continued, listener], [replayed, sink]] = [collector(), collector()]
  const summary = await new Promise((done, failed) =>
    client.run({ document, inputs, level }, { ...listener, done, failed, died: failed }),
  )
  expect(summary).toEqual(runScenario(document, inputs, { level }, sink))
  expect(summary.violations).toEqual([])
  expect(
    textOf([continued.setup, continued.chunks]) === textOf([replayed.setup, replayed.chunks]),
  ).toBe(true)
  const [trace, whole] = [new Trace(continued.past, shown), new Trace(replayed.chunks)]
  // The past alone must know nothing of the future that it had on screen.
  expect(answersOf(trace) === answersOf(new Trace(continued.past))).toBe(true)
  for (const chunk of continued.chunks.slice(continued.past.length)) trace.append(chunk)
  expect(answersOf(trace) === answersOf(whole)).toBe(true)
  shown = trace
  const { chunk } = received.find(({ type }) => type === 'chunk')
  return { summary, sentFrom: chunk.columns.time[0] / SECOND }
}

async function trail(inputs, ...seconds) {
  const instantsNs = seconds.map((each) => each * SECOND)
  const advance = vi.spyOn(TrailingRun.prototype, 'advance').mockClear()
  self.onmessage({ data: { type: 'trail', document, inputs, instantsNs } })
  const hasArrived = ({ value }) => value === false
  await vi.waitFor(
    () => expect(advance.mock.results.filter(hasArrived)).toHaveLength(seconds.length),
    { timeout: 20_000 },
  )
}

test('a longer horizon, a line and a fault each continue the run, and an earlier fault replays it', async () => {
  const first = await expectSameAsReplay(inputsOf(1))
  expect(first.summary).toMatchObject({ simulatedNs: SECOND, endReason: 'time' })
  expect(first.summary.unanswered).toBeUndefined()
  expect((await expectSameAsReplay(inputsOf(4))).summary.simulatedNs).toBe(4 * SECOND)

  // The trailing run outlives a longer run.
  await trail(inputsOf(4), 3.5)
  expect((await expectSameAsReplay(inputsOf(6))).sentFrom).toBeGreaterThan(3)
  const line = typed(3.6, 'make -B')
  expect((await expectSameAsReplay(inputsOf(5, line))).sentFrom).toBeGreaterThan(3)

  await trail(inputsOf(5, line), 4)
  const crash = at(4.2, 'crash', 'F1')
  expect((await expectSameAsReplay(inputsOf(6, line, crash))).sentFrom).toBeGreaterThan(3)

  await trail(inputsOf(6, line, crash), 4)
  expect((await expectSameAsReplay(inputsOf(4, at(3, 'crash', 'F1'), line))).sentFrom).toBe(0)
})

/** The instant from which the worker has continued a trailing run, in seconds. */
async function continuedFrom(inputs) {
  const { finish } = TrailingRun.prototype
  let seconds = 0
  const spy = vi.spyOn(TrailingRun.prototype, 'finish').mockImplementation(function (...args) {
    seconds = this.nowNs / SECOND
    return finish.apply(this, args)
  })
  await expectSameAsReplay(inputs)
  spy.mockRestore()
  return seconds
}

test('a line continues the near trailing run, and leaves the far one for the next line', async () => {
  await expectSameAsReplay(inputsOf(5))
  await trail(inputsOf(5), 2, 4)
  const lines = [typed(4.2, 'make -B'), typed(4.5, 'ls')]
  expect(await continuedFrom(inputsOf(5, lines[0]))).toBe(4)
  expect(await continuedFrom(inputsOf(5, ...lines))).toBe(2)
})

test('a fault on a message that was sent before the near trailing run continues the far one', async () => {
  await expectSameAsReplay(inputsOf(5))
  await trail(inputsOf(5), 2, 4)
  const sent = recordsOf(shown, ['packetOut']).findLast(({ time }) => time < 4 * SECOND)
  const loss = { time: sent.time, action: 'lose', target: shown.nameOf(sent.entity) }
  const lost = () => recordsOf(shown, ['lost']).map(({ entity }) => shown.nameOf(entity))
  expect(lost()).not.toContain(loss.target)
  expect(await continuedFrom(inputsOf(5, loss))).toBe(2)
  expect(lost()).toContain(loss.target)
})

test('a trailing run is not used if the page has the chunks of another past', async () => {
  await expectSameAsReplay(inputsOf(4, at(2, 'crash', 'F1')))
  await trail(inputsOf(4), 3.5)
  expect((await expectSameAsReplay(inputsOf(4, typed(3.6, 'ls')))).sentFrom).toBe(0)
})

test('once the users have stopped, the run goes on until it comes to rest', async () => {
  const alone = (seconds) => {
    const inputs = inputsOf(seconds, typed(1, 'sleep 60'))
    return { ...inputs, parameters: { ...inputs.parameters, workstations: 2 } }
  }
  await expectSameAsReplay(alone(19))
  const { summary, sentFrom } = await expectSameAsReplay(alone(20))
  expect(sentFrom).toBeGreaterThan(10)
  expect(summary.endReason).toBe('quiescent')
  expect(summary.simulatedNs).toBeGreaterThan(61 * SECOND)
})
