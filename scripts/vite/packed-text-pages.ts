/**
 * Drawing all pages of text would be most of an installation from Git. The package therefore gets what is needed to draw one, and
 * its server does that on request (src/cli/text-pages.ts).
 */
import { copyFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'
import { root } from '../lib/project.mjs'
import type { Library } from './print-library.ts'
import type { PackedPage } from './print-text-page.ts'
import { bundledWithoutBrowser } from './text-page-cache.ts'
import { framedLesson, sourcesOf, textFiles } from './text-pages.ts'

const ARTICLE = '<!-- article -->'

/** Writes the drawing script, and a file for each lesson. The script needs only the package's dependencies. */
export async function packTextPages(library: Library, folder: string): Promise<void> {
  const script = await bundledWithoutBrowser('scripts/vite/print-text-page.ts')
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  copyFileSync(script, join(folder, 'print.mjs'))
  for (const source of sourcesOf(library)) {
    const page: PackedPage = { source, frame: framedLesson(source, ARTICLE).split(ARTICLE) }
    writeFileSync(join(folder, `${source.document.id}.json`), JSON.stringify(page))
  }
}

export const packedTextPages = (library: () => Promise<Library>): Plugin => ({
  name: 'one-machine:packed-text-pages',
  apply: 'build',
  config: () => ({ define: { 'import.meta.env.HAS_TEXT_PAGES': 'true' } }),
  async generateBundle() {
    for (const [fileName, source] of await textFiles(await library(), () => false))
      this.emitFile({ type: 'asset', fileName, source })
  },
  writeBundle: async () => packTextPages(await library(), join(root, 'dist-cli/text-pages')),
})
