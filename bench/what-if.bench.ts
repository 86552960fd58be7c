/**
 * What a “What if?” map downloads after a lesson's link, how soon it is whole, and whether the page responds while a long one
 * fills in. The time from the click to the whole map is compared with that from one fault to its first frame. Needs dist/.
 */
import type { Browser } from '@playwright/test'
import { withBrowser } from './browser.ts'
import { READING_MS } from './clicks.ts'
import { firstFrame, openStep } from './first-frame.ts'
import { linksOf, PAGE } from './from-link.ts'
import { baseSite } from './released-site.ts'
import { detail, median, ratioRow, releaseRatio, row } from './statistics.ts'

const LESSONS = ['two-phase-commit', 'paxos', 'whole-system']
const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 5)
/** The map of a long run takes minutes, so only its beginning is watched. */
const WATCHED_MS = 15_000

interface Filling {
  readonly ms: number
  readonly longestFrameMs: number
}

export default async function bench(): Promise<void> {
  const base = baseSite()
  await withBrowser(['dist', base.folder], async (browser, [site, released]) => {
    const ids = process.env.SCENARIOS?.split(',') ?? LESSONS
    const links = [await linksOf(browser, site, ids), await linksOf(browser, released, ids)]
    for (const [lesson, id] of ids.entries()) {
      const now = await furtherKilobytes(browser, links[0][lesson])
      const before = await furtherKilobytes(browser, links[1][lesson])
      row(`${id}: further bytes after its link`, `${now} KB`)
      releaseRatio(`${id}: further bytes against ${base.name}`, now / before, 1.05)
    }
    const [faults, maps, frames]: number[][] = [[], [], []]
    for (let round = 0; round < ROUNDS; round++) {
      faults.push((await firstFrame(browser, site, ['two-phase-commit', 0, 'P2'])).ms)
      maps.push((await fillMap(browser, site, 'two-phase-commit', Number.POSITIVE_INFINITY)).ms)
      frames.push((await fillMap(browser, site, 'hundred-workstations', WATCHED_MS)).longestFrameMs)
    }
    detail('One fault to its first frame, two-phase-commit', `${median(faults).toFixed(0)} ms`)
    row('The whole crash map of two-phase-commit', `${median(maps).toFixed(0)} ms`)
    ratioRow('That map against one fault’s first frame', median(maps) / median(faults))
    row('Longest frame while hundred-workstations fills in', `${median(frames).toFixed(0)} ms`)
  })
}

/** Runs in the page. */
function bytesSoFar(): number {
  const files = performance.getEntriesByType('resource') as PerformanceResourceTiming[]
  return files.reduce((sum, { transferSize }) => sum + transferSize, 0)
}

/** What arrives between the settled lesson of a link and its map's first window, with gzip and headers. */
async function furtherKilobytes(browser: Browser, link: string): Promise<number> {
  const page = await browser.newPage({ ...PAGE, reducedMotion: 'reduce' })
  page.setDefaultTimeout(120_000)
  await page.goto(link)
  await page.waitForSelector('[data-settled="true"]')
  // What loads after the first picture belongs to the lesson.
  await page.waitForTimeout(READING_MS)
  const before = await page.evaluate(bytesSoFar)
  await page.getByRole('button', { name: 'What if?' }).click()
  await page.waitForSelector('.map-window', { state: 'attached' })
  const after = await page.evaluate(bytesSoFar)
  await page.close()
  return Math.round((after - before) / 1000)
}

async function fillMap(
  browser: Browser,
  site: string,
  id: string,
  mostMs: number,
): Promise<Filling> {
  const page = await openStep(browser, site, id, 0)
  const button = page.getByRole('button', { name: 'What if?' })
  // As for a fault, the pointer rests on the button before the click.
  await button.hover()
  await page.waitForTimeout(READING_MS)
  const filling = await button.evaluate(clickAndWatch, mostMs)
  await page.close()
  return filling
}

/** Runs in the page. Frames count from the one that draws the Diagram. */
async function clickAndWatch(button: HTMLElement, mostMs: number): Promise<Filling> {
  const has = (selector: string): boolean => document.querySelector(selector) !== null
  const start = performance.now()
  let [last, longestFrameMs] = [start, 0]
  button.click()
  while (!(has('.map-status') && has('[data-settled="true"]')) && last - start < mostMs) {
    const isDrawn = has('.map-drawing svg')
    await new Promise(requestAnimationFrame)
    if (isDrawn) longestFrameMs = Math.max(longestFrameMs, performance.now() - last)
    last = performance.now()
  }
  if (!has('.map-window')) throw new Error('The map has no window.')
  return { ms: last - start, longestFrameMs }
}
