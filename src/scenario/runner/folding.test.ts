import { expect, test } from 'vitest'
import { invariantsAt } from '../../analysis/invariants.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { Trace } from '../../simulation/trace/trace.ts'
import { exchange, trial } from '../../testing/runs/trial.ts'
import { WHOLE } from '../registry/simulation.ts'
import { defaultInputs } from './run.ts'
import { runToEnd } from './run-in-parts.ts'

test('a failed assumption is reported once, is no violation, and never returns to "holds"', () => {
  const limit = { limit: 'both-lost', says: 'Both copies were lost.' }
  const start = (context, verdict) => {
    context.observe([Kind.sendOpen, Kind.sendClose], () => verdict.exercised())
    context.observe([Kind.replied], () => verdict.assumptionFailed(limit))
  }
  const registry = { ...WHOLE, checkers: { sample: { id: 'sample', label: '', says: '', start } } }
  const document = exchange(2, { checks: ['sample'] })
  const run = { trace: new Trace() }
  const summary = runToEnd(
    registry,
    document,
    defaultInputs(document),
    { level: 'everything' },
    {
      setup: (setup) => Object.assign(run, { setup }),
      chunk: (chunk) => run.trace.append(chunk),
    },
  )
  expect(summary).toMatchObject({
    violations: [],
    limits: [{ check: 'sample', ...limit }],
    fingerprint: trial(exchange(2)).summary.fingerprint,
  })
  const status = invariantsAt(run, run.trace.length).at(-1)
  expect(status).toMatchObject({
    state: 'assumption failed',
    limit: limit.limit,
    sentence: limit.says,
    kind: 'safety',
  })
  expect(invariantsAt(run, status.record).at(-1).state).toBe('not violated so far')
})
