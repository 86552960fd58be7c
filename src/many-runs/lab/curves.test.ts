// @slow
import { describe, expect, test } from 'vitest'
import { provenanceLabel } from '../../analysis/wording/provenance.ts'
import { library, libraryDocument, measured } from '../../scenario/registry/catalogue.ts'
import { sweepCases } from '../../testing/harness/sweep-size.ts'
import { metcalfeBoggs } from './curves/ethernet.ts'
import { labCurves } from './curves.ts'
import { labRows } from './rows.ts'
import { runRequests } from './run-requests.ts'
import { seriesOf, sweepRequests } from './sweep.ts'
import { formatCertainty } from './tags.ts'

test.each([
  [4096, 2, 0.9884],
  [4096, 64, 0.9805],
  [1024, 10, 0.931],
  [512, 5, 0.881],
  [512, 256, 0.8616],
  [48, 4, 0.4219],
])('Table I: %d bits, %d stations', (bits, stations, efficiency) =>
  expect(metcalfeBoggs(bits, stations)).toBeCloseTo(efficiency, 3),
)

test('another simulator’s output is never labelled as published', () => {
  const ofTable = labRows(library).filter(({ source }) => source.startsWith('INET'))
  const ofCurves = labCurves(library).flatMap(({ published }) =>
    published.filter(({ name }) => name.startsWith('INET')),
  )
  expect([ofTable.length, ofCurves.length]).toEqual([1, 1])
  for (const { tag } of [...ofTable, ...ofCurves]) {
    expect(provenanceLabel(tag)).toBe('from another simulation')
    expect(formatCertainty(tag)).toBe('derived by another simulator, not measured')
  }
})

test('a row names its hardware in words, and the Andrew benchmark’s rows name the paper’s machines', () => {
  const rows = labRows([...library, ...measured])
  const labels = new Set(rows.flatMap(({ network, clock }) => [network, clock]))
  expect([...labels].filter((label) => /^[a-z\d-]*$/.test(label))).toEqual(['none'])
  const ofAndrew = rows.filter(({ source }) => source.startsWith('Howard'))
  expect(ofAndrew.find(({ figure }) => figure.includes('Sun-2s'))?.clock).toBe('Sun-2')
  expect(ofAndrew.filter(({ clock }) => !clock.includes('Sun'))).toEqual([])
})

test('omits a curve whose scenario is missing', () => {
  expect(labCurves([]).length).toBe(0)
})

describe.each(labCurves(library).map((curve) => [curve.id, curve] as const))('%s', (_, curve) => {
  test('has a number for every point', () => {
    for (const whole of curve.lines) {
      const places = sweepCases([...whole.values.keys()])
      const [values, runs] = [whole.values, whole.runs].map((all) => places.map((i) => all[i]))
      const line = { ...whole, seeds: [1], values, runs }
      const points = seriesOf(line, runRequests(sweepRequests(line), libraryDocument))
      expect(points.map(({ x, spread }) => [x, spread?.count])).toEqual(values.map((x) => [x, 1]))
    }
  })

  test('names the source of each reference line', () => {
    for (const { name, source, tag, points } of curve.published)
      expect([name, source, tag].every((words) => words !== '') && points.length > 0).toBe(true)
  })
})

test('two clients saturate the server’s processor', () => {
  const curve = labCurves(library).find(({ id }) => id === 'server-throughput')
  const line = curve?.lines[0]
  if (!curve || !line) throw new Error('There is no curve of the server’s throughput.')
  const points = seriesOf(line, runRequests(sweepRequests(line), libraryDocument))
  const rates = points.map(({ spread }) => spread?.mean ?? 0)
  expect(rates[1]).toBeGreaterThan((rates[0] as number) * 1.3)
  expect(Math.max(...rates.slice(1)) / Math.min(...rates.slice(1))).toBeLessThan(1.01)
})
