import { existsSync } from 'node:fs'
import { nearest } from '../base/nearest.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { gallery, libraryDocument } from '../scenario/registry/catalogue.ts'
import { BadInput } from '../simulation/engine/assert.ts'

/** Refuses an unknown word, and says what may have been meant. */
export function scenarioNamed(word: string): ScenarioDocument {
  const document = libraryDocument(word)
  if (document) return document
  if (word.includes('#s=')) throw new BadInput('To run a link, write --link before it.')
  if (/[./\\]/.test(word) || existsSync(word))
    throw new BadInput(`There is no scenario “${word}”. To run a file, write --file ${word}.`)
  const ids = gallery.map(({ id }) => id)
  throw new BadInput(
    `There is no scenario “${word}”${nearest(word, ids) || `: ${ids.join(', ')}`}.`,
  )
}
