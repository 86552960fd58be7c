/**
 * The bytes and the time from a link to its first page, on a slow line and on a fast one. On the fast line, most of the time
 * goes to starting the simulator, simulating the whole run and describing it. A link of 1.0.0 also has to be upgraded. The last row
 * compares the first question of a new round of practice with its lesson's first step, on the fast line. Needs dist/.
 */
import { readFileSync } from 'node:fs'
import type { Browser } from '@playwright/test'
import { encodeLink } from '../src/sharing/links/link.ts'
import { USUAL_VIEW } from '../src/sharing/links/state.ts'
import { resolvedText } from '../src/testing/runs/resolved-text.ts'
import { linkToPractice } from '../src/ui/store/links/plain-links.ts'
import { readyAt, withBrowser } from './browser.ts'
import { CRASHED, firstCrashes } from './first-crash.ts'
import { firstLoadBytes } from './first-load.ts'
import { linksOf, PAGE, ROUNDS, SLOW_LINE } from './from-link.ts'
import { baseSite } from './released-site.ts'
import { detail, limitedRatio, median, releaseRatio, row } from './statistics.ts'
import { openText, SETTLED } from './typed-session.ts'

const LESSONS = ['two-phase-commit', 'paxos', 'whole-system']
const PRACTISED = { id: 'two-phase-commit', revision: 3 }
const CRASH_LIMIT = 1.1
const FAST_LIMIT = 1
const BYTES_LIMIT = 1.01
const TEXTS = ['lost-reply', 'duelling-proposers', 'updates-in-transactions']
const SCENARIO_BYTES_LIMIT = 1.03
const LATE_FILES_MS = 2000
/** The step “promise” of two-phase commit, by the run and the instant that it had in 1.0.0. */
const OLD_LINK =
  '#s=1p.two-phase-commit@1!t=59421242.9!sel=P1.participant!pace=broken!print=ab1f.5bdb.mjn129'
const OLD_LINK_LIMIT = 1.2

type Line = 'slow' | 'fast'
interface Sample {
  readonly ms: number
  /** Until the first picture and caption, which may be a still's. */
  readonly pictureMs: number
  readonly bytes: number
}

export default async function bench(): Promise<void> {
  const base = baseSite()
  await withBrowser(['dist', base.folder], async (browser, sites) => {
    row('First load of the gallery, gzip', `${(firstLoadBytes('dist') / 1000).toFixed(1)} KB`)
    const ids = process.env.SCENARIOS?.split(',') ?? LESSONS
    const links = await Promise.all(sites.map((site) => linksOf(browser, site, ids)))
    for (const [lesson, id] of ids.entries()) {
      const both = links.map((own) => own[lesson])
      const [now, before] = await inTurn(browser, both, 'slow')
      row(`${id} on the slow line`, written(now))
      detail(`${id} in ${base.name}`, written(before))
      releaseRatio(`${id}: bytes against ${base.name}`, now.bytes / before.bytes, BYTES_LIMIT)
      detail(`${id}: time against ${base.name}`, `${(now.ms / before.ms).toFixed(2)}×`)
      row(`${id}: picture and caption on the slow line`, `${now.pictureMs.toFixed(0)} ms`)
      const [fast, fastBefore] = await inTurn(browser, both, 'fast')
      releaseRatio(
        `${id}: time on a fast line against ${base.name}`,
        fast.ms / fastBefore.ms,
        FAST_LIMIT,
      )
    }
    await studentsLinks(browser, sites, base.name)
    const crashed = await Promise.all(sites.map((site) => linksOf(browser, site, [CRASHED.lesson])))
    const [crash, crashBefore] = await firstCrashes(browser, crashed.flat())
    detail('The first crash', `${crash.toFixed(0)} ms (${base.name}: ${crashBefore.toFixed(0)} ms)`)
    releaseRatio(`The first crash against ${base.name}`, crash / crashBefore, CRASH_LIMIT)
    const oldLinks = sites.map((site) => site + OLD_LINK)
    for (const line of ['slow', 'fast'] as const) {
      const [now, before] = await inTurn(browser, oldLinks, line)
      const name = `A link of 1.0.0 on the ${line} line`
      detail(name, `${written(now)} (${base.name}: ${written(before)})`)
      releaseRatio(`${name}: time against ${base.name}`, now.ms / before.ms, OLD_LINK_LIMIT)
    }
    const [lesson] = await linksOf(browser, sites[0], [PRACTISED.id])
    const pair = [sites[0] + linkToPractice(PRACTISED), lesson]
    // A download that both share would hide the difference.
    const [question, opening] = await inTurn(browser, pair, 'fast')
    limitedRatio('The first question of practice against its lesson', question.ms / opening.ms, 2)
  })
}

