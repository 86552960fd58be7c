import { expect, test } from 'vitest'
import { run } from './run.ts'

/** The calls are a millisecond apart, so that they queue. */
async function explained(id, calls) {
  const entries = calls.map((call, i) => `--at=${i}ms:call:${call}`)
  return JSON.parse((await run([id, '--set=byHand=on', '--explain', ...entries])).text)
}

test.each([
  ['andrew-or-nfs', 'R:open, R:write TEXT, R:read'],
  ['stale-cache', 'W1:open, W1:write TEXT, W1:read'],
  ['paxos', 'P1:propose TEXT'],
  ['causal-multicast', 'P1:multicast TEXT'],
])('%s prints asterisks as they were typed', async (id, calls) => {
  for (const text of ['a*', '**a**']) {
    const output = await explained(id, calls.replace('TEXT', text).split(', '))
    expect(JSON.stringify(output)).not.toContain('\u2060')
    expect(output.explanation.title).toContain(text)
  }
})

test.each([
  ['intentions-list', 'A', ['write A 5', 'commit', 'write B 7']],
  ['intentions-list', 'A', ['write A 5', 'commit', 'commit', 'write B 7', 'commit']],
  ['andrew-or-nfs', 'R', ['open', 'close', 'read']],
  ['two-phase-commit', 'C', ['write T a 1', 'commit T', 'abort T']],
  ['nobody-holds-the-list', 'A', ['create', 'suspend', 'leave']],
])('%s lists the queued calls of %s in their order: %j', async (id, machine, calls) => {
  const { operations } = await explained(
    id,
    calls.map((call) => `${machine}:${call}`),
  )
  expect(operations.map(({ label }) => label)).toEqual(calls)
})

test('the subject is a place in the printed list', async () => {
  const { explanation, operations } = await explained('andrew-or-nfs', [
    'R:open',
    'R:close',
    'R:read',
  ])
  expect(explanation.title).toContain(operations[explanation.subject].result)
})
