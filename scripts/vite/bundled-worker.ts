/** Serves each worker as one file in development. Vite would send its thousand modules one by one, to every worker. */

import { readFileSync } from 'node:fs'
import type { Plugin } from 'vite'
import { bundle } from '../lib/project.mjs'
import { fromSources } from './evaluated.ts'

export const WORKERS = ['simulation', 'what-if', 'text']
export const WORKER_IMPORT = /([\w-]+)\.worker\.ts\?worker&url$/
const moduleOf = (name: string | undefined): string => `virtual:${name}-worker-url`
export const workerModule = (id: string): string => moduleOf(WORKER_IMPORT.exec(id)?.[1])

function bundledWorker(name: string): Plugin {
  const [entry, address] = [`src/worker/${name}.worker.ts`, `/${name}.worker.js`]
  const { data: code, hooks } = fromSources(
    async () =>
      readFileSync(await bundle(entry, ['src'], [], { isWorker: true, hasSourceMap: false })),
    new RegExp(`^${moduleOf(name)}$`),
  )
  return {
    name: `one-machine:bundled-${name}-worker`,
    apply: (_, { command, mode }) => command === 'serve' && mode !== 'test',
    enforce: 'pre',
    ...hooks,
    resolveId: { filter: { id: WORKER_IMPORT }, handler: (id) => `\0${workerModule(id)}` },
    load: {
      filter: { id: new RegExp(moduleOf(name)) },
      handler: () => `export default '${address}'`,
    },
    configureServer({ middlewares }) {
      // Every lesson needs the simulator. The first request reports a failure.
      if (name === 'simulation') code().catch(() => undefined)
      middlewares.use(address, (_, response, next) => {
        const headers = { 'content-type': 'text/javascript', 'cache-control': 'no-store' }
        code().then((body) => response.writeHead(200, headers).end(body), next)
      })
    },
  }
}

export const bundledWorkers = (): Plugin[] => WORKERS.map(bundledWorker)
