/** Adds the library's protocols to the stored editions. `npm run editions` and `npm run release` call it. */
import { writeFileSync } from 'node:fs'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { documents } from '../../../scenario/registry/catalogue.ts'
import { editionOf, hasEditions } from '../../../sharing/links/edited-lesson.ts'
import { formatPacked } from '../../../sharing/links/packed.ts'
import { changesBetween } from '../../../sharing/links/text-changes.ts'
import { editionsOf, PACKED_EDITIONS } from '../../../sharing/upgrade/editions.ts'

/** A stored edition with the same code takes the lesson's story. None is ever removed. */
export function withEdition(editions: readonly ScenarioDocument[], lesson: ScenarioDocument) {
  const index = editions.findIndex((each) => editionOf(each) === editionOf(lesson))
  return index < 0 ? [...editions, lesson] : editions.with(index, lesson)
}

export const packEditions = (editions: readonly ScenarioDocument[]): string[] =>
  editions
    .map((each) => JSON.stringify(each))
    .map((text, i, all) => formatPacked(changesBetween(all[i - 1] ?? '', text)))

/** The ids of the lessons whose code or display is in no stored edition. */
export const unstoredEditions = (lessons: readonly ScenarioDocument[] = documents): string[] =>
  lessons
    .filter(hasEditions)
    .filter((lesson) => !editionsOf(lesson.id).map(editionOf).includes(editionOf(lesson)))
    .map(({ id }) => id)

/** Returns the ids whose editions changed. */
export function renewEditions(): string[] {
  const packed = new Map(PACKED_EDITIONS)
  const changed = documents.filter(hasEditions).flatMap((lesson) => {
    const before = editionsOf(lesson.id)
    const after = withEdition(before, lesson)
    if (JSON.stringify(after) === JSON.stringify(before)) return []
    packed.set(lesson.id, packEditions(after))
    return lesson.id
  })
  const text = JSON.stringify(Object.fromEntries(packed), null, 2)
  writeFileSync('src/sharing/upgrade/editions.json', `${text}\n`)
  return changed
}
