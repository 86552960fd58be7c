// npm run bench [-- [--write] name …]: runs each bench/<name>.bench.ts. --write puts the results into bench/README.md.
import './lib/swallowed-options.mjs'
import { execFileSync, fork } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { availableParallelism, cpus, totalmem, type } from 'node:os'
import { join } from 'node:path'
import { bundle, root } from './lib/project.mjs'

/** @typedef {[name: string, figure: string]} Row */

const DOCS = join(root, 'bench/README.md')
const known = readdirSync(join(root, 'bench'))
  .flatMap((file) => /^(.+)\.bench\.ts$/.exec(file)?.[1] ?? [])
  .sort()

/**
 * Each benchmark gets its own process, so that its figures do not depend on which ran before it.
 * @param {string} name
 * @returns {Promise<Row[] | null>} null if it could not measure
 */
async function measure(name) {
  const path = await bundle(`bench/${name}.bench.ts`, ['src', 'bench', 'scripts'], [], {
    hasSourceMap: false,
  })
  const child = fork(join(root, 'scripts/bench-process.mjs'), [path], { cwd: root })
  /** @type {Row[]} */
  const rows = []
  child.on('message', (message) => rows.push(/** @type {Row} */ (message)))
  const [status] = await once(child, 'close')
  const repeated = rows.find(([label], i) => rows.findIndex(([other]) => other === label) < i)
  if (repeated) console.error(`Two rows of ${name} have the label “${repeated[0]}”.`)
  if (status === 0 && !repeated) return rows
  process.exitCode = 1
  return null
}

/** The commit that is measured. The tables themselves do not count as a change. */
function commit() {
  /** @param {string[]} args */
  const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8' }).trim()
  const changes = git('status', '--porcelain', '--', '.', ':!bench/README.md')
  return `${git('rev-parse', '--short=8', 'HEAD')}${changes && ' with uncommitted changes'}`
}

/**
 * @param {string} name
 * @param {Row[]} rows
 */
function write(name, rows) {
  const memory = `${Math.round(totalmem() / 2 ** 30)} GB`
  const hardware = `${cpus()[0]?.model.trim()}, ${availableParallelism()} cores, ${memory}, ${type()}, Node ${process.versions.node}`
  const table = [['Measure', 'Result'], ['---', '---'], ...rows]
    .map((cells) => `| ${cells.join(' | ')} |\n`)
    .join('')
  const block = new RegExp(`(?<=<!-- bench ${name} -->\\r?\\n)[^]*?(?=<!-- end -->)`)
  const text = readFileSync(DOCS, 'utf8')
  if (!block.test(text)) return console.log(`bench/README.md has no table for ${name}.`)
  writeFileSync(
    DOCS,
    text.replace(
      block,
      () => `\`npm run bench -- ${name}\` at commit ${commit()}, on ${hardware}:\n\n${table}\n`,
    ),
  )
}

const names = process.argv.slice(2).filter((word) => word !== '--write')
const unknown = names.find((name) => !known.includes(name))
if (unknown !== undefined) {
  console.error(
    `Unknown argument "${unknown}".\nUsage: npm run bench -- [--write] [${known.join('] [')}]`,
  )
  process.exit(2)
}
for (const name of names.length > 0 ? names : known) {
  console.log(`# ${name}`)
  const rows = await measure(name)
  if (rows && process.argv.includes('--write')) write(name, rows)
}
