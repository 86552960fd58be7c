/**
 * All bytes that the host sends in the minute after a first link, with their headers and anything that is stored for offline use.
 * The reader presses nothing, and a relay limits the line to 1.6 Mb/s and 150 ms. `SCENARIOS=id,id` chooses other lessons, and
 * each takes a minute. Needs dist/.
 */
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { type AddressInfo, connect, createServer } from 'node:net'
import { pipeline } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser } from '@playwright/test'
import { readyAt, withBrowser } from './browser.ts'
import { linksOf, PAGE, SLOW_LINE } from './from-link.ts'
import { baseSite } from './released-site.ts'
import { limitedRatio, row } from './statistics.ts'

const LESSONS = ['two-phase-commit', 'paxos', 'whole-system']
const MINUTE_MS = 60_000

export default async function bench(): Promise<void> {
  const base = baseSite()
  for (const folder of ['dist', base.folder])
    if (!existsSync(`${folder}/sw.js`))
      throw new Error(`${folder} has no service worker, so it is not from “npm run build”.`)
  await withBrowser(['dist', base.folder], async (browser, sites) => {
    const ids = process.env.SCENARIOS?.split(',') ?? LESSONS
    const links = await Promise.all(sites.map((site) => linksOf(browser, site, ids)))
    for (const [lesson, id] of ids.entries()) {
      const [now, before] = await Promise.all(links.map((own) => kilobytesOf(browser, own[lesson])))
      row(`${id} in its first minute`, `${now} KB (${base.name}: ${before} KB)`)
      limitedRatio(`${id}: bytes against ${base.name}`, now / before, 0.25)
    }
  })
}

/** Chromium neither limits nor reports a service worker's requests with those of its page, so a relay stands in for the line. */
async function kilobytesOf(browser: Browser, link: string): Promise<number> {
  const url = new URL(link)
  const sitePort = Number(url.port)
  let bytes = 0
  let freeAt = 0
  async function* delay(requests: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const request of requests) yield await sleep(SLOW_LINE.latency, request)
  }
  async function* limit(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const chunk of chunks) {
      const now = performance.now()
      freeAt = Math.max(freeAt, now) + (1000 * chunk.length) / SLOW_LINE.downloadThroughput
      await sleep(freeAt - now)
      bytes += chunk.length
      yield chunk
    }
  }
  const relay = createServer({ noDelay: true }, (client) => {
    const site = connect(sitePort, url.hostname)
    // Closing the page cuts its connections, which is no failure.
    pipeline(client, delay, site, () => undefined)
    pipeline(site, limit, client, () => undefined)
  })
  await once(relay.listen(0, url.hostname).unref(), 'listening')
  url.port = String((relay.address() as AddressInfo).port)
  const page = await browser.newPage({ ...PAGE, reducedMotion: 'reduce' })
  const counted = sleep(MINUTE_MS).then(() => Math.round(bytes / 1000))
  await page.goto(url.href, { waitUntil: 'commit' })
  await page.waitForFunction(readyAt, null, { timeout: MINUTE_MS })
  await counted
  await page.close()
  relay.close()
  return counted
}
