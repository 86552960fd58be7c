/** The built page: the size of the gallery's first load, and the time to open a lesson from a link. Needs dist/. */
import type { Browser } from '@playwright/test'
import { readyAt, withBrowser } from './browser.ts'
import { cpuClock } from './clicks.ts'
import { firstLoadBytes } from './first-load.ts'
import { baseSite } from './released-site.ts'
import { median, ratioRow, row } from './statistics.ts'

/** These are among the slowest to open. */
const SLOWEST = ['parallel-make', 'whole-system', 'raft-log', 'processor-pool', 'andrew-or-nfs']
const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
const PAGE = { viewport: { width: 1366, height: 768 } }

interface Sample {
  readonly ms: number
  readonly cpuMs: number
}

export default async function bench(): Promise<void> {
  const base = baseSite()
  await withBrowser(['dist', base.folder], async (browser, sites) => {
    row('First load of the gallery, gzip', `${(firstLoadBytes('dist') / 1000).toFixed(1)} KB`)
    const ids = process.env.SCENARIOS?.split(',') ?? SLOWEST
    const links = await Promise.all(sites.map((site) => linksOf(browser, site, ids)))
    const totals = sites.map(() => ({ ms: 0, cpuMs: 0 }))
    for (const [lesson, id] of ids.entries()) {
      const samples = sites.map((): Sample[] => [])
      for (let round = 0; round < ROUNDS; round++)
        for (const [i, own] of links.entries()) samples[i].push(await open(browser, own[lesson]))
      for (const [i, own] of samples.entries())
        for (const key of ['ms', 'cpuMs']) totals[i][key] += median(own.map((each) => each[key]))
      const [now, before] = samples.map((own) => Math.round(median(own.map(({ ms }) => ms))))
      row(`${id} from a link`, `${now} ms (${base.name}: ${before} ms)`)
    }
    const [now, before] = totals
    ratioRow(`These lessons from a link, against ${base.name}`, now.ms / before.ms)
    ratioRow(`Their processor time, against ${base.name}`, now.cpuMs / before.cpuMs)
  })
}

/** Each site has its own links, because a link names a revision. */
async function linksOf(browser: Browser, site: string, ids: readonly string[]): Promise<string[]> {
  const gallery = await browser.newPage(PAGE)
  await gallery.goto(site)
  await gallery.waitForSelector('a.scn')
  const links = await gallery.$$eval('a.scn', (cards: HTMLAnchorElement[]) =>
    Object.fromEntries(cards.map(({ id, href }) => [id, href])),
  )
  await gallery.close()
  const unknown = ids.find((id) => !links[`scn-${id}`])
  if (unknown !== undefined) throw new Error(`SCENARIOS: there is no lesson “${unknown}”.`)
  return ids.map((id) => links[`scn-${id}`])
}

/** A new page has an empty cache. */
async function open(browser: Browser, link: string): Promise<Sample> {
  const page = await browser.newPage(PAGE)
  const cpuTime = await cpuClock(page)
  await page.goto(link, { waitUntil: 'commit' })
  const ms = await (await page.waitForFunction(readyAt)).jsonValue()
  const cpuMs = await cpuTime()
  await page.close()
  return { ms, cpuMs }
}
