// @slow
import { expect, onTestFinished, test, vi } from 'vitest'
import { beforeFrame, borrowFrames, invalidate } from './frame.ts'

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

test('a hidden page moves with the frames of another window, and then with its own again', () => {
  const page = Object.assign(new EventTarget(), { hidden: false })
  vi.stubGlobal('document', page)
  onTestFinished(() => void vi.unstubAllGlobals())
  const borrowed: FrameRequestCallback[] = []
  const deliver = (queue: FrameRequestCallback[]): void => {
    for (const callback of queue.splice(0)) callback(0)
  }
  const move = vi.fn(invalidate)
  const stop = beforeFrame(move)
  const giveBack = borrowFrames({ requestAnimationFrame: (callback) => borrowed.push(callback) })
  page.hidden = true
  page.dispatchEvent(new Event('visibilitychange'))
  deliver(borrowed)
  deliver(borrowed)
  expect(move).toHaveBeenCalledTimes(2)
  giveBack()
  deliver(frames)
  expect(move).toHaveBeenCalledTimes(3)
  stop()
  deliver(frames)
})
