// Bundles and runs draw-films.ts for films.ts. The bundling is done here, so that it shares this process's low priority.
import { pathToFileURL } from 'node:url'
import { bundle } from '../lib/project.mjs'

const path = await bundle('scripts/vite/draw-films.ts', ['src', 'scripts/vite'], [], {
  hasSourceMap: false,
})
await import(pathToFileURL(path).href)
