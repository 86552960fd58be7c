/**
 * Runs the unit tests from one bundle, because Vitest takes longer to load the library's thousands of modules than most tests
 * take to run. Vitest still sees each test file under its own name, and the source maps lead a failure to its line.
 * To watch, or to find the tests of a change, Vitest must know each import, and so it then loads the modules itself.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { isAbsolute, join, relative } from 'node:path'
import { pathToFileURL } from 'node:url'
import { type Plugin as BundlerPlugin, build } from 'rolldown'
import { viteImportGlobPlugin } from 'rolldown/experimental'
import { parseSync, Visitor } from 'rolldown/utils'
import { normalizePath, type Plugin } from 'vite'
import type { Vitest } from 'vitest/node'
import { cache, rawImports, root } from '../lib/project.mjs'

const inRoot = (file: string): string => normalizePath(join(root, file))
const PENDING_IMPORTS = inRoot('src/testing/harness/pending-imports.ts')
/** The set-up file, which Vitest loads itself, must share these modules with the tests. */
const SHARED = [PENDING_IMPORTS, inRoot('src/testing/harness/file-cleanups.ts')]

/** A module keeps its own `import.meta.url`, and reports its dynamic imports. No line moves. */
const likeModules: BundlerPlugin = {
  name: 'one-machine:like-modules',
  transform: {
    filter: { id: /\.(tsx?|mjs)$|^\0virtual:/, code: /\bimport(\(|\.meta\.url)/ },
    handler(source, id) {
      const edits: [start: number, end: number, text: string][] = []
      new Visitor({
        MemberExpression({ start, end }) {
          if (source.slice(start, end) === 'import.meta.url')
            edits.push([start, end, JSON.stringify(pathToFileURL(id).href)])
        },
        ImportExpression({ start, end }) {
          edits.push([start, start, 'trackImport('], [end, end, ')'])
        },
      }).visit(parseSync(id, source).program)
      const code = edits
        .sort(([a], [b]) => b - a)
        .reduce((all, [start, end, text]) => all.slice(0, start) + text + all.slice(end), source)
      return { code: `${code}\nimport { trackImport } from '${PENDING_IMPORTS}'`, map: null }
    },
  },
}

/** Node has no use for a style sheet, or for a worker's address. */
const withoutAssets: BundlerPlugin = {
  name: 'one-machine:without-assets',
  resolveId: { filter: { id: /\.css$|\?worker/ }, handler: () => '\0asset' },
  load: { filter: { id: /^\0asset$/ }, handler: () => "export default ''" },
}

const entryName = (file: string): string => relative(root, file).replace(/\W/g, '-')

async function bundle(
  files: readonly string[],
  folder: string,
  { plugins, define }: PageModules,
): Promise<void> {
  await build({
    cwd: root,
    input: Object.fromEntries(files.map((file) => [entryName(file), file])),
    platform: 'node',
    external: (id) => !/^(\.|\0|virtual:)/.test(id) && !isAbsolute(id),
    tsconfig: false,
    transform: { jsx: 'react-jsx', define: { ...define, 'import.meta.env': '{ MODE: "test" }' } },
    plugins: [likeModules, withoutAssets, rawImports, viteImportGlobPlugin({ root }), plugins],
    logLevel: 'silent',
    // Folding constants can put a line separator into the code, which shifts every later line of a stack trace.
    treeshake: false,
    output: {
      minify: false,
      dir: folder,
      entryFileNames: '[name].mjs',
      chunkFileNames: 'shared-[hash].mjs',
      sourcemap: true,
      sourcemapExcludeSources: true,
    },
  })
}

export interface PageModules {
  /** These supply the virtual modules. */
  readonly plugins: Plugin[]
  readonly define: Record<string, string>
}

/** Of the `files`, which are relative to the root, it bundles those that Vitest has chosen. */
export function bundledTests(files: readonly string[], modules: PageModules): Plugin {
  const tests = new Set(files.map(inRoot))
  let vitest: Vitest
  let bundled: Promise<string> | undefined

  function isInBundle(id: string): boolean {
    const { watch, changed, related } = vitest.config
    return !(watch || changed || related) && (tests.has(id) || SHARED.includes(id))
  }

  async function bundleChosen(): Promise<string> {
    mkdirSync(cache, { recursive: true })
    // Each run has its own folder, so that two can go on at once. Vitest leaves files below node_modules to Node.
    const folder = mkdtempSync(join(cache, 'tests-'))
    process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
    const chosen = vitest.state.getPaths().filter((file) => tests.has(file))
    await bundle([...SHARED, ...chosen], folder, modules)
    return folder
  }

  return {
    name: 'one-machine:bundled-tests',
    enforce: 'pre',
    configureVitest(context) {
      vitest = context.vitest
      // Vitest's cache would lead to the folder of an earlier run.
      context.defineCacheKeyGenerator(({ id }) => (isInBundle(id) ? false : undefined))
    },
    async load(id) {
      if (!isInBundle(id)) return undefined
      bundled ??= bundleChosen()
      return `export * from '${normalizePath(join(await bundled, entryName(id)))}.mjs'`
    },
  }
}
