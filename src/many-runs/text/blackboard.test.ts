// @slow
// Ten diagrams that a lecturer wrote from the screen alone, and two of them again in primary-backup.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { resolvedText } from '../../testing/runs/resolved-text.ts'

/** A line's result, and the check that only the first run violates. */
test.each([
  ['lost-reply', '110 (executed twice)', 'executed-at-most-once'],
  ['stale-lazy', 'v0 (stale)', 'reads-latest'],
  ['lost-update', 'committed (a lost update)', 'serializable-versions'],
  ['fencing2', 'x = 2 (stale)', 'one_copy'],
  ['2pc', 'is blocked until C restarts', undefined],
  ['split-brain', 'x = 0 (stale)', 'one_copy'],
  ['lww-skew', 'milk (without the eggs)', 'adds_survive'],
  ['causal', 'delivered too early', 'causal_order'],
  ['failover', 'v0 (stale)', 'reads-latest'],
  ['inversion', 'v0 (older)', 'linearizable'],
  ['async-failover', 'x = 0 (stale)', 'one_copy'],
  ['paused-primary', 'x = 2 (out of order)', 'one_copy'],
])('%s shows its harm', async (name, result, check) => {
  const { runs, problems } = await resolvedText(
    readFileSync(`src/testing/fixtures/blackboard/${name}.txt`, 'utf8'),
  )
  expect(problems).toEqual([])
  expect(runs.flatMap(({ lines }) => lines.filter(({ missing }) => missing))).toEqual([])
  expect(runs[0].results.map(({ words }) => words.replaceAll('\u00a0', ' '))).toContain(result)
  expect(
    runs.map(({ run }) => run.summary.violations.some((each) => each.check === check)),
  ).toEqual(check ? [true, false] : [false])
})
