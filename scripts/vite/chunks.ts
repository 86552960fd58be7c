import type { Plugin, Rolldown } from 'vite'

/** What every lesson needs before its first picture, besides its own document and description. */
const LESSON_ENTRIES = [
  '/src/ui/screens/scenario.tsx',
  '/src/analysis/api.ts',
  '/src/analysis/lesson/build.ts',
  '/src/scenario/registry/lessons.ts',
]

const POPUPS = ['/src/ui/experimenting/act/open-menu.tsx', '/src/ui/lesson/glossary/definition.tsx']

/**
 * One file each for the gallery, the runtime, the lesson screen, the explanations, the panels and the popups, with all that it imports. Automatic splitting
 * makes dozens of tiny files, and requests the last of them only when the run has finished.
 */
export const codeSplitting: Rolldown.CodeSplittingOptions = {
  groups: [
    { name: 'gallery', tags: ['$initial'], priority: 3 },
    { name: 'runtime', test: (id) => id.endsWith('/src/ui/site/loading/runtime.ts'), priority: 2 },
    {
      name: 'scenario',
      test: (id) => LESSON_ENTRIES.some((entry) => id.endsWith(entry)),
      priority: 1,
    },
    { name: 'explaining', test: (id) => id.endsWith('/src/ui/store/explanations/explaining.ts') },
    { name: 'action-panel', test: (id) => id.endsWith('/src/ui/lesson/story/action-panel.tsx') },
    { name: 'popups', test: (id) => POPUPS.some((entry) => id.endsWith(entry)) },
  ],
}

/** Jekyll, which GitHub Pages applies to a branch, omits files whose names begin with `_`, as those of virtual modules would. */
export const chunkFileNames = ({ name }: Rolldown.PreRenderedChunk): string =>
  `assets/${name.replace(/[^\w.-]/g, '_').replace(/^[_.]+/, '')}-[hash].js`

/** If a preload of index.html failed, src/ui/site/loading/failed-preloads.ts could not run to repair it. A script loads just as early. */
export const scriptsForPreloads: Plugin = {
  name: 'one-machine:scripts-for-preloads',
  transformIndexHtml: (html) =>
    html.replace(
      /<link rel="modulepreload" crossorigin href=("[^"]+")>/g,
      '<script type="module" crossorigin src=$1></script>',
    ),
}
