// npm run sweep -- …: every scenario with faults drawn from many seeds.
import './lib/swallowed-options.mjs'
import { pathToFileURL } from 'node:url'
import { bundle, root } from './lib/project.mjs'

process.setSourceMapsEnabled(true)
const file = await bundle('src/cli/sweep.ts', ['src'])
const { main } = await import(pathToFileURL(file).href)
process.exitCode = await main(process.argv.slice(2), root)
