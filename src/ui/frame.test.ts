import { beforeEach, describe, expect, test, vi } from 'vitest'

let frames: FrameRequestCallback[] = []
globalThis.requestAnimationFrame = (callback) => frames.push(callback)
let now = 0
/** `after` ms: by default so late that nobody's frame is left out. */
const frame = (after = 50): void => {
  now += after
  const due = frames
  frames = []
  for (const callback of due) callback(now)
}

let drawn: string[] = []
async function views(): Promise<typeof import('./frame.ts')> {
  vi.resetModules()
  const its = await import('./frame.ts')
  for (const name of ['stage', 'strip', 'lanes']) its.onFrame(() => drawn.push(name))
  return its
}
const all = (): void => {
  while (frames.length > 0) frame()
  drawn = []
}
beforeEach(() => {
  frames = []
  drawn = []
})

test('what is new on the page is drawn in turn, a view a frame, the first first', async () => {
  await views()
  frame()
  expect(drawn).toEqual(['stage'])
  frame()
  frame()
  expect(drawn).toEqual(['stage', 'strip', 'lanes'])
  expect(frames).toEqual([])
})

test('another instant is drawn by all in one frame, also when they were being drawn in turn', async () => {
  const { invalidate, invalidateInTurn } = await views()
  all()
  invalidateInTurn()
  frame()
  invalidate()
  frame()
  expect(drawn).toEqual(['stage', 'stage', 'strip', 'lanes'])
  expect(frames).toEqual([])
})

test('what grows meanwhile is drawn once more by all', async () => {
  const { invalidateInTurn } = await views()
  all()
  invalidateInTurn()
  frame()
  invalidateInTurn()
  for (let i = 0; i < 5; i++) frame()
  expect(drawn).toEqual(['stage', 'strip', 'lanes', 'stage', 'strip', 'lanes'])
})

test('told in turn, nobody draws together', async () => {
  const { invalidate, tellInTurn } = await views()
  all()
  tellInTurn(() => invalidate())
  frame()
  expect(drawn).toEqual(['stage'])
})

test('who has left is not drawn', async () => {
  const { onFrame } = await views()
  all()
  onFrame(() => drawn.push('wire'))()
  while (frames.length > 0) frame()
  expect(drawn).toEqual([])
})

describe('a picture that takes much of a frame', () => {
  let clock = 0
  /** 60 frames a second, and how many of them were drawn. */
  async function drawnOf(ticks: number, takes: number): Promise<number> {
    const its = await views()
    all()
    vi.spyOn(performance, 'now').mockImplementation(() => clock)
    its.onFrame(() => {
      clock += takes
    })
    // As while a run plays: the cursor moves in every frame.
    const halt = its.beforeFrame(() => its.invalidate())
    let before = 0
    for (let tick = 0; tick < ticks; tick++) {
      if (tick === ticks / 2) before = drawn.length
      frame(1000 / 60)
    }
    vi.restoreAllMocks()
    halt()
    return (drawn.length - before) / 3
  }

  test('is drawn in every second one', async () => {
    expect(await drawnOf(120, 1)).toBe(60)
    expect(await drawnOf(120, 12)).toBe(30)
  })

  test('leaves the next frame free from its first on', async () => {
    // Of two frames the second is looked at.
    expect(await drawnOf(2, 12)).toBe(0)
    expect(await drawnOf(2, 1)).toBe(1)
  })
})

test('a view that fails keeps no other from being drawn', async () => {
  const { invalidate, onFrame } = await views()
  const told = vi.spyOn(console, 'error').mockReturnValue()
  onFrame(() => {
    throw new Error('no pen')
  })
  onFrame(() => drawn.push('last'))
  all()
  invalidate()
  frame()
  expect(drawn).toEqual(['stage', 'strip', 'lanes', 'last'])
  expect(told).toHaveBeenLastCalledWith(new Error('no pen'))
  told.mockRestore()
})

describe('a frame that lays out a new part of the page', () => {
  test('is the turn of no view but the first', async () => {
    const { layOutInTurn } = await views()
    for (let i = 0; i < 2; i++) {
      layOutInTurn()
      frame()
      expect(drawn).toEqual(['stage'])
    }
    frame()
    expect(drawn).toEqual(['stage', 'strip'])
  })

  test('does not hold back another instant', async () => {
    const { layOutInTurn, invalidate } = await views()
    layOutInTurn()
    invalidate()
    frame()
    expect(drawn).toEqual(['stage', 'strip', 'lanes'])
  })
})
