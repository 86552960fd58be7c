import { readFileSync } from 'node:fs'
import type { Plugin } from 'vite'
import type { Vocabulary } from '../../src/scenario/runner/vocabulary.ts'
import { evaluateScript } from './evaluated.ts'

const KNOWN = 'virtual:known'
const COMPLETION = 'virtual:completion'

/** Emits the editor's data: the names to check a draft against, and what completion offers. */
export function editorData(): Plugin {
  const { data, hooks } = evaluateScript<Vocabulary>(
    'scripts/vite/print-vocabulary.ts',
    new RegExp(`^(${KNOWN}|${COMPLETION})$`),
  )
  return {
    name: 'one-machine:editor-data',
    ...hooks,
    async load(id) {
      if (id !== `\0${KNOWN}` && id !== `\0${COMPLETION}`) return undefined
      const vocabulary = await data()
      if (id === `\0${KNOWN}`) return `export default ${JSON.stringify(vocabulary.known)}`
      // Vite does not let a module import a file of public/.
      return `export const schema = ${readFileSync('public/scenario.schema.json', 'utf8')}
export const vocabulary = ${JSON.stringify(vocabulary)}`
    },
  }
}
