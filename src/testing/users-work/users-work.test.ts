// The library's tests of pictures, explanations and maps, on work that no author has prepared for them.
import { describe, expect, test } from 'vitest'
import { USERS_WORK } from './users-work.ts'

describe.each(USERS_WORK)('$name', ({ document }) => {
  test('no author has prepared its map or its pictures', () => {
    expect([document.whatIf, document.stage]).toEqual([undefined, undefined])
  })
})
