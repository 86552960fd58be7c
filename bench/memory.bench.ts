/**
 * The memory of Raft's Sandbox after 200 writes with the clock running, against that of the same run from its link. It is the
 * JavaScript heap and the array buffers after a garbage collection. Needs dist/.
 */
import type { Browser } from '@playwright/test'
import { LIMITS } from '../src/scenario/document/limits.ts'
import { withBrowser } from './browser.ts'
import { READING_MS } from './clicks.ts'
import { linkAfter, memoryOf, open, write } from './raft-sandbox.ts'
import { limitedRatio, row } from './statistics.ts'

/** Presses the button with the clock running, because only then does Undo hold what playback has left behind. */
async function memoryAfterPlaying(browser: Browser, site: string): Promise<void> {
  const page = await open(browser, site + linkAfter(0, 0))
  await page.getByRole('button', { name: /^Play$/ }).click()
  for (let i = 0; i < LIMITS.actions; i++) {
    await write(page)
    // With a skip after every write, the Sandbox would reach its fifteen minutes first.
    if (i % 2 === 0) await page.getByRole('button', { name: 'Skip ahead' }).dispatchEvent('click')
    await page.evaluate(() => new Promise(requestAnimationFrame))
  }
  await page.getByRole('button', { name: 'Pause' }).click()
  await page.waitForTimeout(READING_MS)
  const [played, link] = [await memoryOf(page), page.url()]
  await page.close()
  if (link.split(':call:').length <= LIMITS.actions) throw new Error('The link lacks some writes.')
  const reopened = await open(browser, link)
  const linked = await memoryOf(reopened)
  await reopened.close()
  const listed = (sizes: readonly number[]): string => `${sizes.map(Math.round).join(', ')} MB`
  row(`Page and worker after ${LIMITS.actions} writes with the clock running`, listed(played))
  row('Page and worker when that run is opened from its link', listed(linked))
  limitedRatio('Memory of the played page against the linked one', played[0] / linked[0], 3)
}

export default async function bench(): Promise<void> {
  await withBrowser(['dist'], (browser, [site]) => memoryAfterPlaying(browser, site))
}
