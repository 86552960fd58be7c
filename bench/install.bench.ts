/**
 * The elapsed time of `npm install` with this repository's Git URL, for the last commit and for the last release. Each has an
 * empty cache, and so downloads its packages. Both together take about ten minutes.
 */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { npmCommand } from '../scripts/lib/project.mjs'
import { RELEASE } from './released-site.ts'
import { detail, releaseRatio, time } from './statistics.ts'

export default function bench(): void {
  const [now, before] = ['HEAD', RELEASE.commit].map(secondsToInstall)
  const name = 'Installation from a Git URL'
  detail(name, `${now.toFixed(0)} s (${RELEASE.version}: ${before.toFixed(0)} s)`)
  releaseRatio(`${name}, against ${RELEASE.version}`, now / before, 1.1)
}

function secondsToInstall(revision: string): number {
  const commit = execFileSync('git', ['rev-parse', revision], { encoding: 'utf8' }).trim()
  const cwd = mkdtempSync(join(tmpdir(), 'one-machine-'))
  try {
    writeFileSync(join(cwd, 'package.json'), '{"private":true}')
    const options = ['--allow-git=root', '--no-audit', '--no-fund', `--cache=${join(cwd, 'cache')}`]
    const command = npmCommand('install', ...options, `git+${pathToFileURL('.')}#${commit}`)
    const env = { ...process.env, ONE_MACHINE_THUMBNAILS: 'on' }
    return time(() => execFileSync(...command, { cwd, env, stdio: 'pipe' })) / 1000
  } finally {
    rmSync(cwd, { recursive: true })
  }
}
