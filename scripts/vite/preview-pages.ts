/** Writes a copy of index.html for each lesson, with that lesson's preview. src/ui/site/loading/preview-address.ts leads links through them. */
import type { Plugin } from 'vite'
import type { GalleryEntry } from '../../src/scenario/registry/catalogue.ts'
import { previewFile } from '../../src/ui/site/loading/preview-address.ts'
import { FINAL_SLASH } from './content-policy.ts'
import { escapeHtml, LIVE_PAGE, previewTags } from './previews.ts'
import type { Library } from './print-library.ts'

/** A copy is no folder, even if its host removes `.html` from the address, so it must not add a final slash. */
function previewPage(index: string, { title, asks }: GalleryEntry): string {
  const replacements: readonly (readonly [string, string])[] = [
    [`<script>${FINAL_SLASH}</script>`, ''],
    [previewTags(LIVE_PAGE), previewTags({ title, description: asks })],
    ['<title>', `<title>${escapeHtml(title)} · `],
    ['Loading…', `Loading “${escapeHtml(title)}”…`],
  ]
  return replacements.reduce((html, [old, text]) => {
    if (!html.includes(old)) throw new Error(`index.html lacks ${old}`)
    return html.replace(old, () => text)
  }, index)
}

export const previewPages = (library: () => Promise<Library>): Plugin => ({
  name: 'one-machine:preview-pages',
  generateBundle: {
    order: 'post',
    async handler(_, bundle) {
      const index = bundle['index.html']
      if (index?.type !== 'asset') throw new Error('The build has no index.html.')
      for (const card of (await library()).gallery) {
        const source = previewPage(String(index.source), card)
        this.emitFile({ type: 'asset', fileName: previewFile(card.id), source })
      }
    },
  },
})
