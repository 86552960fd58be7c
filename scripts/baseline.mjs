// npm run baseline [-- scenario …]: rewrites the baseline of the named scenarios, or of all, and prints what changed.
import { pathToFileURL } from 'node:url'
import { bundle } from './lib/project.mjs'

const entry = await bundle('src/testing/release/compare.ts', ['src'])
const { baselineIds, compare } = await import(pathToFileURL(entry).href)
const named = process.argv.slice(2)
const all = baselineIds()
const unknown = named.find((id) => !all.includes(id))
if (unknown !== undefined) {
  console.error(`There is no scenario or exercise “${unknown}”.`)
  process.exit(2)
}
for (const id of named.length > 0 ? named : all) {
  const { broken, changed } = await compare(id, true)
  if (broken.length > 0) {
    process.exitCode = 1
    console.log(`${id}: not updated. Released names must stay, and results need a raised revision.`)
  } else console.log(`${id}: ${changed.length > 0 ? 'updated' : 'unchanged'}`)
  for (const line of broken.length > 0 ? broken : changed) console.log(`  ${line}`)
}
