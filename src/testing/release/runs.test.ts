// A released run keeps everything until its scenario's revision is raised. After that only the first half of its
// fingerprint may differ, unless changed-runs.txt lists the run. UPDATE_GOLDEN=1 rewrites that list.
// Metrics, checks and steps may always be added.
import { readFileSync, writeFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'
import { libraryDocument } from '../../registry/catalogue.ts'
import { derivedMetrics } from '../../runner/derive.ts'
import { trial } from '../trial.ts'
import { corpus, missing, stepsOf } from './corpus.ts'

const CHANGED = new URL('changed-runs.txt', import.meta.url)
const MOVED = new URL('moved-steps.txt', import.meta.url)
const linesOf = (file) => readFileSync(file, 'utf8').split(/\r?\n/).filter(Boolean)
const runs = corpus('runs')

function checksOf({ checks }, { violations, limits = [], exercised }) {
  const outcomeOf = (id) => ({
    violations: violations.filter(({ check }) => check === id).map(({ time }) => time),
    limits: limits.filter(({ check }) => check === id).map(({ limit, time }) => ({ limit, time })),
    exercised: exercised.includes(id),
  })
  return Object.fromEntries(checks.map(({ id }) => [id, outcomeOf(id)]))
}

function repeat(document, { inputs: released, pairs = false, checks, derived, steps }) {
  const inputs = { ...released, revision: document.revision }
  const level = steps ? 'everything' : 'nothing'
  const { trace, setup, summary } = trial(document, inputs, level, {
    checks: checks !== undefined,
    derived: pairs,
  })
  return {
    ...summary,
    checks: checksOf(setup, summary),
    derived: derived && derivedMetrics(document, inputs),
    steps: steps && stepsOf(document, inputs, trace),
  }
}

/** The parts of `run` that `released` has too, as JSON stores them. */
function resultsOf(run, released) {
  const isMoved = (step) => linesOf(MOVED).includes(`${released.inputs.scenario} ${step}`)
  const part = (name, isLeftOut = (_) => false) =>
    Object.fromEntries(
      Object.keys(released[name] ?? {})
        .filter((key) => !isLeftOut(key))
        .map((key) => [key, run[name][key]]),
    )
  const results = {
    records: run.fingerprint.split('·')[1],
    metrics: part('metrics'),
    derived: part('derived'),
    checks: part('checks'),
    steps: part('steps', isMoved),
  }
  return JSON.parse(JSON.stringify(results))
}

test.each([...new Set(runs.map(({ inputs }) => inputs.scenario))])('released runs of %s', (id) => {
  const document = libraryDocument(id)
  const changed = []
  const counts = {}
  for (const released of runs.filter(({ inputs }) => inputs.scenario === id)) {
    const { release, inputs } = released
    counts[release] = (counts[release] ?? 0) + 1
    const name = `${id} ${release} run ${counts[release]}`
    const context = `${name}: ${JSON.stringify(inputs)}`
    const run = repeat(document, released)
    const [actual, expected] = [run, released].map((each) => resultsOf(each, released))
    expect(document.revision).toBeGreaterThanOrEqual(inputs.revision)
    expect(['quiescent', 'time'], context).toContain(run.endReason)
    if (document.revision === inputs.revision) {
      expect(actual, context).toEqual(expected)
      expect(run.fingerprint, context).toBe(released.fingerprint)
    } else if (!isDeepStrictEqual(actual, expected)) changed.push(name)
    for (const part of ['metrics', 'derived', 'checks'])
      expect(missing(Object.keys(expected[part]), Object.keys(actual[part])), context).toEqual([])
  }
  const isOwn = (line) => line.startsWith(`${id} `)
  if (process.env.UPDATE_GOLDEN === '1') {
    const lines = [...linesOf(CHANGED).filter((line) => !isOwn(line)), ...changed].sort()
    writeFileSync(CHANGED, `${lines.join('\n')}\n`)
  }
  expect(changed.sort(), 'changed-runs.txt (UPDATE_GOLDEN=1 rewrites it)').toEqual(
    linesOf(CHANGED).filter(isOwn),
  )
})
