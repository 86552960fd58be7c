/**
 * Serves the page as a build for `npm start`, because its hundreds of modules would take seconds to load one by one. An
 * edit builds and loads it again. The library and the thumbnails stay with the server, so the build waits for neither.
 */
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { extname, join, relative } from 'node:path'
import {
  build,
  type InlineConfig,
  mergeConfig,
  normalizePath,
  type Plugin,
  type ResolvedConfig,
  type Rolldown,
} from 'vite'
import { stampOf } from '../lib/project.mjs'
import { WORKER_IMPORT, workerModule } from './bundled-worker.ts'
import { writeAtomically } from './evaluated.ts'

const SOURCE = /^(src\/.*(?<!\.test)\.(tsx?|css|json|py)|index\.html)$/
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.css': 'text/css',
  '.js': 'text/javascript',
}

/** The text of each file, by its path on the server. */
type Files = Record<string, string>

/** Leaves the virtual modules to the development server, and adds its client, which reloads the page. */
const linkToServer: Plugin = {
  name: 'one-machine:link-to-server',
  resolveId: {
    order: 'pre',
    filter: { id: [/^virtual:/, WORKER_IMPORT] },
    handler: (id) => ({
      id: `/@id/__x00__${WORKER_IMPORT.test(id) ? workerModule(id) : id}`,
      external: 'absolute',
    }),
  },
  transformIndexHtml: () => [
    { tag: 'script', attrs: { type: 'module', src: '/@vite/client' }, injectTo: 'head' },
  ],
}

async function builtFiles(
  config: InlineConfig,
  { root, cacheDir }: ResolvedConfig,
): Promise<Files> {
  const settings = [join(root, 'index.html'), 'package.json', 'vite.config.ts']
  const stamp = stampOf([join(root, 'src'), 'scripts/vite'], /\.(tsx?|css|json|py)$/, settings)
  const cacheFile = join(cacheDir, 'page.json')
  const kept = existsSync(cacheFile) && JSON.parse(readFileSync(cacheFile, 'utf8'))
  if (kept.stamp === stamp) return kept.files
  const overrides: InlineConfig = {
    root,
    configFile: false,
    mode: 'development',
    logLevel: 'silent',
    plugins: [linkToServer],
    build: { write: false, minify: false, reportCompressedSize: false },
  }
  const { output } = (await build(mergeConfig(config, overrides))) as Rolldown.RolldownOutput
  const files = Object.fromEntries(
    output.map((file) => [
      `/${file.fileName}`,
      file.type === 'chunk' ? file.code : Buffer.from(file.source).toString(),
    ]),
  )
  mkdirSync(cacheDir, { recursive: true })
  writeAtomically(cacheFile, JSON.stringify({ stamp, files }))
  return files
}

export function bundledPage(config: InlineConfig): Plugin {
  let built: Promise<Files> | undefined
  return {
    name: 'one-machine:bundled-page',
    apply: 'serve',
    // The build holds the packages, so the server need not prepare them.
    configEnvironment(_, options) {
      options.optimizeDeps = { noDiscovery: true, include: [] }
    },
    hotUpdate({ file, server }) {
      const path = normalizePath(relative(server.config.root, file))
      if (!SOURCE.test(path) || this.environment.name !== 'client') return
      built = undefined
      this.environment.hot.send({ type: 'full-reload' })
    },
    configureServer({ middlewares, config: resolved }) {
      const files = (): Promise<Files> => (built ??= builtFiles(config, resolved))
      // The first request reports a failure.
      files().catch(() => undefined)
      middlewares.use(({ url = '' }, response, next) => {
        const path = url.replace(/\?.*/, '').replace(/^\/$/, '/index.html')
        if (path !== '/index.html' && !path.startsWith('/assets/')) return next()
        files().then((all) => {
          const type = `${TYPES[extname(path)]}; charset=utf-8`
          if (all[path] === undefined) response.writeHead(404).end()
          else
            response
              .writeHead(200, { 'content-type': type, 'cache-control': 'no-store' })
              .end(all[path])
        }, next)
      })
    },
  }
}
