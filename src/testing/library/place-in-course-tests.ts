/** A lesson has its own place in the library and in its lecture. One that is copied from another does not. */
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { LibraryEntry } from '../../scenario/document/library-entry.ts'
import { entries } from '../../scenario/registry/catalogue.ts'
import { LECTURE_TITLES } from '../../scenario/registry/lectures.ts'

export function testPlaceInCourse({ id }: ScenarioDocument, entry: LibraryEntry): void {
  const others = entries.filter((each) => each !== entry)

  function expectOwn(
    field: string,
    neighbours: readonly LibraryEntry[],
    positionOf: (each: LibraryEntry) => number,
  ): void {
    const sharing = neighbours.filter((each) => positionOf(each) === positionOf(entry))
    const free = Math.max(0, ...neighbours.map(positionOf)) + 1
    expect(
      sharing.map(({ document }) => document.id),
      `Set ${field} in ${id}/entry.ts to a number that no other lesson has, such as ${free}`,
    ).toEqual([])
  }

  test('has its own position in the library', () =>
    expectOwn('position', others, ({ position }) => position))

  test('has its own position in a lecture', () => {
    expect(Object.keys(LECTURE_TITLES), `Set lecture.id in ${id}/entry.ts`).toContain(
      entry.lecture.id,
    )
    const inLecture = others.filter(({ lecture }) => lecture.id === entry.lecture.id)
    expectOwn('lecture.position', inLecture, ({ lecture }) => lecture.position)
  })
}
