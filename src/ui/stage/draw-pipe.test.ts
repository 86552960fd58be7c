import { expect, test } from 'vitest'
import { Trace } from '../../trace/trace.ts'
import { drawPipe, pipeRoom, pipeWidth } from './draw-pipe.ts'
import { Scene } from './scene.ts'

const chip = { x: 100, y: 20, w: 180, h: 30 }
const sizes = { note: 12, label: 13, name: 15, tick: 11, unit: 1, width: () => 60 }
const scene = new Scene({ trace: new Trace(), sizes, frame: chip, comparedRun: null, since: 0 })

/** Left edge and width of each square, px, and of what fills them. */
function squares(used: number, total: number, free = 120) {
  const pipe = { used, total }
  const nodes = drawPipe(scene, pipe, chip, pipeRoom(scene, pipe, free))
  const of = (className: string) =>
    nodes
      .filter(({ attributes }) => attributes?.class === className)
      .map(({ attributes }) => [Number(attributes?.x), Number(attributes?.width)] as const)
  return { rooms: of('cell'), records: of('cell-full') }
}

test('each record that has room has a square, and those that are there fill them from the left', () => {
  const { rooms, records } = squares(3, 4)
  expect(rooms).toHaveLength(4)
  expect(records).toEqual(rooms.slice(0, 3))
  expect(squares(4, 4).records).toEqual(rooms)
  expect(squares(0, 4).records).toEqual([])
})

test('room for many is one long square, filled in proportion', () => {
  const { rooms, records } = squares(16, 64)
  expect(rooms).toHaveLength(1)
  expect(records[0]?.[1]).toBeCloseTo((rooms[0]?.[1] ?? 0) / 4)
})

test.each([1, 4, 8, 9, 64])('of %i records, they stay in their part of the chip', (total) => {
  const least = pipeWidth(scene, { used: 0, total }, 'least')
  expect(pipeRoom(scene, { used: 0, total }, least - 1)).toBe(0)
  for (const free of [least, 150])
    for (const [x, w] of squares(total, total, free).rooms) {
      expect(x).toBeGreaterThanOrEqual(chip.x + chip.w - free)
      expect(x + w).toBeLessThan(chip.x + chip.w)
    }
})
