import { expect, test } from 'vitest'
import { room, trial } from '../../../testing/runs/trial.ts'

test('each Send of a script to a group is a query', () => {
  const group = { process: 'all' }
  const document = room({
    groups: [{ name: 'all', number: 1 }],
    hosts: [
      { name: 'A', metre: 10, buffers: 8 },
      { name: 'S', metre: 20, spacing: 5, count: 3 },
    ],
    processes: [
      { name: 'member', host: 'S', program: 'member', args: { group } },
      {
        name: 'teacher',
        host: 'A',
        program: 'script',
        startMs: 10,
        args: {
          do: [
            { repeat: { times: 2, do: [{ send: { to: group } }, { getReply: { ms: 50 } }] } },
            { send: { to: { process: 'S1.member' } } },
          ],
        },
      },
    ],
    metrics: ['repliesCollected', 'framesPerQuery'],
  })
  expect(trial(document).summary.metrics).toMatchObject({ repliesCollected: 2, framesPerQuery: 4 })
})
