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
const MOST_FRAMES = 240
const CONTROLS_FADE_MS = 10_000
const STEPS_SKIPPED = [/Every write/, /A read/]
/** The group, the pool, the crash and its answer. */
const STEPS_FILMED = 4

await build({ root, logLevel: 'error' })
const server = await preview({ root, configFile: false, preview: { host: '127.0.0.1', port: 0 } })
const executablePath = await findBrowser()
const browser = await chromium.launch({
  ...(executablePath ? { executablePath } : {}),
  args: BROWSER_FLAGS,
})
const folder = mkdtempSync(join(tmpdir(), 'one-machine-'))
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
  // The page's clock is turned by hand, so that the film is the same on a slow computer.
  await page.clock.install()
  await page.goto(server.resolvedUrls?.local[0] ?? '')
  await page.locator('a[href*=".whole-system@"]').first().click()
  const settled = page.locator('[data-settled="true"]')
  await settled.waitFor()
  await page.getByRole('button', { name: 'Present' }).click()
  await page.mouse.move(0, 300)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  for (const name of STEPS_SKIPPED) {
    await page.keyboard.press('PageDown')
    await page.getByRole('heading', { name }).waitFor()
    await settled.waitFor()
  }
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + CONTROLS_FADE_MS)
  /** @type {string[]} */
  const film = []
  let frames = 0
  for (let step = 0; step < STEPS_FILMED; step++) {
    await page.keyboard.press('PageDown')
    for (let isAtRest = false; !isAtRest; frames++) {
      if (frames === MOST_FRAMES) throw new Error(`The steps take more than ${MOST_FRAMES} frames.`)
      await page.clock.runFor(FRAME_MS)
      const path = join(folder, `${frames}.png`)
      isAtRest = (await settled.count()) > 0
      await page.screenshot({ path, animations: 'disabled' })
      film.push('-delay', isAtRest ? '250' : '16', `${path}[900x]`)
    }
  }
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
