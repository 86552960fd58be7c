import { sep } from 'node:path'
import type { Plugin } from 'vite'
import { generateRegistry } from '../lib/registry.mjs'

/** Writes the lists of systems before anything imports them, and again when a system changes under the server. */
export function registry(): Plugin {
  generateRegistry()
  return {
    name: 'one-machine:registry',
    configureServer({ watcher, config }) {
      watcher.on('all', (_, path) => {
        if (!path.includes(`${sep}src${sep}systems${sep}`)) return
        try {
          generateRegistry()
        } catch (error) {
          // A system that is half written must not stop the server.
          config.logger.error((error as Error).message)
        }
      })
    },
  }
}