/** A student's link to a scenario, against the same run as a Sandbox of the other site. */
async function studentsLinks(browser: Browser, sites: string[], name: string): Promise<void> {
  for (const file of TEXTS) {
    const text = readFileSync(`src/testing/fixtures/texts/${file}.txt`, 'utf8')
    const page = await openText(browser, sites[0], text.replace(/^compare .*/m, ''))
    await page.getByRole('button', { name: 'Share', exact: true }).click()
    const link = await page.getByLabel('The link', { exact: true }).inputValue()
    await page.close()
    const [{ inputs, endNs }] = (await resolvedText(text)).runs
    const [cursor, view] = [{ time: endNs, ordinal: -1 }, USUAL_VIEW]
    const sandbox = encodeLink({ inputs, cursor, view, selection: null, showsAccount: false })
    const [now, before] = [
      await allBytes(browser, link),
      await allBytes(browser, sites[1] + sandbox),
    ]
    detail(`The scenario ${file}, and its Sandbox`, `${now} and ${before} bytes`)
    releaseRatio(`The scenario ${file}: bytes against ${name}`, now / before, SCENARIO_BYTES_LIMIT)
  }
}

/** The list of actions arrives after the first picture, so everything counts until the page is at rest. */
async function allBytes(browser: Browser, link: string): Promise<number> {
  const page = await browser.newPage({ ...PAGE, serviceWorkers: 'block' })
  await page.goto(link)
  await page.locator(SETTLED).waitFor()
  await page.waitForTimeout(LATE_FILES_MS)
  const bytes = await page.evaluate(bytesUntil, Infinity)
  await page.close()
  return bytes
}

const written = ({ ms, bytes }: Sample): string =>
  `${(bytes / 1000).toFixed(1)} KB in ${(ms / 1000).toFixed(1)} s`

/** Opens the links in turn, and returns the medians of each. */
async function inTurn(browser: Browser, links: readonly string[], line: Line): Promise<Sample[]> {
  const samples = links.map((): Sample[] => [])
  for (let round = 0; round < ROUNDS; round++)
    for (const [i, link] of links.entries()) samples[i].push(await open(browser, link, line))
  return samples.map((own) => ({
    ms: median(own.map(({ ms }) => ms)),
    pictureMs: median(own.map(({ pictureMs }) => pictureMs)),
    bytes: median(own.map(({ bytes }) => bytes)),
  }))
}

/** Runs in the page, once a frame: the time, if a still or the live page shows a picture. */
const pictureAt = (): number | false =>
  document.querySelector('.still:not([hidden]), main svg text') !== null && performance.now()

/** Runs in the page: the bytes of all files that had arrived by then, with their headers. */
function bytesUntil(ms: number): number {
  const files = ['navigation', 'resource'].flatMap((type) => performance.getEntriesByType(type))
  return (files as PerformanceResourceTiming[])
    .filter(({ responseEnd }) => responseEnd <= ms)
    .reduce((sum, { transferSize }) => sum + transferSize, 0)
}

/** A new page has an empty cache, and Vite's server compresses with gzip. */
async function open(browser: Browser, link: string, line: Line): Promise<Sample> {
  const page = await browser.newPage(PAGE)
  if (line === 'slow') {
    const session = await page.context().newCDPSession(page)
    await session.send('Network.enable')
    await session.send('Network.emulateNetworkConditions', SLOW_LINE)
  }
  await page.goto(link, { waitUntil: 'commit' })
  const timeOf = async (moment: () => number | false): Promise<number> =>
    Number(await (await page.waitForFunction(moment, null, { timeout: 120_000 })).jsonValue())
  const pictureMs = await timeOf(pictureAt)
  const ms = await timeOf(readyAt)
  const bytes = await page.evaluate(bytesUntil, ms)
  await page.close()
  return { ms, pictureMs, bytes }
}
