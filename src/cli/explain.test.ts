// @slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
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

test('a text is explained with its figure’s numbers, and a fault with the one copy that it strikes', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'explain-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'text.txt')
  const lines = [
    'setup W1 echo old > a',
    'W1 echo new > a',
    'duplicate PREPARE',
    'drop COMMIT to F2',
    'wait 1 ms',
    'crash W1',
    'W2 cat a',
  ]
  writeFileSync(file, ['system whole-system', ...lines].join('\n'))
  const { explanation } = JSON.parse((await run(['--file', file, '--explain'])).text)
  const told = explanation.steps.map(({ text }) => text).join('\n')
  expect(told).toContain('PREPARE from W1 to F1 is duplicated.')
  expect(told).toContain('F2 commits T1,')
  expect(told).toContain('COMMIT from W1 to F2 is lost.')
  expect(told).toMatch(/^W1 is given the command “echo old > a”/)
})
