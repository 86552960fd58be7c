// npm run animation: films the README's first picture. Needs ImageMagick's `convert`.
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium } from '@playwright/test'
import { build, preview } from 'vite'
import { findBrowser } from './lib/browser.mjs'
import { BROWSER_FLAGS } from './lib/browser-flags.mjs'
import { root } from './lib/project.mjs'

const FRAME_MS = 250
/** The film begins once the users have filled some of the Timeline. */
const SKIPPED_FRAMES = 40
const FRAMES = 70
const MENU_FRAMES = 3
/** What the user does meanwhile: the frame, the machine and the entry of its menu. */
const ACTIONS = [
  [16, 'F1', 'Crash it'],
  [46, 'F1', 'Restart it'],
]

await build({ root, logLevel: 'error' })
const server = await preview({ root, configFile: false, preview: { host: '127.0.0.1', port: 0 } })
const executablePath = await findBrowser()
const browser = await chromium.launch({
  ...(executablePath ? { executablePath } : {}),
  args: BROWSER_FLAGS,
})
const folder = mkdtempSync(join(tmpdir(), 'one-machine-'))
try {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } })
  // The page's clock is turned by hand, so that the film is the same on a slow computer.
  await page.clock.install()
  await page.goto(server.resolvedUrls?.local[0] ?? '')
  await page.getByRole('link', { name: 'Sandbox of The whole system' }).first().click()
  await page.getByRole('switch', { name: 'Other users' }).click()
  await page.getByRole('list', { name: 'Other users' }).waitFor()
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 2000)
  /** @type {string[]} */
  const film = []
  /** @param {number} shownMs */
  const shoot = async (shownMs) => {
    await page.clock.runFor(FRAME_MS)
    const path = join(folder, `${film.length}.png`)
    await page.screenshot({ path, animations: 'disabled' })
    film.push('-delay', `${shownMs}x1000`, `${path}[1000x]`)
  }
  for (let frame = 0; frame < SKIPPED_FRAMES; frame++) await shoot(FRAME_MS)
  film.length = 0
  for (let frame = 0; frame < FRAMES; frame++) {
    const [, machine, name] = ACTIONS.find(([at]) => at === frame) ?? []
    if (machine) {
      await page.locator(`[data-machine="${machine}"] > rect`).first().click({ force: true })
      for (let i = 0; i < MENU_FRAMES; i++) await shoot(FRAME_MS)
      await page.getByRole('button', { name: `${name}` }).click()
      await page.locator('[aria-busy="false"]').first().waitFor()
    }
    await shoot(FRAME_MS)
  }
  await shoot(2000)
  // A reader who has turned animations off sees only the first frame, so the film opens on its last.
  film.unshift(...film.splice(-3))
  // Colours are reduced last, so that a frame stores only the pixels that change.
  execFileSync('convert', [
    ...film,
    '+dither',
    '-layers',
    'OptimizeFrame',
    '-layers',
    'OptimizeTransparency',
    '-colors',
    '128',
    join(root, 'docs/whole-system.gif'),
  ])
} finally {
  await browser.close()
  await server.close()
  rmSync(folder, { recursive: true })
}
