import { readFileSync } from 'node:fs'

const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8'))

/** Only the command uses the first two, and the page imports only parts of the others. */
const NOT_IMPORTED = ['compression', 'serve-static', '@exodus/bytes', '@zip.js/zip.js']

/** Without this list, Vite would read every source to find the packages before it serves the first page. */
export const PAGE_PACKAGES: string[] = [
  ...Object.keys(dependencies).filter((name) => !NOT_IMPORTED.includes(name)),
  '@exodus/bytes/encoding-browser.js',
  '@exodus/bytes/encoding-lite.js',
  '@zip.js/zip.js/lib/zip-core-custom.js',
  'react-dom/client',
  'zustand/react/shallow',
  'zustand/vanilla',
  'zustand/vanilla/shallow',
]
