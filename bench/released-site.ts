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

/** The release that the benchmarks compare with. */
export const RELEASE = { version: '1.10.0', commit: '5e2909d0' }

/** A temporary copy of the release from Git's history, or of the working tree. It has today's packages, and no caches. */
export function checkout(source: 'release' | 'working tree'): string {
  const cwd = mkdtempSync(join(tmpdir(), 'one-machine-'))
  if (source === 'release') {
    execFileSync('git', ['archive', '--output', join(cwd, 'source.tar'), RELEASE.commit])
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

/** The release's site, which is built once. No comparison of built sites needs its thumbnails. */
function releasedSite(): string {
  const kept = resolve(`node_modules/.cache/one-machine/site-${RELEASE.commit}`)
  if (existsSync(kept)) return kept
  const cwd = checkout('release')
  try {
    const args = [
      resolve('node_modules/vite/bin/vite.js'),
      'build',
      '--mode',
      'site',
      '--logLevel',
      'error',
    ]
    const env = { ...process.env, ONE_MACHINE_THUMBNAILS: 'off' }
    execFileSync(process.execPath, args, { cwd, env })
    cpSync(join(cwd, 'dist'), kept, { recursive: true })
  } finally {
    rmSync(cwd, { recursive: true })
  }
  return kept
}

/** The built page to compare with: the folder in ONE_MACHINE_BASE, or else the release. */
export function baseSite(): { readonly name: string; readonly folder: string } {
  const folder = process.env.ONE_MACHINE_BASE
  return folder ? { name: folder, folder } : { name: RELEASE.version, folder: releasedSite() }
}
