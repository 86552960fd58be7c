// How a test command goes on after a failure.
import { expect, test } from 'vitest'
import { failureList } from './reports.mjs'
import { GROUPS, runStages } from './stages.mjs'

async function run(...failing) {
  const ran = []
  const runStage = async (name) => {
    ran.push(name)
    return { passed: !failing.includes(name), output: [] }
  }
  return { ran, failures: await runStages(GROUPS.flat(), runStage, () => {}, String) }
}

test('every stage runs after a failure', async () => {
  expect(await run('lint', 'unit')).toEqual({
    ran: GROUPS.flat(),
    failures: ['The stage “lint” failed.', 'The stage “unit” failed.'],
  })
})

test('the browser never tests an older build', async () => {
  expect(await run('build')).toEqual({
    ran: ['types', 'lint', 'build', 'unit'],
    failures: ['The stage “build” failed.', expect.stringContaining('did not run')],
  })
})

test('the list names every failure', () => {
  const names = Array.from({ length: 30 }, (_, i) => `test ${i}`)
  const lines = failureList(names.map((name) => `${name}\nits message`)).split('\n')
  expect(lines).toEqual(expect.arrayContaining(names))
})
