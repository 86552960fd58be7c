// @slow
import { expect, test } from 'vitest'
import { namedInputs } from '../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { diagramsOf } from '../../../testing/library/drawn-diagram.ts'
import { panelsOf, slideOf } from '../../../testing/library/lesson-pages.ts'
import { textsOfSlide } from '../../../testing/library/stage-texts.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { records, trial } from '../../../testing/runs/trial.ts'

test.each([
  ['protocol-conversion', 'window', 'window: 4 to 6'],
  ['gateway-firewall', 'ask-storm', '30 queued | 49 dropped'],
])('%s, %s: the picture says “%s”', async (lesson, slide, texts) => {
  expect(await textsOfSlide(lesson, slide)).toContain(texts)
})

test('the colour of the intruder’s call does not depend on the filter’s verdict', async () => {
  for (const published of [1, 2]) {
    const run = trial(libraryDocument('gateway-firewall'), { parameters: { published } })
    const { edges } = (await figureOf(run, 'sites'))()
    expect(edges.find(({ from }) => from === 'X').tone).toBe('loss')
  }
})

test('A’s call is the last of 30 frames in the queue, and the filter empties that queue', async () => {
  expect(await textsOfSlide('gateway-firewall', 'delayed')).toMatch(/(\d+ \| ){28}LOCATE \| CALL/)
  expect(await textsOfSlide('gateway-firewall', 'storm')).toContain('0 queued | 0 dropped')
})

test.each([
  ['off', 389],
  ['on', 96],
])('with the outbound filter %s, A’s second call takes %i ms', (outward, ms) => {
  const { trace } = trial(libraryDocument('gateway-firewall'), { parameters: { outward } })
  const [began, ended] = [Kind.siteCallBegan, Kind.siteCallEnded].map((kind) =>
    trace.time(records(trace, kind, /client\/call2/)[0]),
  )
  expect(Math.round((ended - began) / 1e6)).toBe(ms)
})

test('the burst on the line is drawn wider than both exchanges on the Ethernets together', async () => {
  const slide = await slideOf('protocol-conversion', 'local')
  const [{ drawn }] = diagramsOf(slide.runs, panelsOf(slide))
  const widthOf = (sender) => {
    const xs = drawn
      .filter(({ item }) => item.node.name === sender && item.label.startsWith('DATA'))
      .flatMap(({ x, endXs }) => [x, ...endXs])
    return Math.max(...xs) - Math.min(...xs)
  }
  expect(widthOf('G2')).toBeGreaterThan(widthOf('S') + widthOf('G1'))
})

test('in the run with the wide window, the time falls until the window covers a round trip', () => {
  const document = libraryDocument('protocol-conversion')
  const { parameters } = namedInputs(document, 'wide')
  const [below, wide, wider] = [12, 16, 24].map(
    (windowPackets) =>
      trial(document, { parameters: { ...parameters, windowPackets } }).summary.metrics.transferMs,
  )
  expect(below).toBeGreaterThan(wide + 1)
  expect(wider).toBeCloseTo(wide, 0)
})
