/** Has the gallery's pictures drawn, and keeps them between builds. */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Film, LEAD } from '../../src/ui/thumbs/film.ts'
import { cache } from '../lib/project.mjs'
import { bundleOf, outputOf, writeAtomically } from './evaluated.ts'
import type { Library } from './print-library.ts'

const SCRIPT = 'scripts/vite/draw-films.ts'
const FILE = join(cache, 'films.json')
/** The code that decides how a run is drawn. A change of the run itself raises its scenario's revision. */
const RENDERER = /^(ui\/lesson|analysis|protocol|systems\/[^/]+\/analysis)\/.*(?<!\.test)\.ts$/

export type Films = Record<string, Film | undefined>
type Kept = Record<
  string,
  { readonly lesson: string; readonly renderer: string; readonly film: Film }
>

const hashOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex')

function rendererHash(): string {
  const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((file) => RENDERER.test(file.replaceAll('\\', '/')))
    .sort()
  return hashOf(files.map((file) => readFileSync(join('src', file), 'utf8')))
}

function readKept(): Kept {
  try {
    return JSON.parse(readFileSync(FILE, 'utf8'))
  } catch {
    return {}
  }
}

/**
 * A picture is drawn again when its lesson has changed. A change of the renderer affects all of them, so it counts only
 * if `isExact`.
 */
export async function filmsOf(
  library: Library,
  isExact: boolean,
  isInBackground: boolean,
): Promise<Films> {
  const [kept, script] = [readKept(), readFileSync(SCRIPT, 'utf8')]
  const lessons = new Map(
    library.lessons.map(({ id, moment }) => [
      id,
      hashOf([script, library.documents.find((each) => each.id === id), moment]),
    ]),
  )
  lessons.set(LEAD.film, hashOf([lessons.get(LEAD.lesson), LEAD]))
  const wanted = isExact ? rendererHash() : undefined
  const stale = [...lessons].filter(
    ([id, lesson]) => kept[id]?.lesson !== lesson || (wanted && kept[id].renderer !== wanted),
  )
  if (stale.length > 0) {
    const stdout = await outputOf(
      await bundleOf(SCRIPT),
      stale.map(([id]) => id),
      isInBackground,
    )
    const [drawn, renderer] = [JSON.parse(stdout), wanted ?? rendererHash()]
    for (const [id, lesson] of stale) kept[id] = { lesson, renderer, film: drawn[id] }
    writeAtomically(FILE, JSON.stringify(kept))
  }
  return Object.fromEntries([...lessons.keys()].map((id) => [id, kept[id]?.film]))
}
