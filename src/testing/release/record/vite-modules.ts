/** Stands for the modules that Vite gives the page: `virtual:library`, style sheets and the worker's address. It also stands for Vitest. */
import { setImmediate } from 'node:timers/promises'
import {
  documents as all,
  entries,
  gallery,
  lectures as listed,
  glossary as terms,
} from '../../../scenario/registry/catalogue.ts'
import { cachedPool } from '../../library/practice-problems.ts'

export const lectures = listed.map((lecture) => ({ ...lecture, related: [] }))
export const cards = gallery
export const glossary = async () => ({ default: terms })
export const measured: readonly string[] = []
export const films = {}
export const code = {}
export const documents = Object.fromEntries(
  all.map((document) => [document.id, async () => ({ default: document })]),
)
export const pools = Object.fromEntries(
  entries
    .filter(({ practice }) => practice)
    .map((entry) => [entry.document.id, async () => ({ default: await cachedPool(entry) })]),
)
export default ''

/** In a bundle, a dynamic import settles before the next task. */
export const vi = { dynamicImportSettled: (): Promise<void> => setImmediate() }
