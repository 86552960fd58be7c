import { expect, test } from 'vitest'
import { centredOn, LARGEST_FACTOR, viewBoxOf, WHOLE } from '../../drawing/picture/enlargement.ts'
import { zoomAfter } from './browser-zoom.ts'

const SIZE = { width: 800, height: 600 }

test('an enlargement centres its point, as far as the picture reaches', () => {
  expect(viewBoxOf(SIZE, null)).toBe('0 0 800 600')
  expect(viewBoxOf(SIZE, centredOn(WHOLE, [0.5, 0.5], 2))).toBe('200 150 400 300')
  expect(viewBoxOf(SIZE, centredOn(WHOLE, [1, 0], 2))).toBe('400 0 400 300')
})

test('its size changes about its middle, between the whole picture and a limit', () => {
  const part = centredOn(WHOLE, [0.25, 0.75], 2)
  expect(viewBoxOf(SIZE, centredOn(part, [0.5, 0.5], 4))).toBe('100 375 200 150')
  expect(centredOn(part, [0.5, 0.5], 100).factor).toBe(LARGEST_FACTOR)
  expect(centredOn(part, [0.5, 0.5], 0.9)).toBeNull()
})

test('the browser’s zoom is told apart from another screen and from another window size', () => {
  const start = { zoom: 1, ratio: 1, width: 1920 }
  const zoomed = zoomAfter(start, 2, 960)
  expect(zoomed.zoom).toBe(2)
  expect(zoomAfter(zoomed, 2, 700).zoom).toBe(2)
  expect(zoomAfter(zoomed, 1, 1920).zoom).toBe(1)
  expect(zoomAfter(start, 2, 1920).zoom).toBe(1)
  expect(zoomAfter(zoomed, 1, 1280).zoom).toBe(1)
})
