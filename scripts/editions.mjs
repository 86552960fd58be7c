// npm run editions: stores the library's protocols as they are now, so that links to edited copies keep opening.
// With --check, as before a build, it changes nothing and fails if one is not stored.
import { pathToFileURL } from 'node:url'
import { bundle, root } from './lib/project.mjs'

process.chdir(root)
const entry = await bundle('src/testing/release/record/editions.ts', ['src'])
const { renewEditions, unstoredEditions } = await import(pathToFileURL(entry).href)
if (process.argv.includes('--check')) {
  const unstored = unstoredEditions()
  if (unstored.length === 0) process.exit(0)
  console.error(
    `The code of ${unstored.join(', ')} has changed, and links to edited copies would stop opening at its next change. Run npm run editions, and commit the result.`,
  )
  process.exit(1)
}
const changed = renewEditions()
console.log(
  changed.length > 0
    ? `Stored ${changed.join(', ')}. Commit src/sharing/upgrade/editions.json.`
    : 'Every edition is stored already.',
)
