// @slow
import { expect, test } from 'vitest'
import { run } from '../../cli/run.ts'
import { curveValues, quantityOf } from '../../many-runs/lab/parameter-curve.ts'
import { parameterOf } from '../../scenario/document/parameters.ts'
import { storyParameters } from '../../scenario/document/story/story-parameters.ts'
import { library, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { sweepSize } from '../harness/sweep-size.ts'
import { simulateCurve } from '../runs/curve-points.ts'
import { curvesOf, stepInputs } from './curves.ts'
import { lessonSection } from './sheet.tsx'

test('sampled points have the metrics and violations that `sim run` reports', {
  timeout: 600_000,
}, async () => {
  const stride = 15 / sweepSize({ tiers: 1, full: 15 })
  const sample = library
    .flatMap((document) => storyParameters(document).map((parameter) => ({ document, parameter })))
    .filter((_, i) => i % stride === 0)
  const reached = { points: 0, faults: 0, violations: 0 }
  for (const [i, { document, parameter }] of sample.entries()) {
    const inputs = stepInputs(document, document.story[i % document.story.length])
    const value = curveValues(parameter)[1]
    const [{ metrics, failures }] = simulateCurve(document, inputs, parameter, [value])
    if (failures[0]?.kind === 'refused') continue
    const values = Object.entries({ ...inputs.parameters, [parameter.key]: value })
    const words = [
      document.id,
      ...['--seed', String(inputs.seed), '--json'],
      ...values.flatMap((pair) => ['--set', pair.join('=')]),
      ...inputs.interventions.flatMap((each) => ['--at', formatIntervention(each)]),
    ]
    const report = JSON.parse((await run(words)).text)
    // A run lacks the metrics that do not apply to it, such as those of other users. The command prints them as null.
    for (const { name } of document.metrics.filter(({ kind }) => kind === 'run'))
      expect(metrics[name] ?? null, `${name} of ${words.join(' ')}`).toBe(report.metrics[name])
    const violations = failures.filter(({ kind }) => kind === 'violation')
    expect(violations.map(({ check }) => check)).toEqual(
      report.violations.map(({ check }) => check),
    )
    reached.points++
    reached.faults += inputs.interventions.length
    reached.violations += violations.length
  }
  expect(reached.points).toBeGreaterThan(0.8 * sample.length)
  expect(Math.min(reached.faults, reached.violations)).toBeGreaterThan(0)
})

test('the sheet follows a flat curve with one that moves, and gives each its sentences', () => {
  const document = libraryDocument('reply-implosion')
  const curves = curvesOf(document, parameterOf(document, 'replyJitterMs', ''))
  expect(curves.map(({ isFlat }) => isFlat)).toEqual([true, false])
  expect(lessonSection(document)).toMatch(
    /<td>9<\/td>.*Jitter is off.*<polyline.*The wider the replies/,
  )
})

/** The quantity of each takeaway's question, and the points of its curve from which a student reads the answer. */
const ANSWERS: Record<string, [metric: string, results: Record<number, number>]> = {
  'andrew-or-nfs': ['benchmarkSeconds', { 1: 44.8, 9: 85.9 }],
  'circuit-or-messages': ['framesPerRequest', { 4: 3.25, 5: 3 }],
  'commit-bill': ['messagesSent', { 1: 4, 2: 8, 8: 32 }],
  'ethernet-collision': ['silentLosses', { 4450: 0, 6950: 1 }],
  'ethernet-under-load': ['goodputMbps', { 173: 7.56, 501: 8.89 }],
  'file-server-cache': ['cacheHitPercent', { 228: 58.7, 910: 85, 8192: 85 }],
  'first-reply': ['membersMissedPercent', { 10: 8, 18: 20 }],
  'hosted-or-bare': ['invocationMs', { 0: 30.6, 2: 19.4, 3: 5.4 }],
  'how-much-of-the-wire': ['throughputMbps', { 0: 49.8, 550: 37.1 }],
  'hundred-workstations': ['responseMs', { 45: 848, 70: 1900 }],
  'late-is-lost': ['lateBlocksPercent', { 60: 6.67, 130: 0 }],
  'multicast-or-unicast': ['framesPerQuery', { 1: 2, 2: 3, 32: 33 }],
  'page-read': ['framesPerPage', { 512: 2, 1088: 4 }],
  'parallel-make': ['makespanSeconds', { 17: 23.7, 29: 19.2, 64: 19.2 }],
  pipeline: ['throughputPerSecond', { 1: 28.3, 26: 26.5, 45: 19.1 }],
  'price-of-consistency': ['staleReads', { 1: 7, 4: 7, 5: 0 }],
  'process-migration': ['freezeMs', { 70: 92.3, 150: 163 }],
  'processor-pool': ['responseSeconds', { 4: 41.8, 7: 22.8, 10: 16.7 }],
  'program-load': ['packetsResent', { 2: 7, 4: 0 }],
  'protocol-conversion': ['transferMs', { 3: 201, 8: 157, 64: 157 }],
  'remote-disk-beats-local': ['concurrentPageMs', { 3: 25.4, 6: 41.9 }],
  'reply-implosion': ['repliesLost', { 9: 2, 15: 0 }],
  'semaphores-and-threads': ['requestsPerSecond', { 2: 51.5, 3: 81.6, 16: 81.6 }],
  'slow-or-dead': ['falseSuspicions', { 140: 0, 556: 1 }],
  'store-and-forward': ['deliveryMs', { 116: 167, 532: 333 }],
  'stream-from-disk': ['streamsAdmitted', { 3: 3, 6: 5, 20: 5 }],
  'token-site': ['deliveryDelayMs', { 1: 17.4, 2: 38.3, 3: 59.4 }],
  'where-the-millisecond-goes': ['nullRpcMs', { 0: 1, 400: 1.8 }],
  'whole-file-or-pages': ['readMs', { 26: 105, 45: 161 }],
}

test('every takeaway’s question has its answer here', () => {
  const asking = library.filter(({ takeaway }) => takeaway?.slider).map(({ id }) => id)
  expect(asking.sort()).toEqual(Object.keys(ANSWERS).sort())
})

test.each(Object.entries(ANSWERS))(
  'the curve answers the question of %s',
  (id, [metric, results]) => {
    const document = libraryDocument(id)
    const { step, switch: key } = document.takeaway.slider
    const inputs = stepInputs(
      document,
      document.story.find((each) => each.id === step),
    )
    const points = simulateCurve(
      document,
      inputs,
      parameterOf(document, key, ''),
      Object.keys(results).map(Number),
    )
    expect(storyParameters(document).map((each) => each.key)).toContain(key)
    expect(quantityOf(document, key, points).name).toBe(metric)
    expect(points.map(({ metrics }) => Number(Number(metrics[metric]).toPrecision(3)))).toEqual(
      Object.values(results),
    )
  },
)
