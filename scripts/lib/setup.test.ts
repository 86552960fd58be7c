// @slow
// A fresh machine: the version of Node, half an install, the bundled commands, and line ends.
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import semver from 'semver'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { launchProblem } from './browser.mjs'
import { buildCommand } from './command.mjs'
import { bundle, cache } from './project.mjs'
import { missingInstall, nodeProblem } from './requirements.mjs'

const { engines } = JSON.parse(readFileSync('package.json', 'utf8'))
const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8'))
const scratch = mkdtempSync(join(tmpdir(), 'one-machine-'))
afterAll(() => rmSync(scratch, { recursive: true }))

test('the stated and the checked Node range agree, and every locked package allows them', () => {
  const ranges = Object.entries(packages)
    .filter(([path, { optional, os }]) => path !== '' && (!optional || os))
    .map(([, locked]) => locked.engines?.node ?? '*')
  const distinct = [...new Set(ranges)]
  for (let major = 16; major <= 32; major++)
    for (let minor = 0; minor <= 30; minor++) {
      const version = `${major}.${minor}.0`
      const isStated = semver.satisfies(version, engines.node)
      expect(nodeProblem('.', version) === null, version).toBe(isStated)
      if (isStated)
        expect(distinct.filter((range) => !semver.satisfies(version, range))).toEqual([])
    }
  expect(packages[''].engines).toEqual(engines)
  expect(readFileSync('README.md', 'utf8')).toContain(
    `Node ${semver.minVersion(engines.node).major} or newer`,
  )
})

const LINUX = { os: 'linux', cpu: 'x64', libc: 'glibc' }
const native = (os, libc) => ({ version: '1.0.0', optional: true, os: [os], cpu: ['x64'], libc })
const LOCK = {
  '': {},
  'node_modules/vite': { version: '1.0.0' },
  'node_modules/extra': { version: '1.0.0', optional: true },
  'node_modules/gnu': native('linux', ['glibc']),
  'node_modules/musl': native('linux', ['musl']),
  'node_modules/windows': native('win32'),
}
const INSTALLED = {
  'node_modules/.package-lock.json': '{}',
  'node_modules/vite/package.json': '{"version":"1.0.0","bin":"vite.js"}',
  'node_modules/vite/vite.js': 'console.log("serving")',
  'node_modules/gnu/package.json': '{"version":"1.0.0","main":"binding.node"}',
  'node_modules/gnu/binding.node': '',
}

function checkout(files, lock = LOCK) {
  const root = mkdtempSync(join(scratch, 'checkout-'))
  const all = { 'package-lock.json': JSON.stringify({ packages: lock }), ...files }
  for (const [name, text] of Object.entries(all)) {
    if (text === null) continue
    mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFileSync(join(root, name), text)
  }
  return root
}

test.each([
  ['nothing', {}, LINUX, null],
  ['an interrupted install', { 'node_modules/.package-lock.json': null }, LINUX, 'node_modules'],
  ['a lost package', { 'node_modules/vite/package.json': null }, LINUX, 'node_modules/vite'],
  ['a cut-off file', { 'node_modules/vite/package.json': '{"ver' }, LINUX, 'node_modules/vite'],
  ['another version', { 'node_modules/vite/package.json': '{}' }, LINUX, 'node_modules/vite'],
  ['no native package', { 'node_modules/gnu/package.json': null }, LINUX, 'node_modules/gnu'],
  ['no native binary', { 'node_modules/gnu/binding.node': null }, LINUX, 'node_modules/gnu'],
  ['another C library', {}, { ...LINUX, libc: 'musl' }, 'node_modules/musl'],
  ['another system', {}, { os: 'win32', cpu: 'x64' }, 'node_modules/windows'],
])('the check of an install finds %s', (_, damage, platform, path) => {
  expect(missingInstall(checkout({ ...INSTALLED, ...damage }), platform)).toBe(path)
})

/** `npm start` without its native package, and with an npm that runs `install`. */
function start(node, install) {
  const here = { ...native(process.platform), cpu: [process.arch] }
  const root = checkout(
    {
      ...INSTALLED,
      'package.json': JSON.stringify({ engines: { node } }),
      'npm.js': `console.error('npm', process.argv[2]); ${install}`,
      'src/systems/.keep': '',
    },
    { 'node_modules/native': here },
  )
  cpSync('scripts', join(root, 'scripts'), { recursive: true })
  const env = { ...process.env, npm_execpath: join(root, 'npm.js') }
  return spawnSync(process.execPath, ['scripts/start.mjs'], { cwd: root, env, encoding: 'utf8' })
}

