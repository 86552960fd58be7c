// How a test command goes on after a failure, and what `--failed` repeats.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Journal } from '../scripts/lib/journal.mjs'
import { failureList } from '../scripts/lib/reports.mjs'
import { GROUPS, runStages } from '../scripts/lib/stages.mjs'

/** Each call resumes the one before. */
function command() {
  const folder = mkdtempSync(join(tmpdir(), 'one-machine-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return async ({ failing = [], interrupted = '' } = {}) => {
    const ran = []
    const runStage = async (name) => {
      if (name === interrupted) throw new Error('interrupted')
      ran.push(name)
      return { passed: !failing.includes(name), output: [] }
    }
    const journal = new Journal(join(folder, 'stages'))
    return { ran, failures: await runStages(GROUPS.flat(), journal, runStage, () => {}) }
  }
}

test('every stage runs after a failure, and only the failed ones run again', async () => {
  const run = command()
  expect(await run({ failing: ['lint', 'unit'] })).toEqual({
    ran: GROUPS.flat(),
    failures: ['The stage “lint” failed.', 'The stage “unit” failed.'],
  })
  expect(await run()).toEqual({ ran: ['lint', 'unit'], failures: [] })
})

test('an interrupted run goes on where it stopped, with a new build for the browser', async () => {
  const run = command()
  await expect(run({ interrupted: 'unit' })).rejects.toThrow('interrupted')
  expect((await run()).ran).toEqual(['build', 'unit', 'browser'])
})

test('the browser never tests an older build', async () => {
  const run = command()
  await run({ failing: ['browser'] })
  expect(await run({ failing: ['build'] })).toEqual({
    ran: ['build'],
    failures: ['The stage “build” failed.', expect.stringContaining('did not run')],
  })
  expect((await run()).ran).toEqual(['build', 'browser'])
})

test('the list names every failure', () => {
  const names = Array.from({ length: 30 }, (_, i) => `test ${i}`)
  const lines = failureList(names.map((name) => `${name}\nits message`)).split('\n')
  expect(lines).toEqual(expect.arrayContaining(names))
})
