/** Serves the worker as one file in development. Vite would send its thousand modules one by one, to every worker. */

import { readFileSync } from 'node:fs'
import type { Plugin } from 'vite'
import { bundle } from '../project.mjs'
import { fromSources } from './evaluated.ts'

const ENTRY = 'src/worker/simulation.worker.ts'
export const WORKER_IMPORT = /simulation\.worker\.ts\?worker&url$/
export const WORKER_MODULE = 'virtual:worker-url'
const ADDRESS = '/simulation.worker.js'

export function bundledWorker(): Plugin {
  const { data: code, hooks } = fromSources(
    async () =>
      readFileSync(await bundle(ENTRY, ['src'], [], { isWorker: true, hasSourceMap: false })),
    new RegExp(`^${WORKER_MODULE}$`),
  )
  return {
    name: 'one-machine:bundled-worker',
    apply: (_, { command, mode }) => command === 'serve' && mode !== 'test',
    enforce: 'pre',
    ...hooks,
    resolveId: { filter: { id: WORKER_IMPORT }, handler: () => `\0${WORKER_MODULE}` },
    load: {
      filter: { id: new RegExp(WORKER_MODULE) },
      handler: () => `export default '${ADDRESS}'`,
    },
    configureServer({ middlewares }) {
      // The first request reports a failure.
      code().catch(() => undefined)
      middlewares.use(ADDRESS, (_, response, next) => {
        const headers = { 'content-type': 'text/javascript', 'cache-control': 'no-store' }
        code().then((body) => response.writeHead(200, headers).end(body), next)
      })
    },
  }
}
