/** A write in Raft's Sandbox: the first against the last release's, and later ones against the first. Needs dist/. */
import type { Browser } from '@playwright/test'
import { LIMITS } from '../src/document/limits.ts'
import { formatPreset } from '../src/share/preset.ts'
import { signed } from '../src/share/signed.ts'
import { withBrowser } from './browser.ts'
import { cpuClock, READING_MS } from './clicks.ts'
import { baseSite } from './released-site.ts'
import { limitedRatio, median, row } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
/** The Sandbox as its lesson declares it. The last release had neither its slow network nor its pace. */
const SANDBOX = { values: { network: 'slow', skipPending: 'on' }, readyMs: 310, paceMs: 15 }

interface Sample {
  readonly cpuMs: number
  readonly megabytes: number
}

function linkAt(ms: number, values: object, writes: readonly number[] = []): string {
  const raw = {
    scenario: 'raft-log@3',
    switches: { byHand: 'on', servers: '5', ...values },
    do: writes.map((at, i) => `${Math.round(at)}ms:call:C1:write ${i + 1}`),
    ...(writes.length > 0 && { horizon: Math.round(ms * 1e6) }),
    t: Math.round(ms * 1e6),
  }
  return signed(`p.${formatPreset(raw)}`)
}

/** The Sandbox after so many seconds of watching, with evenly spread writes. */
function linkAfter(seconds: number, count: number): string {
  const { values, readyMs, paceMs } = SANDBOX
  const writes = Array.from({ length: count }, (_, i) => readyMs + (i * seconds * paceMs) / count)
  return linkAt(readyMs + seconds * paceMs, values, writes)
}

async function write(browser: Browser, link: string): Promise<Sample> {
  const viewport = { width: 1366, height: 768 }
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' })
  page.setDefaultTimeout(120_000)
  await page.goto(link)
  await page.waitForSelector('[data-settled="true"]')
  await page.waitForTimeout(READING_MS)
  const button = await page.getByRole('button', { name: /^(C1: )?Write x/ }).elementHandle()
  const cpuTime = await cpuClock(page)
  const before = await cpuTime()
  await button.evaluate(async (each: HTMLElement) => {
    each.click()
    do await new Promise(requestAnimationFrame)
    while (document.querySelector('.story[aria-busy="true"]'))
  })
  const cpuMs = (await cpuTime()) - before
  const session = await page.context().newCDPSession(page)
  await session.send('HeapProfiler.collectGarbage')
  const { usedSize, backingStorageSize } = await session.send('Runtime.getHeapUsage')
  await page.close()
  return { cpuMs, megabytes: (usedSize + backingStorageSize) / 1e6 }
}

export default async function bench(): Promise<void> {
  const other = baseSite()
  await withBrowser(['dist', other.folder], async (browser, [site, base]) => {
    const links = [
      base + linkAt(SANDBOX.readyMs, {}),
      site + linkAfter(0, 0),
      site + linkAfter(300, 30),
      site + linkAfter(LIMITS.sandboxSeconds - 1, LIMITS.actions - 1),
    ]
    const samples = links.map((): Sample[] => [])
    for (let round = 0; round < ROUNDS; round++)
      for (const [i, link] of links.entries()) samples[i].push(await write(browser, link))
    const medians = (key: keyof Sample): number[] =>
      samples.map((each) => Math.round(median(each.map((sample) => sample[key]))))
    const [released, first, later, last] = medians('cpuMs')
    limitedRatio(`The first write against ${other.name}`, first / released, 1)
    limitedRatio('A write after five minutes and 30 actions against the first', later / first, 2)
    row('CPU ms at the start, after five minutes and at the limit', [first, later, last].join(', '))
    row('MB at the same three instants', medians('megabytes').slice(1).join(', '))
  })
}
