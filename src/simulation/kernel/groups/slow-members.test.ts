import { expect, test } from 'vitest'
import { records, room, trial } from '../../../testing/runs/trial.ts'
import { Kind, SendResult } from '../../trace/kinds.ts'
import type { Intervention } from '../../trace/run-inputs.ts'

const [receive, sleep, reply] = [{ receive: true }, { sleep: { ms: 2000 } }, { reply: {} }]
const send = { send: { to: 'all' } }

function results(
  steps: object[],
  { host = 'M', options = {}, interventions = [] as Intervention[] } = {},
) {
  const document = room({
    network: { preset: 'eth10' },
    options,
    groups: [{ name: 'all', number: 1 }],
    hosts: [
      { name: 'A', metre: 0 },
      { name: 'M', metre: 50, count: 2 },
    ],
    processes: [
      {
        name: 'member',
        host,
        program: 'script',
        args: { do: [{ joinGroup: { group: 'all' } }, ...steps] },
      },
      { name: 'client', host: 'A', program: 'script', startMs: 1000, args: { do: [send] } },
    ],
  })
  const { trace, summary } = trial(document, { interventions })
  expect(summary).toMatchObject({ violations: [], endReason: 'quiescent' })
  return records(trace, Kind.sendClose, /client/).map((i) => trace.a(i))
}

test.each(['M', 'A'])('a group Send waits for slow or busy members on %s', (host) => {
  expect(results([receive, sleep, reply], { host })).toEqual([SendResult.replied])
  expect(results([sleep, receive, reply], { host })).toEqual([SendResult.replied])
})
test.each([
  ['probe', SendResult.replied],
  ['bare-timeout', SendResult.noAnswer],
])('liveness %s applies to groups too', (liveness, result) => {
  expect(results([receive, sleep, reply], { options: { liveness } })).toEqual([result])
})
test('it times out when the members decline, exit or crash', () => {
  expect(results([receive, sleep, receive])).toEqual([SendResult.noAnswer])
  expect(results([receive, sleep])).toEqual([SendResult.noAnswer])
  const interventions = ['M1', 'M2'].map((target) => ({ time: 2e9, action: 'crash', target }))
  expect(results([receive, sleep, reply], { interventions })).toEqual([SendResult.noAnswer])
})
test('members that send to their own group at the same time do not deadlock', () => {
  expect(results([sleep, send])).toEqual([SendResult.noAnswer])
})
