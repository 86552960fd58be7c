/** On a slow line, a page of text until its first picture, against the live lesson. Needs a whole build in dist/. */
import type { Browser } from '@playwright/test'
import { readyAt, withBrowser } from './browser.ts'
import { linksOf, ROUNDS } from './from-link.ts'
import { limitedRatio, median, row } from './statistics.ts'

const LESSONS = ['two-phase-commit', 'raft-log', 'whole-system', 'ethernet-under-load']
/** 1.6 Mb/s and 150 ms. */
const LINE = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 }

/** Runs in the page, once a frame: the time, if it has been painted and the whole of its first picture has arrived. */
function firstPictureAt(): number | false {
  const isPainted = performance.getEntriesByName('first-contentful-paint').length > 0
  return isPainted && document.querySelector('figcaption') !== null && performance.now()
}

async function openingMs(
  browser: Browser,
  address: string,
  shownAt: typeof readyAt,
): Promise<number> {
  const page = await browser.newPage({
    viewport: { width: 390, height: 664 },
    serviceWorkers: 'block',
  })
  const session = await page.context().newCDPSession(page)
  await session.send('Network.enable')
  await session.send('Network.emulateNetworkConditions', LINE)
  await page.goto(address, { waitUntil: 'commit' })
  const ms = await (await page.waitForFunction(shownAt, null, { timeout: 120_000 })).jsonValue()
  await page.close()
  return ms
}

export default function bench(): Promise<void> {
  const ids = process.env.SCENARIOS?.split(',') ?? LESSONS
  return withBrowser(['dist', 'dist/lessons'], async (browser, [site]) => {
    const links = await linksOf(browser, site, ids)
    const ratios: number[] = []
    for (const [i, id] of ids.entries()) {
      const rounds: number[][] = []
      for (let round = 0; round < ROUNDS; round++)
        rounds.push([
          await openingMs(browser, `${site}lessons/${id}/`, firstPictureAt),
          await openingMs(browser, links[i], readyAt),
        ])
      const [text, live] = [0, 1].map((kind) =>
        Math.round(median(rounds.map((each) => each[kind]))),
      )
      row(`${id} as text`, `${text} ms (live: ${live} ms)`)
      ratios.push(text / live)
    }
    limitedRatio('Text against the live lesson, at worst', Math.max(...ratios), 0.3)
  })
}
