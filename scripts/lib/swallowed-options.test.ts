// @slow
// Without `--`, npm keeps a script's options for itself. The script must not then run without them.
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { helpText } from '../../src/cli/usage.ts'
import { npmCommand } from './project.mjs'

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8'))
const manual = ['.', 'docs', 'bench']
  .flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`))
  .filter((path) => path.endsWith('.md') && !path.endsWith('CHANGELOG.md'))
  .map((path) => readFileSync(path, 'utf8'))
  .join('\n')
const commands = [...manual.matchAll(/npm (?:run (?:--silent )?)?([\w:]+) -- ([^`\n]*--[^`\n]*)/g)]

const npm = (...args) =>
  spawnSync(...npmCommand('run', '--loglevel=error', ...args), { encoding: 'utf8' })

/** npm 12 itself refuses the options that it does not know, and starts no script. */
function keptByNpm(options) {
  const { stderr } = npm('sim', ...options)
  const refused = stderr.includes('Nothing was run') ? [] : (stderr.match(/--[a-z][a-z-]+/g) ?? [])
  const rest = options.filter((option) => !refused.includes(option.replace('--no-', '--')))
  return rest.length < options.length ? keptByNpm(rest) : options
}

test('every script that the manual shows with an option looks for swallowed ones', () => {
  const files = new Set(commands.map(([, name]) => /scripts\/\S+/.exec(scripts[name])[0]))
  expect(files.size).toBeGreaterThan(8)
  for (const file of files)
    expect(readFileSync(file, 'utf8'), file).toContain("import './lib/swallowed-options.mjs'")
})

test('a script stops at each option of the manual that npm has kept', () => {
  const shown = `${helpText('sim')} ${commands.map(([, , words]) => words).join(' ')}`
  // For the first two, npm prints its own help or version and starts no script. The others leave no trace:
  // without --update an outdated file fails its test, and without --only the sweep does both halves.
  const unseen = ['--help', '--csv', '--update', '--only']
  const all = [...new Set(shown.match(/--[a-z][a-z-]+/g))]
  const options = keptByNpm(all.filter((it) => !unseen.includes(it)))
  const { status, stdout, stderr } = npm('sim', 'run', 'lost-reply', ...options)
  expect([status, stdout.includes('fingerprint')]).toEqual([2, false])
  expect(stderr.match(/--[a-z][a-z-]+/g)).toEqual(expect.arrayContaining(options))
  expect(stderr).toContain('Write “npm run sim --” before the arguments.')
})

test('an option with its value is noticed, and options after -- reach the script', () => {
  expect(npm('sim', 'run', 'lost-reply', '--set=duplicateTable=off').stderr).toMatch(
    /(kept|-) --set/,
  )
  expect(npm('sim', '--', '--version')).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^\d+\.\d+\.\d+$/m),
  })
})
