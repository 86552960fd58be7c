// @slow
import { expect, test } from 'vitest'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { glossary, library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { termFinder } from '../../lesson/glossary/find-terms.ts'
import { definitionsOf, introducedBy } from './terms.ts'

const definitionIn = (id, term) =>
  definitionsOf(libraryDocument(id), glossary).find(({ name }) => name.startsWith(term))

test('every term that a folded answer introduces is in the glossary', () => {
  const undefinedWords = library.flatMap((document) => {
    const find = termFinder(glossary, document.id)
    return activeSteps(document)
      .flatMap((step) => introducedBy(document, step))
      .filter((words) => !find(words).some(({ entry }) => entry))
      .map((words) => `${document.id}: ${words}`)
  })
  expect(undefinedWords, 'Add each to glossary.ts, or do not make it bold').toEqual([])
})

test('a term from an answer is defined where the unfolded text first needs it', () => {
  expect(definitionIn('lost-reply', 'Idempotent').neededAt).toBe('takeaway')
  // Another lesson teaches this one.
  expect(definitionIn('processor-pool', 'Soft state')).toBeDefined()
  expect(definitionIn('lost-reply', 'Soft state')).toBeUndefined()
})

test('a term is listed with the page’s own word for it', () => {
  expect(definitionIn('file-server-cache', 'Write-behind').name).toMatch(/here “delayed write”/i)
})
