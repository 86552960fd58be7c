import { readFileSync } from 'node:fs'

const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8'))

/** Without this list, Vite would read every source to find the packages before it serves the first page. */
export const PAGE_PACKAGES: string[] = [
  // Only the command line uses sirv.
  ...Object.keys(dependencies).filter((name) => name !== 'sirv'),
  'react-dom/client',
  'zustand/react/shallow',
  'zustand/vanilla',
  'zustand/vanilla/shallow',
]
