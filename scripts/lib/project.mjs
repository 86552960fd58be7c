// What the other scripts share. It runs before anything is installed: Node's own modules only.
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs'
import { basename, dirname, isAbsolute, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { generateRegistry } from './registry.mjs'
import { missingInstall, nodeProblem } from './requirements.mjs'

export const root = fileURLToPath(new URL('../..', import.meta.url))
export const cache = join(root, 'node_modules/.cache/one-machine')

/**
 * @param {string} command
 * @param {string[]} args
 * @param {import('node:child_process').SpawnSyncOptions} [options]
 * @returns {number} the exit status
 */
export function run(command, args, options = {}) {
  const { status, error } = spawnSync(command, args, { cwd: root, stdio: 'inherit', ...options })
  if (error) console.error(error.message)
  return status ?? 1
}

/**
 * The program and arguments that start an installed package's tool without npx, which may ask questions.
 * @param {string} name
 * @param {string[]} args
 * @returns {[string, string[]]}
 */
export function toolCommand(name, args) {
  generateRegistry()
  /** @type {Record<string, string>} */
  const packages = { biome: '@biomejs/biome', playwright: '@playwright/test', tsc: 'typescript' }
  const folder = join(root, 'node_modules', packages[name] ?? name)
  const { bin } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const file = typeof bin === 'string' ? bin : bin[name]
  return [process.execPath, [join(folder, file), ...args]]
}

/** @type {(name: string, args: string[], options?: import('node:child_process').SpawnSyncOptions) => number} */
export const runTool = (name, args, options) => run(...toolCommand(name, args), options)

/**
 * The program and arguments that start npm. On Windows `npm` is a batch file, which would need a shell.
 * @param {string[]} args
 * @returns {[string, string[]]}
 */
export function npmCommand(...args) {
  const beside = join(dirname(process.execPath), 'node_modules/npm/bin/npm-cli.js')
  const script = [process.env.npm_execpath ?? '', beside].find(
    (path) => /npm(-cli)?\.js$/.test(basename(path)) && existsSync(path),
  )
  return script ? [process.execPath, [script, ...args]] : ['npm', args]
}

/** @returns {boolean} whether everything is there now */
export function ensureInstalled() {
  const problem = nodeProblem(root) ?? (missingInstall(root) && install())
  if (problem) console.error(problem)
  return !problem
}

/** @returns {string | null} what went wrong */
function install() {
  console.error('Installing dependencies (npm ci), which can take a few minutes …')
  const everything = ['--include=dev', '--include=optional', '--global=false', '--dry-run=false']
  // At this level npm prints a line for each package, so a slow install does not seem stuck.
  const output = ['--no-audit', '--no-fund', '--loglevel=http']
  if (run(...npmCommand('ci', ...output, ...everything), { stdio: [0, 2, 2] }) !== 0)
    return 'The install failed. Run the command again to retry it.'
  const missing = missingInstall(root)
  return (
    missing && `npm did not install ${missing}. Check the connection and run the command again.`
  )
}

/**
 * Bundles a TypeScript entry for Node or for a Web Worker, unless no source has changed since the last time.
 * @param {string} entry relative to the root
 * @param {string[]} folders the folders whose files count as its sources
 * @param {import('rolldown').Plugin[]} [plugins]
 * @param {{ isWorker?: boolean, hasSourceMap?: boolean, sources?: RegExp }} [options] `sources` selects the folders' files
 * @returns {Promise<string>} the bundle's path
 */
export async function bundle(
  entry,
  folders,
  plugins = [],
  { isWorker = false, hasSourceMap = true, sources = /\.(tsx?|json|py|txt|css)$/ } = {},
) {
  generateRegistry()
  const stamp = stampOf(folders, sources, [entry])
  const name = basename(entry, '.ts')
  const folder = join(cache, 'bundles')
  const target = join(folder, `${name}-${stamp}.mjs`)
  if (existsSync(target)) return target

  if (!ensureInstalled()) process.exit(2)
  const { rolldown } = await import('rolldown')
  const build = await rolldown({
    ...forNode(entry),
    ...(isWorker && { platform: 'browser', external: [] }),
    plugins: [rawImports, ...plugins],
    logLevel: 'silent',
  })
  mkdirSync(folder, { recursive: true })
  const stale = readdirSync(folder).filter(
    (file) => file.startsWith(`${name}-`) && !file.startsWith(basename(target)),
  )
  // Renamed into place, so that a second command never imports half a file.
  const draft = `${target}.${process.pid}`
  await build.write({
    file: draft,
    format: isWorker ? 'iife' : 'esm',
    codeSplitting: false,
    sourcemap: hasSourceMap && 'inline',
    // A stack trace needs only positions. With the sources, the bundle alone would take 100 MB of heap.
    sourcemapExcludeSources: true,
  })
  await build.close()
  renameSync(draft, target)
  for (const file of stale) rmSync(join(folder, file), { force: true })
  return target
}

/**
 * @param {string} entry relative to the root
 * @returns {import('rolldown').InputOptions}
 */
export const forNode = (entry) => ({
  input: join(root, entry),
  platform: 'node',
  // Installed packages stay where they are: some look for their own files beside themselves.
  external: (id) => !/^(\.|virtual:|vitest$)/.test(id) && !isAbsolute(id),
  tsconfig: false,
  plugins: [rawImports],
})

/**
 * Imports a file's text for a name that ends in `?raw`, as Vite does.
 * @type {import('rolldown').Plugin}
 */
export const rawImports = {
  name: 'raw-imports',
  resolveId: {
    filter: { id: /\?raw$/ },
    handler: (id, importer = '') => join(importer, '..', id),
  },
  load: {
    filter: { id: /\?raw$/ },
    handler: (id) => ({ code: readFileSync(id.slice(0, -4), 'utf8'), moduleType: 'text' }),
  },
}

/**
 * A hash that changes with any of these sources, and with the installed packages.
 * @param {string[]} folders relative to the root
 * @param {RegExp} pattern selects their files
 * @param {string[]} files further sources, relative to the root
 */
export function stampOf(folders, pattern, files) {
  const hash = createHash('sha256')
  const named = [...files, 'package-lock.json', 'scripts/lib/project.mjs'].map((file) =>
    resolve(root, file),
  )
  for (const file of [...folders.flatMap((folder) => filesUnder(folder, pattern)), ...named]) {
    const { mtimeMs, size } = statSync(file)
    hash.update(`${file}\0${mtimeMs}\0${size}\n`)
  }
  return hash.digest('hex').slice(0, 16)
}

/**
 * @param {string} folder relative to the root
 * @param {RegExp} pattern
 * @returns {string[]}
 */
function filesUnder(folder, pattern) {
  const path = resolve(root, folder)
  if (!existsSync(path)) return []
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((file) => pattern.test(file) && !file.endsWith('.test.ts'))
    .sort()
    .map((file) => join(path, file))
}
