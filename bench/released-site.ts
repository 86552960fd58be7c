import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { npmCommand } from '../scripts/lib/project.mjs'

/** The release that the benchmarks compare with. */
export const RELEASE = { version: '1.10.0', commit: '5e2909d0' }

/** A temporary copy of the release from Git's history, or of the working tree. It has its own packages, and no caches. */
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
  execFileSync(...npmCommand('ci', '--prefer-offline', '--no-audit', '--no-fund'), { cwd })
  return cwd
}

/** A folder that the release builds when Node gets these arguments. It is built once. */
export function builtByRelease(
  name: string,
  folder: string,
  args: readonly string[],
  prepare?: (cwd: string) => void,
): string {
  const kept = resolve(`node_modules/.cache/one-machine/${name}-${RELEASE.commit}`)
  if (existsSync(kept)) return kept
  const cwd = checkout('release')
  try {
    prepare?.(cwd)
    // No comparison of built sites needs their thumbnails.
    const env = { ...process.env, ONE_MACHINE_THUMBNAILS: 'off' }
    execFileSync(process.execPath, args, { cwd, env })
    cpSync(join(cwd, folder), kept, { recursive: true })
  } finally {
    rmSync(cwd, { recursive: true })
  }
  return kept
}

const releasedSite = (): string =>
  builtByRelease('site', 'dist', [
    'node_modules/vite/bin/vite.js',
    'build',
    '--mode',
    'site',
    '--logLevel',
    'error',
  ])

/** The path of the release's installed command. */
export function releasedCommand(): string {
  const build = `import('./scripts/lib/project.mjs').then((m) => m.buildCommand('dist-cli/one-machine.mjs'))`
  return join(builtByRelease('command', 'dist-cli', ['-e', build]), 'one-machine.mjs')
}

/** The built page to compare with: the folder in ONE_MACHINE_BASE, or else the release. */
export function baseSite(): { readonly name: string; readonly folder: string } {
  const folder = process.env.ONE_MACHINE_BASE
  return folder ? { name: folder, folder } : { name: RELEASE.version, folder: releasedSite() }
}
