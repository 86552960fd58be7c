import { execFileSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'

const COMMITS = { 'the first release': 'ec74083', '1.0.0': 'fbbbe1bb', '1.2.0': '11773b3a' }
type Release = keyof typeof COMMITS

export const LAST_RELEASE: Release = '1.2.0'

/** A temporary copy of a release from Git's history, or of the working tree. It has today's packages, and no caches. */
export function checkout(release?: Release): string {
  const cwd = mkdtempSync(join(tmpdir(), 'one-machine-'))
  if (release) {
    execFileSync('git', ['archive', '--output', join(cwd, 'source.tar'), COMMITS[release]])
    execFileSync('tar', ['xf', 'source.tar'], { cwd })
  } else {
    const files = execFileSync('git', [
      'ls-files',
      '-z',
      '--cached',
      '--others',
      '--exclude-standard',
    ])
    for (const file of String(files).split('\0').filter(existsSync)) cpSync(file, join(cwd, file))
  }
  mkdirSync(join(cwd, 'node_modules'))
  // With its own lock, a release would reinstall its packages.
  for (const file of ['package-lock.json', 'node_modules/.package-lock.json'])
    cpSync(file, join(cwd, file))
  for (const name of readdirSync('node_modules').filter((each) => !each.startsWith('.')))
    symlinkSync(resolve('node_modules', name), join(cwd, 'node_modules', name), 'junction')
  return cwd
}

/** Runs Node with `args` in a release, once, and keeps `folder`. */
function built(release: Release, name: string, folder: string, args: readonly string[]): string {
  const kept = resolve(`node_modules/.cache/one-machine/${name}-${COMMITS[release]}`)
  if (existsSync(kept)) return kept
  const cwd = checkout(release)
  try {
    execFileSync(process.execPath, args, { cwd })
    cpSync(join(cwd, folder), kept, { recursive: true })
  } finally {
    rmSync(cwd, { recursive: true })
  }
  return kept
}

/** The built page of a release. */
export function releasedSite(release: Release): string {
  const vite = resolve('node_modules/vite/bin/vite.js')
  return built(release, 'site', 'dist', [vite, 'build', '--logLevel', 'error'])
}

/** The `one-machine` command of a release. */
export function releasedCommand(release: Release): string {
  const build = `import('./scripts/registry.mjs')
    .then((m) => m.generateRegistry())
    .then(() => import('./scripts/project.mjs'))
    .then((m) => m.buildCommand('dist-cli/one-machine.mjs'))`
  return join(built(release, 'command', 'dist-cli', ['-e', build]), 'one-machine.mjs')
}
