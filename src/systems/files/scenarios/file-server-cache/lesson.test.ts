// @slow
import { expect, test } from 'vitest'
import { indexesOf } from '../../../../analysis/lesson/records.ts'
import { diagramsOf } from '../../../../testing/library/drawn-diagram.ts'
import { panelsOf, slideOf, slidesOfStep } from '../../../../testing/library/lesson-pages.ts'

test('the caches are compared once the larger avoids some recent misses, but not half', async () => {
  const [, { runs }] = await slidesOfStep('file-server-cache', 'size')
  const [large, small] = runs.map(({ model: { trace }, cursor }) => {
    const ages = indexesOf(trace, 'cacheMiss').map((at) => cursor.time - trace.time(at))
    return ages.filter((ns) => ns >= 0 && ns < 4e9).length
  })
  expect(large / small).toBeLessThan(0.9)
  expect(large / small).toBeGreaterThan(0.6)
})

test('the cursor of the delayed write gives its latency', async () => {
  const slide = await slideOf('file-server-cache', 'delayed-write')
  expect(diagramsOf(slide.runs, panelsOf(slide))[0].texts).toContain('+9.64 ms')
})
