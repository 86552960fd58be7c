// Bundles the package's `one-machine` command, which loads only the documents and the systems that it is asked for.
import { chmodSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { bundle, forNode, rawImports, root } from './project.mjs'

/** @typedef {import('rolldown').Plugin} Plugin */
/** @typedef {typeof import('../vite/command-contents.ts')} Contents */

/** The folder of each list's index in a system. */
const FOLDERS = { programs: 'model', checkers: 'checks', metrics: 'metrics' }
/** The registry finds an item by these fields, and so reads them from every system. */
const NAMING = ['name', 'id', 'programs']
/**
 * Every run needs the first group of modules, and every text the second. Each group, with all that it imports, loads sooner
 * as one file than as the many that the commands and the systems would divide it into.
 */
const GROUPS = {
  kernel:
    /src\/(base|simulation\/(trace|engine|hardware|kernel|checks|metrics))\/|(generated\/(protocol|extension)|cli\/(arguments|selection|text-file)|runner\/run)\.ts$/,
  text: /many-runs\/(text\/(resolve|memory)|what-if\/recorded-run)\.ts$/,
}
/** The functions through which all other code reaches Python, by their modules. */
const PYTHON = {
  'src/scenario/runner/protocol-run.ts': ['protocolSystem', 'protocolOf'],
  'src/simulation/protocol/load.ts': ['loadProtocol', 'describeError', 'forgetProtocols'],
}
/** Unlike `import()`, this lets synchronous code load a module. */
const LOADER = `import { createRequire } from 'node:module'
const load = createRequire(import.meta.url)`

/** @param {string} file where to write it; the modules that it loads on demand go beside it */
export async function buildCommand(file) {
  const { build } = await import('rolldown')
  /** @type {Contents} */
  const contents = await import(
    pathToFileURL(await bundle('scripts/vite/command-contents.ts', ['src'])).href
  )
  await build({
    ...forNode('src/cli/bin.ts'),
    // Packages are bundled too, because Node takes longer to find and link their many files.
    external: /^node:/,
    transform: { define: { 'process.env.NODE_ENV': '"production"' } },
    plugins: [rawImports, libraryAsData(contents), systemsOnDemand(contents), pythonOnDemand],
    output: {
      dir: dirname(file),
      entryFileNames: basename(file),
      chunkFileNames: '[name].mjs',
      format: 'esm',
      minify: true,
      codeSplitting: {
        groups: Object.entries(GROUPS).map(([name, modules]) => ({
          name,
          test: (id) => modules.test(id.replaceAll('\\', '/')),
        })),
      },
      postBanner: ({ fileName }) => (fileName === basename(file) ? '#!/usr/bin/env node' : ''),
    },
  })
  chmodSync(file, 0o755)
}

/**
 * Replaces the catalogue with its documents as JSON. Otherwise every command would begin by compiling the whole
 * library, and by parsing the Python of all lessons. Only a command that imports a whole list reads that list.
 * @param {Contents} contents
 * @returns {Plugin}
 */
function libraryAsData({ catalogue }) {
  const { documents, library, measured, gallery, practices } = catalogue
  const idsOf = (/** @type {readonly { id: string }[]} */ list) =>
    JSON.stringify(list.map(({ id }) => id))
  /** @type {Record<string, string>} */
  const modules = {
    'virtual:documents': `import { readFileSync } from 'node:fs'
export const read = (name) => JSON.parse(readFileSync(new URL('library/' + name + '.json', import.meta.url), 'utf8'))
export const gallery = ${JSON.stringify(gallery.map(({ id, hasSandbox }) => ({ id, hasSandbox })))}
const ids = ${idsOf(documents)}, known = new Map()
export const libraryDocument = (id) => ids.includes(id) ? known.getOrInsertComputed(id, () => read(ids.indexOf(id))) : undefined`,
    'virtual:lists': `import { libraryDocument } from 'virtual:documents'
export const library = ${idsOf(library)}.map(libraryDocument), measured = ${idsOf(measured)}.map(libraryDocument)`,
    'virtual:practices': `import { read } from 'virtual:documents'
export const practices = read('practices')`,
  }
  const index = Object.keys(modules)
    .map((name) => `export * from '${name}'`)
    .join('\n')
  return {
    name: 'library-as-data',
    buildStart() {
      for (const [name, value] of Object.entries({ ...documents, practices }))
        this.emitFile({
          type: 'asset',
          fileName: `library/${name}.json`,
          source: JSON.stringify(value),
        })
    },
    resolveId: (id) => (id in modules ? id : null),
    load: {
      filter: { id: /registry[\\/]catalogue\.ts$|^virtual:/ },
      handler: (id) => ({ code: modules[id] ?? index, moduleSideEffects: false }),
    },
  }
}

/**
 * Replaces the registry's programs, checks and metrics with their names. Reading any other field of one loads its system.
 * @param {Contents} contents
 * @returns {Plugin}
 */
function systemsOnDemand({ lists }) {
  return {
    name: 'systems-on-demand',
    load: {
      filter: { id: /generated[\\/](programs|checkers|metrics)\.ts$/ },
      handler(id) {
        const list = /** @type {keyof typeof FOLDERS} */ (basename(id, '.ts'))
        const systems = Object.entries(lists[list]).map(([system, items]) => {
          const fileName = `${system}-${list}.mjs`
          const index = join(root, 'src/systems', system, FOLDERS[list], 'index.ts')
          this.emitFile({
            type: 'chunk',
            id: index,
            fileName,
            preserveSignature: 'allow-extension',
          })
          const outlines = items.map((/** @type {object} */ item) => [
            Object.fromEntries(Object.entries(item).filter(([key]) => NAMING.includes(key))),
            Object.keys(item).filter((key) => !NAMING.includes(key)),
          ])
          return `${JSON.stringify(system)}: onDemand('./${fileName}', ${JSON.stringify(outlines)})`
        })
        return `${LOADER}
const onDemand = (file, outlines) => outlines.map(([item, keys], i) => {
  let whole
  for (const key of keys) Object.defineProperty(item, key, { enumerable: true, get: () => (whole ??= load(file).${list}[i])[key] })
  return item
})
export const ${list} = { ${systems.join(', ')} }`
      },
    },
  }
}

/**
 * Replaces the functions of `PYTHON` with ones that first load their module, and so the interpreter.
 * @type {Plugin}
 */
const pythonOnDemand = {
  name: 'python-on-demand',
  resolveId: {
    filter: { id: /\/(protocol-run|load)\.ts$/ },
    handler(id, importer) {
      const file = Object.keys(PYTHON).find(
        (each) => importer && join(importer, '..', id) === join(root, each),
      )
      return file && `on-demand:${file}`
    },
  },
  load: {
    filter: { id: /^on-demand:/ },
    handler(id) {
      const file = /** @type {keyof typeof PYTHON} */ (id.slice('on-demand:'.length))
      const fileName = `python-${basename(file, '.ts')}.mjs`
      this.emitFile({
        type: 'chunk',
        id: join(root, file),
        fileName,
        preserveSignature: 'allow-extension',
      })
      const functions = PYTHON[file].map(
        (name) => `export const ${name} = (...args) => load('./${fileName}').${name}(...args)`,
      )
      return [LOADER, ...functions].join('\n')
    },
  },
}
