/** A write in Raft's Sandbox: the first against the last release's, and later ones against the first. Needs dist/. */
import type { Browser, CDPSession, Page } from '@playwright/test'
import { LIMITS } from '../src/document/limits.ts'
import { formatPreset } from '../src/share/preset.ts'
import { signed } from '../src/share/signed.ts'
import { withBrowser } from './browser.ts'
import { cpuClock, READING_MS } from './clicks.ts'
import { baseSite } from './released-site.ts'
import { detail, limitedRatio, median, ratioRow, row } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
/** The Sandbox as its lesson declares it. */
const SANDBOX = { values: { network: 'slow', skipPending: 'on' }, readyMs: 310, paceMs: 15 }
/** A page that uses less processor time than this in `READING_MS` has finished its work in the background. */
const IDLE_CPU_MS = 30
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

function linkTo(values: object, rest: object): string {
  const switches = { byHand: 'on', servers: '5', ...values }
  return signed(`p.${formatPreset({ scenario: 'raft-log@3', switches, do: [], ...rest })}`)
}

const msAfter = (seconds: number): number => Math.round(SANDBOX.readyMs + seconds * SANDBOX.paceMs)

/** The Sandbox after so many seconds of watching, with writes spread evenly over the first `busySeconds`. */
function linkAfter(seconds: number, count: number, busySeconds = seconds, secondsLeft = 0): string {
  const write = (_: unknown, i: number): string =>
    `${msAfter((i * busySeconds) / count)}ms:call:C1:write ${i + 1}`
  return linkTo(SANDBOX.values, {
    do: Array.from({ length: count }, write),
    ...(count > 0 && { horizon: msAfter(seconds + secondsLeft) * 1e6 }),
    t: msAfter(seconds) * 1e6,
  })
}

/** Opens a link, and waits until the worker has caught up with the cursor, as it has for a user who was watching. */
async function open(browser: Browser, link: string): Promise<Page> {
  const viewport = { width: 1366, height: 768 }
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' })
  page.setDefaultTimeout(120_000)
  await page.goto(link)
  await page.waitForSelector('[data-settled="true"]')
  const cpuTime = await cpuClock(page)
  for (let before = 0; (await cpuTime()) - before > IDLE_CPU_MS; ) {
    before = await cpuTime()
    await page.waitForTimeout(READING_MS)
  }
  return page
}

const write = (page: Page): Promise<number> =>
  page.getByRole('button', { name: /^Write x/ }).evaluate(async (button: HTMLElement) => {
    const start = performance.now()
    button.click()
    do await new Promise(requestAnimationFrame)
    while (document.querySelector('.story[aria-busy="true"]'))
    return performance.now() - start
  })

type Send = (method: 'HeapProfiler.collectGarbage' | 'Runtime.getHeapUsage') => Promise<object>

async function megabytes(send: Send): Promise<number> {
  await send('HeapProfiler.collectGarbage')
  const usage = (await send('Runtime.getHeapUsage')) as Record<string, number>
  return (usage.usedSize + usage.backingStorageSize) / 1e6
}

/** Playwright opens no session for a worker, so the page's session passes the commands on. */
async function workersMegabytes(session: CDPSession): Promise<number> {
  const { targetInfos } = await session.send('Target.getTargets')
  let [sum, lastId] = [0, 0]
  for (const { targetId } of targetInfos.filter(({ type }) => type === 'worker')) {
    const { sessionId } = await session.send('Target.attachToTarget', { targetId })
    sum += await megabytes(async (method) => {
      const id = ++lastId
      const reply = new Promise<object>((resolve, reject) =>
        session.on('Target.receivedMessageFromTarget', ({ message }) => {
          const { id: answered, result, error } = JSON.parse(message)
          if (answered === id) error ? reject(new Error(error.message)) : resolve(result)
        }),
      )
      const message = JSON.stringify({ id, method })
      await session.send('Target.sendMessageToTarget', { sessionId, message })
      return reply
    })
  }
  return sum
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

/** The memory of the page and of its workers, after a garbage collection. */
async function memoryOf(page: Page): Promise<[page: number, workers: number]> {
  const session = await page.context().newCDPSession(page)
  return [await megabytes((method) => session.send(method)), await workersMegabytes(session)]
}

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
  await page.getByText(`x = ${LIMITS.actions + 1}`).waitFor()
  const [played, link] = [await memoryOf(page), page.url()]
  await page.close()
  const reopened = await open(browser, link)
  const linked = await memoryOf(reopened)
  await reopened.close()
  const listed = (sizes: readonly number[]): string => `${sizes.map(Math.round).join(', ')} MB`
  row(`Page and worker after ${LIMITS.actions} writes with the clock running`, listed(played))
  row('Page and worker when that run is opened from its link', listed(linked))
  limitedRatio('Memory of the played page against the linked one', played[0] / linked[0], 3)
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
    ratioRow(`The first write against ${other.name}`, first / released)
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
    await memoryAfterPlaying(browser, site)
  })
}
