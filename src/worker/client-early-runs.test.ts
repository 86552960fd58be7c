import { expect, test } from 'vitest'
import { EarlyRuns } from './client-early-runs.ts'

const [A, B, C] = ['a', 'b', 'c'].map((id) => ({
  document: { id },
  inputs: { seed: 1 },
  level: 'everything',
}))
const finish = ({ listener }, summary) => {
  listener.setup('setup')
  listener.done(summary)
}
const nextTask = () => new Promise((resolve) => setTimeout(resolve))

function setUp() {
  const [runs, heard] = [[], []]
  const client = {
    isIdle: true,
    run(job, listener) {
      runs.push({ job, listener })
      return () => heard.push('cancelled')
    },
  }
  const hear = (report) => void heard.push(report)
  const listener = { setup: hear, chunk: hear, done: hear, failed: hear }
  return { early: new EarlyRuns(client), client, runs, heard, listener }
}

test('a run in progress is taken over, and its listener hears all of it in order', async () => {
  const { early, runs, heard, listener } = setUp()
  early.onFinished = (run) => heard.push(run)
  early.expect(A)
  const worker = runs[0].listener
  worker.setup('setup')
  expect(early.take(A)).toBeUndefined()
  early.run({ ...A }, listener)
  worker.chunk('chunk')
  expect(heard).toEqual([])
  await nextTask()
  worker.done('summary')
  expect(heard).toEqual(['setup', 'chunk', 'summary'])
  expect(runs).toMatchObject([{ listener: { isEarly: false } }])
})

test('the latest job goes first, none runs twice, and a request drops those that wait', () => {
  const { early, runs, heard } = setUp()
  early.onFinished = ({ summary }) => heard.push(summary)
  for (const job of [A, B, C, A]) early.expect(job)
  finish(runs[0], 'a')
  expect(early.take(A)).toMatchObject({ job: A, setup: 'setup', summary: 'a' })
  finish(runs[1], 'c')
  expect(runs.map(({ job }) => job)).toEqual([A, C])
  expect(heard).toEqual(['a', 'cancelled'])
  expect([early.take(A), early.take(C)]).toEqual([undefined, undefined])
})

test.each([
  ['has other inputs', { ...A, inputs: { seed: 2 } }, 'done', true],
  ['has an edited document', { ...A, document: { id: 'a' } }, 'done', true],
  ['has failed', A, 'failed', true],
  ['must displace a requested one', A, 'done', false],
])('a run that %s is simulated afresh', (_, job, end, isIdle) => {
  const { early, client, runs, listener } = setUp()
  early.expect(A)
  runs[0].listener.setup('setup')
  runs[0].listener[end]()
  client.isIdle = isIdle
  expect(early.take(job)).toBeUndefined()
  early.run(job, listener)
  expect(runs[1]).toEqual({ job, listener })
})

test('an early run displaces no requested one', () => {
  const { early, client, runs } = setUp()
  client.isIdle = false
  early.expect(A)
  expect(runs).toEqual([])
})

test('a cancelled run reports nothing', async () => {
  const { early, runs, heard, listener } = setUp()
  early.expect(A)
  runs[0].listener.setup('setup')
  early.run(A, listener)()
  await nextTask()
  expect(heard).toEqual(['cancelled'])
})
