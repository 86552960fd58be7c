// npm run --silent sim -- …: the simulation without a page. Standard output is the command's alone.
import './lib/swallowed-options.mjs'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { bundle, root } from './lib/project.mjs'

if (process.argv[2] === '--version') {
  console.log(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version)
  process.exit(0)
}
process.setSourceMapsEnabled(true)
const { main } = await import(pathToFileURL(await bundle('src/cli/main.ts', ['src'])).href)
process.exitCode = await main(process.argv.slice(2))
