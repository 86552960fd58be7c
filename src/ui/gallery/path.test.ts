import { afterEach, expect, test } from 'vitest'
import { nextLesson, placeInPath, selectPath } from './path.ts'

afterEach(() => selectPath(null))

test('a lecture runs from its first lesson through those for after class, and ends', () => {
  selectPath('recovery')
  expect(placeInPath('half-done-work')?.index).toBe(0)
  expect(nextLesson('intentions-list')?.id).toBe('file-server-cache')
  expect(placeInPath('file-server-cache')).toEqual({
    title: 'Crash recovery',
    index: 3,
    length: 4,
    isAfterClass: true,
  })
  expect(nextLesson('file-server-cache')).toBeNull()
})

test.each([null, 'recovery', 'unknown'])(
  'outside the path (%s) one lecture leads to the next',
  (path) => {
    selectPath(path)
    expect(placeInPath('hosted-or-bare')).toBeNull()
    expect(nextLesson('hosted-or-bare')?.id).toBe('ethernet-collision')
    expect(nextLesson('my-own-scenario')).toBeNull()
  },
)
