import react from '@vitejs/plugin-react'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { type Plugin, type PluginOption, runnerImport, type UserConfig } from 'vite'
import { defineConfig } from 'vitest/config'
import { bundledPage } from './scripts/vite/bundled-page.ts'
import { bundledWorkers } from './scripts/vite/bundled-worker.ts'
import { chunkFileNames, codeSplitting, scriptsForPreloads } from './scripts/vite/chunks.ts'
import { withContentPolicy } from './scripts/vite/content-policy.ts'
import { editorData } from './scripts/vite/editor-data.ts'
import { lessonWorkers } from './scripts/vite/lesson-workers.ts'
import { drawsThumbnails, scenarioLibrary } from './scripts/vite/library.ts'
import { licences } from './scripts/vite/licences.ts'
import { manual } from './scripts/vite/manual.ts'
import { offline } from './scripts/vite/offline.ts'
import { offlinePage } from './scripts/vite/offline-page.ts'
import { PAGE_PACKAGES } from './scripts/vite/packages.ts'
import { packedTextPages } from './scripts/vite/packed-text-pages.ts'
import { previewPages } from './scripts/vite/preview-pages.ts'
import { previews } from './scripts/vite/previews.ts'
import { registry } from './scripts/vite/registry.ts'
import { singleFile } from './scripts/vite/single-file.ts'
import { builtTextPages, servedTextPages } from './scripts/vite/text-pages.ts'
import { unitTests } from './scripts/vite/unit-tests.ts'
import { versionLabel } from './scripts/vite/version.ts'
import { wholeWorkers } from './scripts/vite/whole-workers.ts'

// Not for the development server, whose client needs inline scripts and a socket.
const contentPolicy: Plugin = {
  name: 'one-machine:content-policy',
  apply: 'build',
  transformIndexHtml: (html) => withContentPolicy(html),
}

// Renders the icon sprite into index.html.
function signs(): Plugin {
  type Sprite = typeof import('./src/ui/drawing/theme/sprite.tsx')
  return {
    name: 'one-machine:signs',
    transformIndexHtml: {
      order: 'pre',
      async handler(html) {
        const { module } = await runnerImport<Sprite>('/src/ui/drawing/theme/sprite.tsx')
        const markup = renderToStaticMarkup(createElement(module.GlyphSprite))
        return html.replace('<!-- signs -->', markup)
      },
    },
  }
}

// Shared by both builds, so that the catalogue is evaluated and the workers are bundled only once.
const library = scenarioLibrary()
const editor = editorData()
const workers = wholeWorkers()

const define = { 'import.meta.env.VERSION': JSON.stringify(versionLabel()) }

function page(plugins: PluginOption[] = []): UserConfig {
  return {
    // Relative, so that dist/ works from any path of any static host.
    base: './',
    define,
    plugins: [react(), signs(), previews(), plugins],
    build: {
      // The oldest supported browsers, which also decide the prefixes in style sheets.
      target: ['chrome111', 'firefox121', 'safari16.4', 'ios16.4'],
      modulePreload: { polyfill: false },
      rolldownOptions: {
        output: { chunkFileNames, codeSplitting },
        checks: { bundlerTimings: false },
      },
      // The first load has its own budget, in bench/first-load.ts.
      chunkSizeWarningLimit: 800,
    },
  }
}

// `npm start` sets this. Without it, Vite serves each module, with source maps and hot replacement.
const isBundled = process.env.ONE_MACHINE_BUNDLE === 'on'
// scripts/prepare.mjs sets this.
const isPackage = process.env.ONE_MACHINE_TEXT_PAGES === 'on-request'

// `npm run build` uses the mode "site"; a plain `vite build` writes only the page.
export default defineConfig(({ mode }) => ({
  ...page([
    library,
    editor,
    registry(),
    isBundled && bundledPage(page()),
    bundledWorkers(),
    workers,
    lessonWorkers(),
    contentPolicy,
    scriptsForPreloads,
    servedTextPages(library.data),
    mode === 'site' && !isPackage && drawsThumbnails() && builtTextPages(library.data),
    isPackage && packedTextPages(library.data),
    mode === 'site' && [
      singleFile(page([library, editor, workers])),
      previewPages(library.data),
      manual(),
      offlinePage(library.data),
      offline(),
      licences,
    ],
  ]),
  optimizeDeps: { entries: [], include: PAGE_PACKAGES, holdUntilCrawlEnd: false },
  ...(mode === 'test' && {
    test: unitTests({
      plugins: [scenarioLibrary({ hasThumbnails: false, pools: 'simulated' }), editor],
      define,
    }),
  }),
}))
