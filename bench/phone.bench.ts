/** A moving frame on a phone against the last release, and what scrolling does to the picture. Needs dist/. */
import type { Browser, Page } from '@playwright/test'
import { PHONE } from '../e2e/lessons/phone.ts'
import { withBrowser } from './browser.ts'
import { movingFrameMs, pageForFrames } from './frames.ts'
import { baseSite } from './released-site.ts'
import { detail, limitedRatio, median, row } from './statistics.ts'

const LESSONS = ['two-phase-commit', 'raft-log', 'whole-system']
const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)

async function openLesson(browser: Browser, site: string, id: string): Promise<Page> {
  const page = await pageForFrames(browser, site, PHONE)
  await page.locator(`a.scn[href*=".${id}@"]`).first().press('Enter')
  await page.locator('[data-settled="true"]').waitFor()
  return page
}

const playNextStep = (page: Page): Promise<void> => page.keyboard.press('PageDown')

/** Runs in the page. A new layout needs a new size or leaves a new drawing, so this counts both. */
async function changesWhileScrolling(): Promise<number> {
  const [screen, picture] = document.querySelectorAll('.lesson-screen, .picture-place')
  const range = screen.scrollHeight - screen.clientHeight
  if (range < 50) throw new Error('The page is too short to scroll.')
  // An observer of sizes reports once as it starts.
  let changes = -1
  new ResizeObserver(() => changes++).observe(picture)
  const options = { attributes: true, childList: true, subtree: true }
  new MutationObserver(() => changes++).observe(picture, options)
  for (let frame = 0; frame <= 60; frame++) {
    screen.scrollTop = range * Math.sin((Math.PI * frame) / 60)
    await new Promise(requestAnimationFrame)
  }
  return changes
}

export default async function bench(): Promise<void> {
  const base = baseSite()
  await withBrowser(['dist', base.folder], async (browser, sites) => {
    let changes = 0
    for (const id of LESSONS) {
      const times = [[], []]
      for (let round = 0; round < ROUNDS; round++)
        for (const [i, site] of sites.entries())
          times[i].push(await movingFrameMs(await openLesson(browser, site, id), playNextStep))
      const [now, before] = times.map(median)
      detail(`A frame of ${id}`, `${now.toFixed(1)} ms (${base.name}: ${before.toFixed(1)} ms)`)
      limitedRatio(`A frame of ${id}, against ${base.name}`, now / before, 1.1)
      const page = await openLesson(browser, sites[0], id)
      // With its tabs and slider, even a short page has to scroll.
      await page.getByRole('button', { name: 'Views' }).click()
      await page.locator('.playback').waitFor()
      changes += await page.evaluate(changesWhileScrolling)
      await page.close()
    }
    row('Changes of the three pictures while their pages scroll', String(changes))
  })
}
