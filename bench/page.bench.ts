/** The built page: the size of the gallery's first load, and the time to open a lesson. Needs dist/. */
import type { Browser } from '@playwright/test'
import { readyAt, withBrowser } from './browser.ts'
import { firstLoadBytes } from './first-load.ts'
import { releasedSite } from './released-site.ts'
import { detail, limitedRatio, median, row } from './statistics.ts'

const SCENARIOS = ['lost-reply', 'two-phase-commit', 'processor-pool']
const REFERENCE = 'the first release'
const LIMIT = 1.2
const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
/** Time spent in the gallery before the click, in which the page may preload. */
const READING_MS = 1500

export default async function bench(): Promise<void> {
  await withBrowser(['dist', releasedSite(REFERENCE)], async (browser, [site, reference]) => {
    row('First load of the gallery, gzip', `${(firstLoadBytes('dist') / 1000).toFixed(1)} KB`)
    const ratios = { link: [], card: [] }
    for (const id of SCENARIOS) {
      const [now, before] = [[], []]
      for (let round = 0; round < ROUNDS; round++) {
        now.push(await open(browser, site, id))
        before.push(await open(browser, reference, id))
      }
      for (const from of ['link', 'card']) {
        const [ms, old] = [now, before].map((all) => median(all.map((each) => each[from])))
        detail(`Opening ${id} from a ${from}`, `${ms.toFixed(0)} ms`)
        detail(`  at ${REFERENCE}`, `${old.toFixed(0)} ms`)
        ratios[from].push(ms / old)
      }
    }
    for (const [from, all] of Object.entries(ratios))
      limitedRatio(`Opening a lesson from a ${from}, against ${REFERENCE}`, Math.max(...all), LIMIT)
  })
}

/** ms from a click on the card, and from following its link with an empty cache. */
async function open(browser: Browser, site: string, id: string) {
  const options = { viewport: { width: 1366, height: 768 } }
  const gallery = await browser.newPage(options)
  await gallery.goto(site)
  await gallery.waitForTimeout(READING_MS)
  const [href, clicked] = await gallery.locator(`#scn-${id}`).evaluate((anchor) => {
    const now = performance.now()
    anchor.click()
    return [anchor.href, now]
  })
  const card = (await (await gallery.waitForFunction(readyAt)).jsonValue()) - clicked
  await gallery.close()
  const fresh = await browser.newPage(options)
  await fresh.goto(href, { waitUntil: 'commit' })
  const link = await (await fresh.waitForFunction(readyAt)).jsonValue()
  await fresh.close()
  return { card, link }
}
