// npm run release [-- COMMIT]: records what this version writes and prints, in a folder of src/testing/release named after the commit.
// It then raises the version, so that main prints the release that it will become.
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { npmCommand, root, run } from './lib/project.mjs'
import { bundleRecorder } from './lib/recorder.mjs'
import { TURN } from './lib/turn.mjs'

/** @param {string} path */
const read = (path) => readFileSync(join(root, path), 'utf8')

/** @param {string[]} words */
const git = (...words) => execFileSync('git', words, { cwd: root, encoding: 'utf8' }).trim()

/** @type {(message: string) => never} */
function refuse(message) {
  console.error(message)
  process.exit(2)
}

const { version } = JSON.parse(read('package.json'))
const [released = 'HEAD', ...others] = process.argv.slice(2)
if (others.length > 0 || released.startsWith('-'))
  refuse('usage: npm run release [-- COMMIT]; the version is that in package.json')
if (run('git', ['rev-parse', '--verify', '--quiet', `${released}^{commit}`], { stdio: 'ignore' }))
  refuse(`There is no commit “${released}”.`)
const product = ['src', 'public', 'index.html', 'package-lock.json', ':!src/testing']
const changed = git('diff', '--name-only', released, 'HEAD', '--', ...product)
if (changed !== '')
  refuse(`Only the recorder may change after ${released}, but so have:\n${changed}`)
const changelog = read('CHANGELOG.md')
const section = changelog.split(/^## /m).find((each) => each.split(/\s/)[0] === version)
if (!section?.includes('\n- '))
  refuse(`CHANGELOG.md needs a section “## ${version}” that says what has changed.`)
if (git('status', '--porcelain') !== '')
  refuse('Commit your changes first, so that the corpus is that of a commit.')

// The anchors of the pages of text are read from the built site.
if (run(...npmCommand('run', '--silent', 'build')) !== 0) process.exit(1)

const entry = await bundleRecorder()
console.log(`Recording ${version}. This takes some minutes.`)
const commit = git('rev-parse', '--short=8', released)
await (await import(pathToFileURL(entry).href)).record(commit)
// The corpus is read when the module loads, so only a second copy of it knows the new folder.
await (await import(`${pathToFileURL(entry).href}?again`)).recordHighlights()
const status =
  run(...npmCommand('run', '--silent', 'baseline')) ||
  run(...npmCommand('version', '--no-git-tag-version', 'minor'))
if (status !== 0) process.exit(status)
const next = JSON.parse(read('package.json')).version
const opening = `## ${next}\n\n**What to do**\n\n**What is new**\n\n`
writeFileSync(join(root, 'CHANGELOG.md'), changelog.replace(`## ${version}`, `${opening}$&`))
const turnFile = 'scripts/lib/turn.mjs'
writeFileSync(join(root, turnFile), read(turnFile).replace(/TURN = \d+/, `TURN = ${TURN + 1}`))
console.log(`${commit} is recorded as ${version}. Commit the result, which begins ${next}.`)
process.exit(0)
