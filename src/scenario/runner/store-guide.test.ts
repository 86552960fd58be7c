// @slow
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { Check } from '../../many-runs/search/check.ts'
import { sweepSize } from '../../testing/harness/sweep-size.ts'
import { documentFrom } from '../../testing/protocols/planted.ts'
import { defaultInputs } from './run.ts'

const guide = readFileSync('docs/linearizability.md', 'utf8')
const [first, server, durable] = [...guide.matchAll(/```python\n(.*?)```/gs)].map(
  ([, code]) => code,
)
const second = first.replace(/class Server.*?(?=class Client)/s, server)
const third = second.replace('class Server(Node):\n', `$&${durable}`)

function check(code, runs) {
  const document = documentFrom(code)
  return new Check(document, { ...defaultInputs(document), seed: 1 }).result(runs)
}

test.each([
  ['a repeated request', first, 'delay'],
  ['a reboot', second, 'reboot'],
  ['a request that is repeated after a reboot', third.replace(', "latest"]', ']'), 'reboot'],
])('Check finds %s in the guide’s store', (_, code, action) => {
  const { violation, inputs } = check(code, 500).found
  expect(violation.check).toBe('correct')
  expect(inputs.interventions.map((each) => each.action)).toContain(action)
})

test('the finished store passes, also if its clients reboot', () => {
  for (const [code, runs] of [
    [third, sweepSize({ tiers: 20, full: 100 })],
    [`${third}faults(reboot=[Server, Client])`, 50],
  ])
    expect(check(code, runs)).toMatchObject({ found: null, runs, hasWorked: true })
})

test('a silent store fails', () =>
  expect(check(third.replace('number >= last', 'False'), 5).found.violation.check).toBe('finished'))
