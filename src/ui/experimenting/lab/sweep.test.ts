// @slow
import Papa from 'papaparse'
import { describe, expect, test } from 'vitest'
import { type Chart, chartSeries } from '../../../many-runs/lab/chart.ts'
import { chartCsv } from '../../../many-runs/lab/chart-csv.ts'
import { captionOf, shortfallWords } from '../../../many-runs/lab/chart-words.ts'
import { labCurves } from '../../../many-runs/lab/curves.ts'
import { keyOf, type RunRequest } from '../../../many-runs/lab/run-request.ts'
import { runRequests } from '../../../many-runs/lab/run-requests.ts'
import { type RunResult, signOfRun } from '../../../many-runs/lab/run-result.ts'
import { detailsOf, linkedIndex, sweepRequests } from '../../../many-runs/lab/sweep.ts'
import { library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { usersDocument } from '../../../testing/users-work/users-work.ts'
import { slideOf } from './chart-picture.tsx'
import { sweepQuery } from './sweep-entry.ts'
import { chartOfForm } from './sweep-plan.ts'
import { formIn, queryOf } from './sweep-query.ts'
import { readValues, valuesInField } from './typed-values.ts'

const chartAt = (query: string): Chart => chartOfForm(formIn(query, library), library).chart
const requestsOf = ({ lines }: Chart) => lines.flatMap(sweepRequests)
const invented = (chart: Chart, result: (request: RunRequest) => RunResult) =>
  new Map(requestsOf(chart).map((request) => [keyOf(request), result(request)]))
const textsOn = (chart: Chart, results) =>
  slideOf(chart, chartSeries(chart, results)).shapes.flatMap(({ text }) => text ?? [])
const rowsOf = (text: string) => Papa.parse(text.trim(), { header: true }).data

describe('a load that nine seeds of ten never finish', () => {
  const chart = chartAt(
    'scenario=program-load&switch=lossPercent&values=10,6,0,6&metric=loadMs&seeds=10&set=onError:whole',
  )
  const results = runRequests(requestsOf(chart), libraryDocument)

  test('is marked with its count, on a curve whose values are in order', () => {
    const [{ points }] = chartSeries(chart, results)
    expect(points.map((point) => ({ x: point.x, ...detailsOf(point) }))).toMatchObject([
      { x: 0, hollow: false, missing: false, note: '' },
      { x: 6, hollow: true, missing: false, note: '1 of 10' },
      { x: 10, missing: true, note: '0 of 10' },
    ])
  })

  test('has a picture for a slide, which names its units, values and seeds', () => {
    const { width, height } = slideOf(chart, chartSeries(chart, results))
    expect(width / height).toBeCloseTo(16 / 9)
    const texts = textsOn(chart, results)
    expect(texts).toEqual(expect.arrayContaining(['Load time, ms', 'Frame loss, %', '1 of 10']))
    expect(texts.join(' ')).toMatch(
      /Not measured at 6 % \(9 runs\).*Loss recovery: retransmit everything.*seeds 1 to 10/,
    )
  })

  test('has a CSV whose rows describe themselves', () => {
    expect(rowsOf(chartCsv(chart, results))[1]).toMatchObject({
      ...{
        lossPercent: '6',
        runs: '1',
        of: '10',
        measure: 'loadMs',
        unit: 'ms',
        'added faults': 'none',
      },
      'parameter unit': '%',
      'fixed values': expect.stringMatching(/^(?!.*lossPercent).*onError=whole/),
      seeds: '1 to 10',
      failures: 'Not measured in 9 of 10 runs',
    })
  })
})

test('a point that is marked as failed opens a failed run, and its words count every unmeasured run', () => {
  const chart = chartAt(
    'scenario=lost-reply&switch=lossPercent&values=30&metric=framesSent&seeds=8&firstSeed=2&set=retriesMax:2&set=duplicateTable:off',
  )
  const [point] = chartSeries(chart, runRequests(requestsOf(chart), libraryDocument))[0].points
  expect(signOfRun(point.results[0])).not.toBe('✕')
  expect(signOfRun(point.results[linkedIndex(point)])).toBe('✕')
  const values = point.values.map((value, i) =>
    signOfRun(point.results[i]) || i === 0 ? null : value,
  )
  const unmeasured = values.filter((value) => value === null).length
  expect(shortfallWords({ ...point, values })).toContain(`Not measured in ${unmeasured} of 8 runs`)
})

test('a load that completes although an assumption failed is marked, and not called failed', () => {
  const chart = chartAt('scenario=program-load&switch=lossPercent&values=0,5&metric=loadMs&seeds=2')
  const series = chartSeries(chart, runRequests(requestsOf(chart), libraryDocument))
  expect(series[0].points.map(detailsOf)).toMatchObject([
    { failed: false, warned: false, note: '' },
    { failed: false, warned: true, note: '' },
  ])
  expect(captionOf(chart, series).join()).toMatch(/^! Assumption failed at 5\s%[^✕]*$/)
})

test.each([3, 11, 21])('a saved plot of %i failed points has the count of each', (length) => {
  const values = Array.from({ length }, (_, i) => i / 2).join()
  const chart = chartAt(
    `scenario=program-load&switch=lossPercent&values=${values}&metric=loadMs&seeds=10`,
  )
  const results = invented(chart, ({ seed }) => ({
    metrics: { loadMs: seed > 2 ? 400 : null },
    failures: seed > 3 ? [{ kind: 'violation', check: 'logs', sentence: '' }] : [],
    checks: [{ id: 'logs', label: 'Logs match', says: '', kind: 'safety' }],
  }))
  expect(textsOn(chart, results).filter((text) => text === '8 of 10, ✕ 7')).toHaveLength(length)
})

test('a sweep checks its runs, and crosses out a choice by its label', () => {
  const chart = chartAt(
    'scenario=raft-log&switch=bug&values=none,no-repair&seeds=3&do=139ms:crash:S2',
  )
  expect(requestsOf(chart).map(({ checks }) => checks)).toEqual(Array(6).fill(true))
  const results = invented(chart, ({ parameters, seed }) => ({
    metrics: { [chart.metric.name]: 6 },
    failures:
      parameters.bug && seed > 1 ? [{ kind: 'violation', check: 'logs', sentence: '' }] : [],
    checks: [{ id: 'logs', label: 'Logs match', says: '', kind: 'safety' }],
  }))
  const { label } = chart.x.parameter.values.find(({ value }) => value === 'no-repair')
  expect(textsOn(chart, results)).toEqual(expect.arrayContaining(['none', `✕ ${label}`, '6 (✕ 2)']))
  const caption = captionOf(chart, chartSeries(chart, results)).join(' ')
  expect(caption).toContain(`✕ Violated with “${label}” (2 runs): “Logs match”.`)
  expect(caption).toContain('at 139 ms, crash S2')
  expect(captionOf(chart, chartSeries(chart, new Map()))[0]).toMatch(/not been simulated/)
})

test('a caption speaks of means only if the results are numbers', () => {
  const chart = chartAt('scenario=program-load&switch=lossPercent&values=0,5&metric=loadMs&seeds=3')
  const captionWith = (value: number | string): string => {
    const result = { metrics: { loadMs: value }, failures: [], checks: [] }
    return captionOf(
      chart,
      chartSeries(
        chart,
        invented(chart, () => result),
      ),
    ).join()
  }
  expect(captionWith(6)).toMatch(/mean.*error bar/)
  expect(captionWith('loaded')).not.toMatch(/mean|error bar/)
})

test('a caption does not pass over the faults that the scenario itself has', () => {
  expect(captionOf(chartAt('scenario=lost-reply'), []).join()).toContain('scenario’s own faults')
})

test('a caption denies no faults, because a parameter may cause them', () => {
  const caption = captionOf(chartAt('scenario=program-load'), []).join()
  expect(caption).toContain('Other fixed values are the defaults.')
  expect(caption).not.toMatch(/\bfaults/i)
})

test('the files of a scenario without an id are named after its title', () => {
  const document = { ...libraryDocument('program-load'), id: 'untitled', title: 'A print room' }
  const { chart } = chartOfForm(formIn('scenario=untitled', [document]), [document])
  expect(chart.fileStem).toMatch(/^a-print-room-/)
})

test('the files of a Python protocol are named after its title', () => {
  const document = usersDocument('leases.py')
  const { chart } = chartOfForm(formIn('scenario=protocol', [document]), [document])
  expect(chart.fileStem).toMatch(/^write-invalidate-with-leases-lease-/)
})

test('a card’s second curve becomes a second line, with its own values and faults', () => {
  const document = libraryDocument('andrew-or-nfs')
  const crash = { time: 5e9, action: 'crash', target: 'F' }
  const inputs = { parameters: { design: 'nfs' }, seed: 1, interventions: [crash] }
  const rival = { parameters: {}, seed: 1, interventions: [] }
  const subject = { switch: 'serverSpeedup', metric: 'framesSent', values: '1' }
  const query = sweepQuery({ document, inputs }, subject, rival)
  const { lines } = chartAt(queryOf(formIn(query, library)))
  expect(lines.map(({ runs: [run] }) => [run.parameters, run.interventions ?? []])).toEqual(
    [inputs, rival].map(({ parameters, interventions }) => [parameters, interventions]),
  )
  expect(lines[0].name).toMatch(/: NFS/)
})

test('a published plot’s CSV and picture have the published values and their source', () => {
  const curve = labCurves(library).find(({ id }) => id === 'program-load')
  const results = invented(curve, () => ({ metrics: { loadMs: 400 }, failures: [] }))
  const rows = rowsOf(chartCsv(curve, results))
  expect(rows).toHaveLength(7 + 4)
  expect(rows.at(-1)).toMatchObject({ 'Transfer unit': '64', mean: '335.4', unit: 'ms', seeds: '' })
  expect(rows.at(-1).note).toContain('Table 6-3')
  expect(textsOn(curve, results).join(' ')).toMatch(/seed 1\. Source: Cheriton/)
})

const RULE = { label: 'Cost', unit: 'µs', min: 0, max: 3000, isWhole: true }
test.each([
  ['500, 1,000, 2,500', { text: '500,1000,2500' }],
  ['12,4,8,6,20,4', { text: '4,6,8,12,20' }],
  ['0 .. 2,000 / 500', { text: '0..2000/500' }],
  [valuesInField('2,500'), { text: '2,500' }],
  ['', { text: '' }],
  ['0..9000', { problem: expect.stringMatching(/^Cost takes/) }],
])('the values “%s” are read as they are meant', (typed, reading) => {
  expect(readValues(typed, RULE)).toEqual(reading)
})
