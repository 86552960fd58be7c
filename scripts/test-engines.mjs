// npm run test:engines -- [--no-build] [firefox] [webkit]: see docs/testing.md.
import './lib/swallowed-options.mjs'
import { pathToFileURL } from 'node:url'
import { build } from 'vite'
import { bundle, root } from './lib/project.mjs'

const ENGINES = ['firefox', 'webkit']
const names = process.argv.slice(2).filter((name) => name !== '--no-build')
const unknown = names.find((name) => !ENGINES.includes(name))
if (unknown) {
  console.error(
    `Unknown argument "${unknown}".\nUsage: npm run test:engines -- [--no-build] [firefox] [webkit]`,
  )
  process.exit(2)
}
if (!process.argv.includes('--no-build')) await build({ root, logLevel: 'error' })
const { testEngines } = await import(
  pathToFileURL(await bundle('e2e/engines/checks.ts', ['e2e/engines', 'src'])).href
)
const { passed, failed } = await testEngines(names.length > 0 ? names : ENGINES)
console.log(`${passed} passed, ${failed} failed`)
process.exitCode = failed > 0 ? 1 : 0
