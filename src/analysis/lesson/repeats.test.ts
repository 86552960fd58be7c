import { expect, test } from 'vitest'
import { parseLabel } from './message-fields.ts'
import { foldRepeats } from './repeats.ts'

test('a folded round of posted messages begins with the request', () => {
  const [a, b] = [{ id: 'A' }, { id: 'B' }]
  const labels = ['PING(1)', ...Array.from({ length: 6 }, () => ['PONG', 'PING(2)']).flat(), 'PONG']
  const items = labels.map((label, at) => {
    const [node, to] = label === 'PONG' ? [b, a] : [a, b]
    return { type: 'message', tone: 'request', ...parseLabel(label), at, node, arrivals: [{ to }] }
  })
  const round = foldRepeats(items, { barriers: [] }).filter(({ cycle }) => cycle)
  expect(round.map(({ label }) => label)).toEqual(['PING(2)', 'PONG'])
})
