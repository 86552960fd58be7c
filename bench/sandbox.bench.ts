/**
 * The elapsed time from a write in Raft's Sandbox, with five servers, to the first frame of the new run. It is measured at the
 * start, after five minutes with 30 writes, and at the limit of fifteen minutes with 200. An action continues a simulation that
 * trails the cursor, so a second action that follows at once has to wait for the whole run. Needs dist/.
 */
import type { Browser } from '@playwright/test'
import { LIMITS } from '../src/scenario/document/limits.ts'
import { withBrowser } from './browser.ts'
import { cpuClock } from './clicks.ts'
import { linkAfter, memoryOf, open, write } from './raft-sandbox.ts'
import { baseSite } from './released-site.ts'
import { detail, limitedRatio, median, row } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
/** The horizon is extended when twenty seconds are left, which is two seconds after Play. */
const EXTENSION = { secondsLeft: 22, playedMs: 15_000 }

interface Sample {
  readonly ms: number
  readonly cpuMs: number
  /** The elapsed time of a second write, which follows at once. */
  readonly againMs: number
  readonly pageMegabytes: number
  readonly workerMegabytes: number
}

async function sample(browser: Browser, link: string): Promise<Sample> {
  const page = await open(browser, link)
  const [pageMegabytes, workerMegabytes] = await memoryOf(page)
  const cpuTime = await cpuClock(page)
  const before = await cpuTime()
  const ms = await write(page)
  const cpuMs = (await cpuTime()) - before
  const againMs = await write(page)
  await page.close()
  return { ms, cpuMs, againMs, pageMegabytes, workerMegabytes }
}

/** The intervals between the frames of a running Sandbox, during which its horizon is extended. */
async function framesWhileExtending(browser: Browser, link: string): Promise<number[]> {
  const page = await open(browser, link)
  const [horizon] = link.match(/horizon=\d+/)
  await page.getByRole('button', { name: /^Play$/ }).click()
  const times = await page.evaluate(async (playedMs) => {
    const all = [await new Promise(requestAnimationFrame)]
    while (all.at(-1) < all[0] + playedMs) all.push(await new Promise(requestAnimationFrame))
    return all
  }, EXTENSION.playedMs)
  await page.getByRole('button', { name: 'Pause' }).click()
  await page.waitForURL(({ hash }) => !hash.includes(horizon))
  await page.close()
  return times.slice(1).map((time, i) => time - times[i])
}

export default async function bench(): Promise<void> {
  const other = baseSite()
  await withBrowser(['dist', other.folder], async (browser, [site, base]) => {
    const links = [
      base + linkAfter(0, 0),
      site + linkAfter(0, 0),
      site + linkAfter(300, 30),
      site + linkAfter(LIMITS.sandboxSeconds - 1, LIMITS.actions - 2),
    ]
    const samples = links.map((): Sample[] => [])
    for (let round = 0; round < ROUNDS; round++)
      for (const [i, link] of links.entries()) samples[i].push(await sample(browser, link))
    const medians = (key: keyof Sample): number[] =>
      samples.map((each) => Math.round(median(each.map((one) => one[key]))))
    const listed = (key: keyof Sample, unit: string): string =>
      `${medians(key).slice(1).join(', ')} ${unit}`
    const [released, first, later] = medians('ms')
    limitedRatio(`The first write against ${other.name}`, first / released, 1)
    limitedRatio('A write after five minutes and 30 actions against the first', later / first, 2)
    row('A write at the start, after five minutes and at the limit', listed('ms', 'ms'))
    detail('Its processor time', listed('cpuMs', 'ms'))
    row('A second write that follows at once', listed('againMs', 'ms'))
    row('Memory of the page', listed('pageMegabytes', 'MB'))
    row('Memory of the worker', listed('workerMegabytes', 'MB'))
    const extending = site + linkAfter(450, 30, 300, EXTENSION.secondsLeft)
    const frames = await framesWhileExtending(browser, extending)
    const [usual, longest] = [median(frames), Math.max(...frames)].map(Math.round)
    row('Median and longest frame while the horizon is extended', `${usual}, ${longest} ms`)
  })
}
