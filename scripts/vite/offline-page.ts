/** The service worker shows this page in place of a page of text or of the manual that it can neither fetch nor find in its store. */
import type { Plugin } from 'vite'
import { linkTo } from '../../src/ui/store/links/plain-links.ts'
import type { Library } from './print-library.ts'

export const OFFLINE_PAGE = 'offline.html'

/** It appears at the missing page's address, so its script finds the site by the service worker's. */
const markup = (
  links: readonly string[][],
): string => `<!doctype html><html lang="en"><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><link rel="icon" href="data:,">
<title>This page needs a connection · One Machine</title>
<style>:root { color-scheme: light dark } body { max-width: 44rem; margin: 2rem auto; padding: 0 1rem; font: 1rem/1.55 system-ui, sans-serif }</style>
<main><h1>This page needs a connection</h1>
<p>The pages of text and the manual are stored only when you read them. The lessons themselves run offline.</p>
<p><a id="lesson" hidden>Run this lesson</a></p>
<p><a id="gallery">All lessons</a></p></main>
<script>
const site = new URL('.', navigator.serviceWorker?.controller?.scriptURL ?? location.href)
const link = new Map(${JSON.stringify(links)}).get(location.pathname.split('/').at(-2))
document.getElementById('gallery').href = site
if (link) Object.assign(document.getElementById('lesson'), { href: site + link, hidden: false })
</script></html>`

export const offlinePage = (library: () => Promise<Library>): Plugin => ({
  name: 'one-machine:offline-page',
  async generateBundle() {
    const links = (await library()).gallery.map((card) => [card.id, linkTo(card)])
    this.emitFile({ type: 'asset', fileName: OFFLINE_PAGE, source: markup(links) })
  },
})
