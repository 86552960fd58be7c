// Lets `npx playwright test` run by itself, without testing a site that is older than its sources.
import { globSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { root, runTool } from './project.mjs'

const SOURCES = ['{src,public,docs,scripts}/**/*.*', '*.{html,md,json}', 'vite.config.ts']

/** @type {(file: string) => number} */
const timeOf = (file) => statSync(join(root, file), { throwIfNoEntry: false })?.mtimeMs ?? 0

export default function buildIfOutdated() {
  // Only a build of the whole site writes this file; that of `npm test` does not.
  const built = timeOf('dist/sw.js')
  const sources = globSync(SOURCES, { cwd: root, exclude: ['**/*.test.*'] })
  if (sources.every((file) => timeOf(file) < built)) return
  console.log('The site in dist/ is incomplete or older than its sources, so it is built first.')
  console.log('To test its thumbnails, stills or pages of text, run “npm run build” instead.')
  // The thumbnails and the pages of text would take several minutes more.
  const env = { ONE_MACHINE_THUMBNAILS: 'off', ...process.env }
  if (runTool('vite', ['build', '--logLevel=warn', '--mode', 'site'], { env }) !== 0)
    throw new Error('The build failed.')
}
