import { readFileSync } from 'node:fs'

const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8'))

/** Without this list, Vite would read every source to find the packages before it serves the first page. */
export const PAGE_PACKAGES: string[] = [
  ...Object.keys(dependencies),
  'react-dom/client',
  'zustand/react/shallow',
  'zustand/vanilla',
  'zustand/vanilla/shallow',
]
