// npm run sweep:bash: random command lines, compared with the real bash, coreutils and GNU make.
import { pathToFileURL } from 'node:url'
import { bundle } from './project.mjs'

const { main } = await import(
  pathToFileURL(await bundle('src/testing/shell/sweep-bash.ts', ['src'])).href
)
try {
  process.exitCode = main(process.argv.slice(2))
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 2
}
