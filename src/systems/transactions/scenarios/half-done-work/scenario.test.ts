// @slow
// The state counts come from enumerating crash points.
import { describe, expect, test } from 'vitest'
import { enumerate, tryCrashPoints } from '../../../../many-runs/search/crash-points.ts'
import { derivedMetrics } from '../../../../many-runs/search/derive.ts'
import { columnsOf, crashPointOf } from '../../../../many-runs/search/results/crash-points.ts'
import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { defaultInputs } from '../../../../scenario/runner/run.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type { ParameterValue } from '../../../../simulation/trace/run-inputs.ts'
import { onlyInFull } from '../../../../testing/harness/sweep-size.ts'
import { panelsOf, slidesOfStep } from '../../../../testing/library/lesson-pages.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { halfDoneWork } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, interventions = []) =>
  trial(halfDoneWork, { parameters, interventions }, 'summaries')
const metrics = (parameters: ParameterValues = {}) => run(parameters).summary.metrics

function everyCrashPoint(parameters: ParameterValues, document: ScenarioDocument = halfDoneWork) {
  const found = enumerate(document, { ...defaultInputs(document), parameters }, false)
  return columnsOf(tryCrashPoints(document, found))
}
const states = (parameters: ParameterValues) =>
  everyCrashPoint(parameters).map(({ state }) => state)

const QUICK = { recovery: 'replay', filesOnDisk: 20 }
const LOOSE = { atomic: 'off', ...QUICK }
const BACK = { ...LOOSE, writePolicy: 'back' }

describe('a crash at every point', { timeout: 180_000 }, () => {
  test.each([3, ...onlyInFull([2])])(
    'of %d writes in order leaves one state more',
    (writesPerJob) => {
      const found = everyCrashPoint({ ...LOOSE, writesPerJob })
      expect(found).toHaveLength(writesPerJob + 1)
      // The client asks for the next write only when the last one is on the disk.
      const names = ['debit', 'credit', 'log', 'receipt']
      const halves = Array.from({ length: writesPerJob - 1 }, (_, i) =>
        i === 0 ? 'debit-only' : names.slice(0, i + 1).join('-and-'),
      )
      expect(found.map(({ state }) => state)).toEqual(['after', 'before', ...halves])
      for (const { state, broken } of found)
        expect([state, broken.size > 0]).toEqual([state, halves.includes(String(state))])
    },
  )

  test('of three writes that wait in memory leaves all eight, wherever the arm stands', () => {
    expect(states(BACK).sort()).toEqual([
      'after',
      'before',
      'credit-and-log',
      'credit-only',
      'debit-and-credit',
      'debit-and-log',
      'debit-only',
      'log-only',
    ])
    const { over: _, ...partitions } = halfDoneWork.cuts as NonNullable<ScenarioDocument['cuts']>
    expect(everyCrashPoint(BACK, { ...halfDoneWork, cuts: partitions })).toHaveLength(4)
  })

  test.each(['through', 'back'])('of a transaction leaves two, writes %s', (writePolicy) => {
    const failure = writePolicy === 'back' ? 'processor' : 'power'
    const found = everyCrashPoint({ ...QUICK, atomic: 'on', writePolicy, failure })
    expect(found.map(({ state }) => state)).toEqual(['after', 'before'])
    expect(found.flatMap(({ broken }) => [...broken])).toEqual([])
  })

  test('of an aborted transaction leaves one', () => {
    expect(states({ ...QUICK, atomic: 'on', ending: 'abort' })).toEqual(['before'])
  })

  test('of the disk leaves nothing, with a transaction too', () => {
    expect(states({ ...QUICK, failure: 'disk' })).toEqual(['nothing-left'])
  })

  test('is what the metrics count', () => {
    const inputs = { ...defaultInputs(halfDoneWork), parameters: BACK }
    expect(derivedMetrics(halfDoneWork, inputs)).toEqual({
      statesReachable: 8,
      inconsistentStates: 7,
    })
  })

  test('leaves more states if a sector write can tear', () => {
    const torn = {
      ...halfDoneWork,
      hosts: halfDoneWork.hosts.map(({ disk, ...host }) => {
        if (!disk) return host
        const { lastSector: _, ...rest } = disk
        return { ...host, disk: rest }
      }),
    }
    expect(everyCrashPoint(LOOSE, torn).length).toBeGreaterThan(4)
  })
})

describe('a second crash', { timeout: 180_000 }, () => {
  test('during recovery gives the same result', () => {
    const parameters = { ...QUICK, failAtMs: 0 }
    const { trace } = trial(halfDoneWork, { parameters })
    const committed = trace.time(records(trace, Kind.intentionsKept)[0] as number)
    const back = committed + 50_000_000
    const interventions = [
      { time: committed + 1_000_000, action: 'crash', target: 'F' },
      { time: back, action: 'reboot', target: 'F' },
    ]
    const inputs = { ...defaultInputs(halfDoneWork), parameters, interventions }
    const found = enumerate(halfDoneWork, inputs, true)
    const again = tryCrashPoints(halfDoneWork, found).filter(
      ({ index }) => crashPointOf(found, index).instant.time >= back,
    )
    expect(again.length).toBeGreaterThan(10)
    for (const { state, broken } of again) expect([state, broken]).toEqual(['after', []])
  })
})

describe('what is lost', () => {
  test('with a transaction, recovery replays the journal', () => {
    const { trace, summary } = run()
    expect(summary.metrics).toMatchObject({ recoveredState: 'after', balanceErrorUnits: 0 })
    expect(records(trace, Kind.intentionsReplayed)).toHaveLength(1)
  })
  test('without one, the debited money is lost', () => {
    const { summary } = run({ atomic: 'off' })
    expect(summary.metrics).toMatchObject({ recoveredState: 'debit-only', balanceErrorUnits: -5 })
    expect(summary.violations.map(({ check }) => check)).toEqual(['atomic-outcome'])
  })
  test('write-back loses an acknowledged write', () => {
    const { summary } = run({ atomic: 'off', writePolicy: 'back', failAtMs: 400 })
    expect(summary.metrics.recoveredState).toBe('before')
    expect(summary.violations[0]?.says).toContain('reported as complete')
  })
  test('the cache does not hide a failed disk from the audit', () => {
    const { summary } = run({ failAtMs: 0 }, [{ time: 400e6, action: 'wreck', target: 'F/disk' }])
    expect(summary.metrics).toMatchObject({
      recoveredState: 'nothing-left',
      balanceErrorUnits: null,
    })
  })
  test('a full scan grows with the files, a replay does not', () => {
    const ms = (recovery: string, filesOnDisk: number) =>
      Number(metrics({ recovery, filesOnDisk }).recoveryMs)
    expect(ms('scan', 400) / ms('scan', 100)).toBeGreaterThan(3)
    expect(ms('replay', 400) / ms('replay', 100)).toBeLessThan(1.3)
  })
})

test.each([
  ['no-reply', /call fails/],
  ['power', /\$195.*X = 95, Y = 105, history = 5.*\$200/],
])('the step %s ends on $200, and draws %s', async (step, drawn) => {
  const slide = (await slidesOfStep('half-done-work', step)).at(-1)
  const texts = panelsOf(slide).flatMap(({ sketch }) =>
    sketch.shapes.flatMap(({ text }) => text ?? []),
  )
  expect(texts.join(' ')).toContain('$200')
  expect(texts.join(' ')).toMatch(drawn)
})
