/** The time to open lessons from a link, in turns with another build. */
import type { Browser } from '@playwright/test'
import { readyAt } from './browser.ts'
import { cpuClock } from './clicks.ts'
import { median, row } from './statistics.ts'

export const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
export const PAGE = { viewport: { width: 1366, height: 768 } }
/** 1.6 Mb/s, in bytes a second, and the round trip in ms. */
export const SLOW_LINE = {
  offline: false,
  downloadThroughput: 200_000,
  uploadThroughput: -1,
  latency: 150,
}

interface Sample {
  readonly ms: number
  readonly cpuMs: number
}

/** Prints each lesson's times, and returns the ratios of their sums. `baseName` is that of the second site. */
export async function compareOpenings(
  browser: Browser,
  sites: readonly string[],
  baseName: string,
  ids: readonly string[],
): Promise<Sample> {
  const links = await Promise.all(sites.map((site) => linksOf(browser, site, ids)))
  const totals = sites.map(() => ({ ms: 0, cpuMs: 0 }))
  for (const [lesson, id] of ids.entries()) {
    const samples = sites.map((): Sample[] => [])
    for (let round = 0; round < ROUNDS; round++)
      for (const [i, own] of links.entries()) samples[i].push(await open(browser, own[lesson]))
    for (const [i, own] of samples.entries())
      for (const key of ['ms', 'cpuMs']) totals[i][key] += median(own.map((each) => each[key]))
    const [now, before] = samples.map((own) => Math.round(median(own.map(({ ms }) => ms))))
    row(`${id} from a link`, `${now} ms (${baseName}: ${before} ms)`)
  }
  const [now, before] = totals
  return { ms: now.ms / before.ms, cpuMs: now.cpuMs / before.cpuMs }
}

/** Each site has its own links, because a link names a revision. */
export async function linksOf(
  browser: Browser,
  site: string,
  ids: readonly string[],
): Promise<string[]> {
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
