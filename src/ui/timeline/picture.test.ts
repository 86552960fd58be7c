import { expect, test, vi } from 'vitest'
import { defaultInputs } from '../../document/default-inputs.ts'
import { exchange, trial } from '../../testing/trial.ts'
import { onFrame } from '../frame.ts'
import { whenIdle } from '../slices.ts'
import { createAppStore } from '../store/store.ts'
import { indexFor } from './indexes.ts'
import { type Parts, Picture } from './picture.ts'
import { viewFor } from './view.ts'

vi.mock('./draw.ts', () => ({ drawScene() {}, redrawFigures() {} }))
vi.mock('./playhead.ts')

const pen = { setTransform() {}, clearRect() {}, drawImage() {} }
const canvas = { getContext: () => pen, style: {} }
const plot = { getBoundingClientRect: () => ({ width: 1000, height: 300 }) }
const frames: FrameRequestCallback[] = []
let now = 0
function drawAll(): void {
  for (; frames.length > 0; now += 50) frames.shift()?.(now)
}

test('scrolled lanes are redrawn at their new position', async () => {
  vi.stubGlobal('requestAnimationFrame', (draw: FrameRequestCallback) => frames.push(draw))
  vi.stubGlobal('getComputedStyle', () => ({ getPropertyValue: () => '20' }))
  vi.stubGlobal('document', { createElement: () => canvas })
  const document = exchange(1)
  const run = { inputs: defaultInputs(document), ...trial(document) }
  indexFor(run)
  await whenIdle()
  const store = createAppStore(() => undefined, { document, run })
  const scroll = { scrollTop: 0 }
  const parts = { plot, canvas, scroll } as unknown as Parts
  const picture = new Picture(store, viewFor(store), parts, () => {})
  onFrame(() => picture.draw())
  drawAll()
  const top = picture.scene?.top as number

  scroll.scrollTop = 60
  picture.scrolled()
  drawAll()
  await whenIdle()
  drawAll()
  expect(picture.scene?.top).toBe(top - 60)
})
