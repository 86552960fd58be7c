import { join } from 'node:path'
import { bundle, root } from './project.mjs'

/** Bundles the recorder of a release for Node, which lacks the modules that Vite gives the page. Returns its path. */
export function bundleRecorder() {
  const standIn = join(root, 'src/testing/release/record/vite-modules.ts')
  return bundle(
    'src/testing/release/record/record.ts',
    ['src'],
    [
      {
        name: 'vite-modules',
        options: (options) => ({ ...options, transform: { define: { 'import.meta.env': '{}' } } }),
        resolveId: (id) => (/^virtual:|^vitest$|\?worker|\.css$/.test(id) ? standIn : null),
      },
    ],
  )
}
