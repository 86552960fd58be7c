import { expect, onTestFinished, test, vi } from 'vitest'
import { beforeFrame, invalidate } from './frame.ts'

const frames: FrameRequestCallback[] = []
vi.stubGlobal('requestAnimationFrame', (callback: FrameRequestCallback) => frames.push(callback))

test('any number of requests lead to one frame, which calls what is registered', () => {
  const calls: string[] = []
  onTestFinished(beforeFrame(() => calls.push('cursor')))
  beforeFrame(() => calls.push('unregistered'))()
  invalidate()
  frames.shift()?.(0)
  expect(calls).toEqual(['cursor'])
  expect(frames).toEqual([])
})
