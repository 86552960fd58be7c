import { expect, test } from 'vitest'
import { SLIDE_SIZES, slidesOf } from '../../../testing/library/slides.ts'
import { wordsOfSketch } from '../../../testing/pictures/sketch-words.ts'
import { sceneOf } from '../../../ui/drawing/picture/scene.ts'
import { circuitOrMessages } from '../scenarios/circuit-or-messages/document.ts'

test('a slow reader has three full buffers, and no vacant cell is drawn beside them', async () => {
  const { runs } = (await slidesOf(circuitOrMessages)).find(({ name }) => name === 'full')
  const [{ sketch }] = sceneOf(runs, undefined, SLIDE_SIZES[0])
  expect(wordsOfSketch(sketch)).toContain('Buffers: 1, 2, 3; 3 buffers reserved')
  expect(
    sketch.shapes.filter(({ stroke, weight }) => stroke === 'line-strong' && weight === 1),
  ).toEqual([])
})
