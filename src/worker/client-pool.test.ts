// @slow
import { expect, test, vi } from 'vitest'
import { runCheck } from './client-pool.ts'

const workers = []
let tally = null
vi.mock('./start.ts', () => ({
  startWorker: async () => {
    const worker = Object.assign(new EventTarget(), { postMessage() {}, terminate() {} })
    workers.push(worker)
    return worker
  },
}))

/** Has three workers say these things, and returns what the listener is told. */
async function heard(...messages) {
  const told = []
  let done = 0
  workers.length = 0
  const listener = {
    progressed: (runs, _, its) => {
      done = runs
      tally = its
    },
    found: ({ run }) => told.push(`run ${run}`),
    tooSlow: () => told.push('too slow'),
    failed: (sentence) => told.push(sentence),
    ended: () => told.push(`${done} passed`),
  }
  runCheck({ runs: 100 }, listener, 3)
  await new Promise((resolve) => setTimeout(resolve))
  for (const [slice, data] of messages)
    workers[slice].dispatchEvent(new MessageEvent('message', { data }))
  return told
}
const passed = (next) => ({
  type: 'checked',
  next,
  tried: [],
  tally: { sometimes: { won: 2 }, mostSteps: next },
})
const found = (run) => ({ type: 'check-found', found: { run } })

test('Check reports the earliest failure, whichever worker is fastest', async () => {
  expect(await heard([0, found(31)], [1, passed(40)])).toEqual([])
  expect(await heard([0, found(31)], [1, found(8)], [2, passed(11)])).toEqual(['run 8', '7 passed'])
})

test('Check is clean only when every worker has finished', async () => {
  expect(await heard([0, passed(102)], [1, passed(100)], [2, passed(98)])).toEqual([])
  expect(await heard([0, passed(102)], [1, passed(100)], [2, passed(101)])).toEqual(['100 passed'])
  expect(tally).toEqual({ sometimes: { won: 6 }, examples: {}, mostSteps: 102 })
})

test('of a slow run and a failing one, the earlier decides', async () => {
  const slow = [0, { type: 'check-too-slow', index: 9 }]
  expect(await heard(slow, [1, found(8)], [2, passed(50)])).toEqual(['run 8', '7 passed'])
  expect(await heard(slow, [1, found(11)], [2, passed(50)])).toEqual(['too slow', '9 passed'])
})
