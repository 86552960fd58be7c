// Which file needs which, from the paths that each one writes in quotation marks. Node's own modules only.
import { readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { root } from './project.mjs'

/** @typedef {{ text: string, paths: string[] }} Source */

const FOLDERS = ['src', 'e2e', 'scripts', 'bench']
export const CODE = /\.(tsx?|mjs|css)$/
/** These load nothing, and the compiler checks them. */
const TYPE_IMPORT = /^(?:import|export) type [^'"]*'[^']*'|typeof import\('[^']*'\)/gm
/** A path ends at its quotation mark, or where a query, a wildcard or an inserted value begins. */
const PATH = /['"`]((?:\.\.?|src|e2e|scripts|bench|docs)\/[\w./-]*)/g

/** @type {(file: string, text: string) => string[]} */
function pathsIn(file, text) {
  return [...text.replace(TYPE_IMPORT, '').matchAll(PATH)].map(([, path = '']) =>
    path.startsWith('.') ? posix.join(posix.dirname(file), path) : path,
  )
}

/** @returns {Map<string, Source>} by path from the root */
export function readSources() {
  const files = FOLDERS.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(
      (file) => `${folder}/${file.replaceAll('\\', '/')}`,
    ),
  )
  return new Map(
    [...files, 'vite.config.ts', 'playwright.config.ts']
      .filter((file) => CODE.test(file))
      .map((file) => {
        const text = readFileSync(join(root, file), 'utf8')
        return [file, { text, paths: pathsIn(file, text) }]
      }),
  )
}

/**
 * The given files, and all that need them directly or through others.
 * @param {Map<string, Source>} sources
 * @param {string[]} files
 * @param {(file: string) => boolean} [isFollowed] whether a file counts as needing what it names
 */
export function dependents(sources, files, isFollowed = () => true) {
  /** @type {Map<string, string[]>} */
  const users = new Map()
  for (const [file, { paths }] of sources)
    for (const path of isFollowed(file) ? paths : []) {
      if (!users.has(path)) users.set(path, [])
      users.get(path)?.push(file)
    }
  const found = new Set(files)
  for (const file of found) for (const user of users.get(file) ?? []) found.add(user)
  return [...found]
}

/**
 * The code that may read a data file: it names the file or the beginning of its path. Failing that, the nearest code above it.
 * @param {Map<string, Source>} sources
 * @param {string} file
 */
export function readersOf(sources, file) {
  const isNamed = (/** @type {string} */ path) => /\/./.test(path) && file.startsWith(path)
  // A script that names a folder passes it to a tool.
  const code = [...sources].filter(([each]) => !each.startsWith('scripts/'))
  let readers = code.filter(([, { paths }]) => paths.some(isNamed)).map(([each]) => each)
  for (let up = posix.dirname(file); readers.length === 0 && up !== '.'; up = posix.dirname(up))
    readers = [...sources.keys()].filter((each) => posix.dirname(each) === up)
  return readers
}
