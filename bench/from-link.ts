/** What the benchmarks that open a link have in common. */
import type { Browser } from '@playwright/test'

export const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
export const PAGE = { viewport: { width: 1366, height: 768 } }
/** 1.6 Mb/s, in bytes a second, and the round trip in ms. */
export const SLOW_LINE = {
  offline: false,
  downloadThroughput: 200_000,
  uploadThroughput: -1,
  latency: 150,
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
