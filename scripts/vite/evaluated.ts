/** Computes data for the page from the simulation's sources, which the page itself must not load. */
import { execFile } from 'node:child_process'
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { relative } from 'node:path'
import { promisify } from 'node:util'
import { normalizePath, type Plugin } from 'vite'
import { bundle, root } from '../lib/project.mjs'

/** The files that such data can depend on. The import rules keep the simulation from importing src/ui. */
const SOURCE = /^src\/(?!ui\/).*(?<!\.test)\.(ts|json|py|txt)$/

/** `file` is absolute, and the checkout may itself lie in a folder named src. */
export const isSource = (file: string, checkout = root): boolean =>
  SOURCE.test(normalizePath(relative(checkout, file)))

/**
 * Simulating makes much short-lived garbage. Node's own `sessionStorage` would carry what the page's code stores
 * from one page or test to the next.
 */
export const NODE_FLAGS = ['--max-semi-space-size=64', '--no-experimental-webstorage']

/** Runs a bundled script in a process of its own, so that Vite can work meanwhile, and returns what it prints. */
async function outputOf(path: string): Promise<string> {
  const options = { maxBuffer: 2 ** 26 }
  return (await promisify(execFile)(process.execPath, [...NODE_FLAGS, path], options)).stdout
}

export function writeAtomically(file: string, text: string): void {
  writeFileSync(`${file}.${process.pid}`, text)
  renameSync(`${file}.${process.pid}`, file)
}

/** The result is stored beside the bundle, whose name changes with any source. */
export async function evaluate<Data>(script: string): Promise<Data> {
  const path = await bundle(script, ['src', 'scripts/vite'], [], { hasSourceMap: false })
  const file = `${path}.json`
  if (!existsSync(file)) writeAtomically(file, await outputOf(path))
  return JSON.parse(readFileSync(file, 'utf8'))
}

interface Evaluated<Data> {
  readonly data: () => Promise<Data>
  readonly hooks: Pick<Plugin, 'resolveId' | 'watchChange' | 'hotUpdate'>
}

/** The JSON that `script` prints. */
export const evaluateScript = <Data>(script: string, modules: RegExp): Evaluated<Data> =>
  fromSources(() => evaluate(script), modules)

/** Computes data once, and again when a source changes. The hooks then reload the virtual modules made from it. */
export function fromSources<Data>(compute: () => Promise<Data>, modules: RegExp): Evaluated<Data> {
  let data: Promise<Data> | undefined
  return {
    data: () => (data ??= compute()),
    hooks: {
      resolveId: { filter: { id: modules }, handler: (id) => `\0${id}` },
      watchChange(file) {
        if (isSource(file)) data = undefined
      },
      hotUpdate({ file, modules: changed }) {
        if (!isSource(file)) return undefined
        const loaded = [...this.environment.moduleGraph.idToModuleMap]
        return [
          ...changed,
          ...loaded.flatMap(([id, node]) => (modules.test(id.slice(1)) ? node : [])),
        ]
      },
    },
  }
}
