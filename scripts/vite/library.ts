import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { normalizePath, type Plugin } from 'vite'
import { relatedLessons } from '../../src/ui/teaching/syllabus/related.ts'
import { root } from '../lib/project.mjs'
import { evaluate, evaluateScript } from './evaluated.ts'
import { Films } from './films.ts'
import type { Library } from './print-library.ts'
import type { Pools } from './print-pools.ts'

const LIBRARY = 'virtual:library'

export const drawsThumbnails = (): boolean => process.env.ONE_MACHINE_THUMBNAILS !== 'off'

const load = (path: string): string => `() => import('${LIBRARY}/${path}')`
const loaders = (kind: string, ids: readonly string[]): string =>
  `{ ${ids.map((id) => `'${id}': ${load(`${kind}/${id}`)}`).join()} }`
const idsOf = (list: readonly { readonly id: string }[]): string[] => list.map(({ id }) => id)

function indexOf(library: Library, hasPools: boolean): string {
  const lectures = library.lectures.map((each) => ({
    ...each,
    related: relatedLessons(each.title, [...each.inClass, ...each.afterClass], library.searchable),
  }))
  const practised = library.gallery.filter(({ hasPractice }) => hasPools && hasPractice)
  return `export const cards = ${JSON.stringify(library.gallery)}
export const measured = ${JSON.stringify(library.measured)}
export const documents = ${loaders('of', idsOf(library.documents))}
export const lectures = ${JSON.stringify(lectures)}
export const caseStudies = ${JSON.stringify(library.caseStudies)}
export const pools = ${loaders('pool', idsOf(practised))}
export const glossary = ${load('all/glossary')}
export const films = ${load('all/films')}
export const code = ${load('all/code')}
export const searchable = ${load('all/searchable')}`
}

/** A module that simulates its pool when it is imported. */
const simulatedPool = (id: string): string => `
import { poolOf } from '${normalizePath(join(root, 'src/many-runs/practice/pool.ts'))}'
import { entries } from '${normalizePath(join(root, 'src/scenario/registry/catalogue.ts'))}'
const { document, practice } = entries.find((entry) => entry.document.id === '${id}')
export default await poolOf(document, practice)`

interface Options {
  readonly hasThumbnails?: boolean
  /** Building all pools of practice takes as long as the rest of the page. Few unit tests need one, so they simulate it on import. */
  readonly pools?: 'built' | 'simulated' | 'none'
}

// Documents are data, so each is written into a module of its own and loaded when its scenario is
// opened; the gallery's cards are computed from them here and not in the page.
export function scenarioLibrary({
  hasThumbnails = drawsThumbnails(),
  pools = process.env.ONE_MACHINE_PRACTICE === 'off' ? 'none' : 'built',
}: Options = {}): Plugin & { readonly data: () => Promise<Library> } {
  const { data, hooks } = evaluateScript<Library>(
    'scripts/vite/print-library.ts',
    new RegExp(`^${LIBRARY}(/|$)`),
  )
  const builtPools = new WeakMap<Library, Promise<Pools>>()
  function poolsOf(library: Library): Promise<Pools> {
    const its = builtPools.get(library) ?? evaluate<Pools>('scripts/vite/print-pools.ts')
    builtPools.set(library, its)
    return its
  }
  let films: Films | undefined
  let isSite = false
  /** The development server's gallery works without its pictures, so they must not slow the first lesson. */
  function filmsOf(library: Library, isInBackground: boolean): Films {
    if (films?.library !== library) {
      films?.stop()
      films = new Films(library, { isExact: isSite, isInBackground })
    }
    return films
  }
  return {
    name: 'one-machine:library',
    data,
    ...hooks,
    configResolved({ mode, isProduction }) {
      isSite ||= mode === 'site'
      // Every page needs the library, so it is evaluated while Vite starts. `load` reports a failure.
      if (mode === 'development' || isProduction) data().catch(() => undefined)
    },
    // The first pictures are drawn while the browser loads the page.
    configureServer({ httpServer, config }) {
      if (hasThumbnails && config.mode === 'development')
        httpServer?.once('listening', () =>
          data().then(
            (library) => filmsOf(library, true),
            () => undefined,
          ),
        )
    },
    buildEnd: () => films?.stop(),
    async load(id) {
      if (!id.startsWith(`\0${LIBRARY}`)) return undefined
      const library = await data()
      const [kind, name] = id.slice(LIBRARY.length + 2).split('/')
      if (kind === undefined || name === undefined) return indexOf(library, pools !== 'none')
      if (kind === 'film' || name === 'films') {
        const its = hasThumbnails ? filmsOf(library, this.environment.mode === 'dev') : undefined
        return kind === 'film'
          ? `export default JSON.parse(${JSON.stringify(JSON.stringify(await its?.get(name)))})`
          : `export default ${loaders('film', its?.ids ?? [])}`
      }
      if (kind === 'pool' && pools === 'simulated') return simulatedPool(name)
      if (kind === 'pool') return `export default ${JSON.stringify((await poolsOf(library))[name])}`
      if (kind === 'all' && name === 'code')
        return `export default ${loaders('code', idsOf(library.lessons.filter(({ code }) => code.length > 0)))}`
      if (kind === 'code') {
        const paths = library.lessons.find((each) => each.id === name)?.code ?? []
        const files = paths.map((path) => [path, readFileSync(`src/systems/${path}`, 'utf8')])
        return `export default ${JSON.stringify(Object.fromEntries(files))}`
      }
      const value =
        kind === 'of'
          ? library.documents.find((each) => each.id === name)
          : library[name as 'glossary' | 'searchable']
      return `export default ${JSON.stringify(value)}`
    },
  }
}
