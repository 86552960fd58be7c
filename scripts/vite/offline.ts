import type { Plugin } from 'vite'
import { VitePWA } from 'vite-plugin-pwa'
import { previewFile } from '../../src/ui/site/loading/preview-address.ts'
import { OFFLINE_PAGE } from './offline-page.ts'
import { SINGLE_FILE } from './single-file.ts'

/** Writes sw.js, which stores the page at once and the manual and the pages of text on use. src/ui/site/loading/offline.ts registers it and offers updates. */
export function offline(): Plugin[] {
  return VitePWA({
    registerType: 'prompt',
    injectRegister: false,
    manifest: false,
    workbox: {
      mode: 'production',
      globPatterns: ['**/*.{html,js,css,json,png,svg,gif}'],
      // A host may answer 404.html itself with status 404, and one such answer would abandon the whole store.
      globIgnores: [
        SINGLE_FILE,
        'manual/**',
        'lessons/**',
        'stills/**',
        'preview.png',
        previewFile('*'),
        '404.html',
      ],
      // It would delete the store of every copy of the site in a folder below. An update removes its own old files without it.
      cleanupOutdatedCaches: false,
      runtimeCaching: [
        {
          // This runs in the service worker. Another copy of the site, in a folder below, has its own previews.
          urlPattern: ({ url }) =>
            url.pathname.endsWith('.lesson.html') &&
            new URL('.', url).href === new URL('.', location.href).href,
          // The lessons' copies of index.html are never stored, so the stored page answers for them all.
          handler: 'CacheOnly',
          options: {
            precacheFallback: { fallbackURL: 'index.html' },
            // The worker can outlive its store. Workbox tries the fallbacks in this order.
            plugins: [{ handlerDidError: ({ request }) => fetch(request) }],
          },
        },
        {
          urlPattern: /\/manual\/|\/lessons\/([\w-]+\/)?(index\.html|style\.css)?([?#]|$)/,
          // These addresses stay the same in a new version, so a stored page is only the fallback.
          handler: 'NetworkFirst',
          options: {
            cacheName: 'one-machine-manual',
            networkTimeoutSeconds: 5,
            precacheFallback: { fallbackURL: OFFLINE_PAGE },
          },
        },
      ],
      maximumFileSizeToCacheInBytes: 8 * 1024 * 1024,
      // ?embed=1 and ?path= are the same page.
      ignoreURLParametersMatching: [/./],
      // Routes are in the fragment; other paths belong to the host.
      navigateFallback: null,
      // So that the first visit already survives losing the network.
      clientsClaim: true,
      inlineWorkboxRuntime: true,
    },
  })
}