test('npm start refuses another Node before it installs', () => {
  const { status, stderr } = start('>=900.0.0', '')
  expect(status).toBe(1)
  expect(stderr).toContain('needs Node 900 or newer.')
  expect(stderr).not.toContain('npm ci')
})

test('npm start lets npm report each package while it installs', () => {
  const report = `if (process.argv.includes('--loglevel=http')) console.log('fetched vite')`
  expect(start(engines.node, report).stderr).toContain('fetched vite')
})

test('npm start installs again if a native package is missing, and says if that did not help', () => {
  const copy = `require('fs').cpSync('node_modules/gnu', 'node_modules/native', { recursive: true })`
  expect(start(engines.node, copy)).toMatchObject({ status: 0, stdout: 'serving\n' })
  const { status, stderr } = start(engines.node, '')
  expect(status).toBe(1)
  expect(stderr).toContain('npm did not install node_modules/native')
})

test.skipIf(process.platform === 'win32').each([
  ['No usable sandbox!', 'install Google Chrome'],
  ['error while loading shared libraries', 'install-deps'],
])('a browser that stops with “%s” gets its remedy', async (error, remedy) => {
  const browser = join(checkout({}), 'chromium')
  writeFileSync(browser, `#!/bin/sh\necho '${error}' >&2\nexit 1\n`, { mode: 0o755 })
  expect((await launchProblem(browser)).split('\n').at(-1)).toContain(remedy)
})

/** A folder from which a bundle finds the installed packages. */
function folderInCache() {
  mkdirSync(cache, { recursive: true })
  const folder = mkdtempSync(join(cache, 'test-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

test('the command that the package ships builds, runs and draws as the sources do, and checks with any number of threads', async () => {
  const file = join(folderInCache(), 'one-machine.mjs')
  await buildCommand(file)
  const { stdout, stderr } = spawnSync(process.execPath, [file, 'run', 'paxos'], {
    encoding: 'utf8',
  })
  expect(stderr).toBe('')
  expect(JSON.parse(stdout)).toMatchObject({ scenario: 'paxos' })
  const output = (...args) =>
    spawnSync(process.execPath, [file, ...args], { encoding: 'utf8' }).stdout
  for (const id of ['lost-reply', 'whole-system'])
    expect(readFileSync(`src/testing/release/baseline/${id}.txt`, 'utf8')).toContain(
      `fingerprint: ${JSON.parse(output('run', id)).fingerprint}`,
    )
  expect(output('draw', '--file', 'src/scenario/examples/lost-reply.txt')).toBe(
    readFileSync('docs/lost-reply.svg', 'utf8'),
  )
  const practice = spawnSync(process.execPath, [file, 'practice', 'paxos'], { encoding: 'utf8' })
  expect([practice.stderr, practice.stdout]).toEqual(['', expect.stringContaining('(correct)')])
  const [one, three] = ['1', '3'].map((workers) => {
    const args = [file, 'check', 'paxos', '--runs', '1500', '--workers', workers]
    return spawnSync(process.execPath, args, { encoding: 'utf8' })
  })
  expect(JSON.parse(one.stdout)).toMatchObject({ runs: 1500 })
  expect([three.stdout, three.stderr]).toEqual([one.stdout, one.stderr])
  expect(one.stderr).toMatch(/^Check did not try [^\n]*\n$/)
})

test('a bundle is built again when only a protocol has changed', async () => {
  const folder = relative('.', folderInCache())
  const entry = join(folder, 'edited-protocol.ts')
  writeFileSync(entry, `export { default } from './protocol.py?raw'`)
  for (const code of ['count = 3', 'count = 15']) {
    writeFileSync(join(folder, 'protocol.py'), code)
    expect(readFileSync(await bundle(entry, [folder]), 'utf8')).toContain(code)
  }
})

test('Git checks text out with LF and leaves binary files alone', () => {
  const files = { 'a.ts': 'a\nb\n', 'a.gz': 'a\r\nb\n', 'a.png': 'a\r\nb\n' }
  const cwd = checkout({ ...files, '.gitattributes': readFileSync('.gitattributes') })
  // A Git hook's variables would point at the real repository.
  const env = { PATH: process.env.PATH }
  const git = (...args) => spawnSync('git', ['-c', 'core.autocrlf=true', ...args], { cwd, env })
  git('init')
  git('add', '.')
  git('checkout-index', '--all', '--prefix=out/')
  for (const [name, text] of Object.entries(files))
    expect(readFileSync(join(cwd, 'out', name), 'utf8')).toBe(text)
})
