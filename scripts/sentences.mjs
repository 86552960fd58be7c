// npm run sentences: prints each kind of sentence that the systems write, with examples.
import { pathToFileURL } from 'node:url'
import { bundle } from './project.mjs'

const { main } = await import(
  pathToFileURL(await bundle('src/testing/sentences/sweep-sentences.ts', ['src'])).href
)
try {
  process.exitCode = await main(process.argv.slice(2))
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 2
}
