// npm run test:reader -- [--no-build]: listens to the page with the screen reader Orca; see docs/testing.md.
import './lib/swallowed-options.mjs'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build, preview } from 'vite'
import { bundle, root, run } from './lib/project.mjs'

/** The headless shell of the other tests has no window for Orca to read. */
const chromium = process.env.CHROMIUM_PATH ?? 'chromium'
const PROGRAMS = ['orca', 'xvfb-run', 'xauth', 'xdotool', 'dbus-run-session', 'openbox', chromium]
const PACKAGES = 'orca xvfb xauth xdotool at-spi2-core dbus openbox chromium'

/** @param {string} program */
const pathOf = (program) =>
  spawnSync('which', [program], { encoding: 'utf8' }).stdout?.trim() || undefined

/** Starts this script again, on a screen, a bus and a home folder of its own, so that the user's Orca is left alone. */
async function startDesktop() {
  const missing = PROGRAMS.filter((program) => !pathOf(program))
  if (missing.length > 0) {
    console.error(`Not found: ${missing.join(', ')}. On Debian: apt-get install ${PACKAGES}`)
    return 2
  }
  process.env.ONE_MACHINE_THUMBNAILS ??= 'off'
  if (!process.argv.includes('--no-build')) await build({ root, logLevel: 'error' })
  const walks = await bundle('e2e/reader/walks.ts', ['e2e/reader', 'src'])
  const home = mkdtempSync(join(tmpdir(), 'one-machine-reader-'))
  const env = {
    ...Object.fromEntries(
      Object.entries(process.env).filter(([name]) => !/^(XDG|WAYLAND|AT_SPI)_/.test(name)),
    ),
    HOME: home,
    XDG_RUNTIME_DIR: home,
    ACCESSIBILITY_ENABLED: '1',
    GSETTINGS_BACKEND: 'memory',
    LC_ALL: 'C.UTF-8',
    LANGUAGE: 'en',
    ONE_MACHINE_WALKS: walks,
  }
  const desktop = ['-a', '-s', '-screen 0 1366x900x24', 'dbus-run-session', '--']
  try {
    return run('xvfb-run', [...desktop, process.execPath, 'scripts/test-reader.mjs'], { env })
  } finally {
    rmSync(home, { recursive: true, force: true, maxRetries: 5 })
  }
}

/** @param {string} walks the path of their bundle */
async function listen(walks) {
  const { takeWalks } = await import(pathToFileURL(walks).href)
  const server = await preview({ root, configFile: false, preview: { host: '127.0.0.1', port: 0 } })
  try {
    return (await takeWalks(pathOf(chromium), server.resolvedUrls?.local[0])) > 0 ? 1 : 0
  } finally {
    await server.close()
  }
}

const walks = process.env.ONE_MACHINE_WALKS
process.exitCode = await (walks ? listen(walks) : startDesktop())
