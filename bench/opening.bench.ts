/**
 * The elapsed time from a click on a card to the first step's picture, beside the last release. The gallery prepares the lessons
 * whose cards are in view, so a card is clicked both seen and, as only a script can, unseen. Each click has a new page.
 * `SCENARIOS=id,id` chooses other lessons than the heavy ones, and `CARD=seen` or `CARD=unseen` only that click.
 * `SCENARIOS=all` takes every lesson, by default unseen, where less is gained. It repeats only the heavy lessons and those that
 * are not clearly faster. Needs dist/, which like the release's should have no thumbnails.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser, Page } from '@playwright/test'
import { library } from '../src/scenario/registry/catalogue.ts'
import { readyAt, withBrowser } from './browser.ts'
import { baseSite } from './released-site.ts'
import { detail, median, quantile, releaseRatio } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
const HEAVY = ['raft-log', 'raft-election', 'paxos', 'primary-backup', 'file-server-cache']
const LIMIT = 0.5
const CLEARLY_FASTER = 0.9
/** The browser is at rest when all its processes together take no more than this much processor time in such a period. */
const REST = { cpuMs: 10, periodMs: 120 }
/** A gallery that has just come to rest may still be waiting this long to begin a run. */
const LAST_TIMER_MS = 600

const { SCENARIOS, CARD = SCENARIOS === 'all' ? 'unseen' : undefined } = process.env
const CARDS = (['seen', 'unseen'] as const).filter((card) => !CARD || card === CARD)
type Card = (typeof CARDS)[number]
/** The times of this build and of its base, ms. */
type Round = Record<Card, number[]>

export default function bench(): Promise<void> {
  if (CARDS.length === 0) throw new Error('CARD is either “seen” or “unseen”.')
  const all = library.map(({ id }) => id)
  const isAll = SCENARIOS === 'all'
  const ids = isAll ? all : (SCENARIOS?.split(',') ?? HEAVY)
  const unknown = ids.find((id) => !all.includes(id))
  if (unknown !== undefined) throw new Error(`SCENARIOS: there is no lesson “${unknown}”.`)
  const base = baseSite()
  return withBrowser(['dist', base.folder], async (browser, sites) => {
    const lessons = new Map<string, Round[]>()
    let turn = 0
    for (const id of ids) {
      const rounds: Round[] = []
      const isSettled = (): boolean =>
        isAll && !HEAVY.includes(id) && worstRatio(rounds) < CLEARLY_FASTER
      do rounds.push(await timeRound(browser, sites, id, turn++ % 2 === 1))
      while (rounds.length < ROUNDS && !isSettled())
      for (const card of CARDS) {
        const times = timesOf(rounds, card).map(Math.round).join(', ')
        detail(
          `${id}, ${card}: now, ${base.name}`,
          `${times} ms ${ratioOf(rounds, card).toFixed(2)}×`,
        )
      }
      lessons.set(id, rounds)
    }
    report(lessons, base.name)
  })
}

const timesOf = (rounds: readonly Round[], card: Card): number[] =>
  [0, 1].map((site) => median(rounds.map((round) => round[card][site])))

function ratioOf(rounds: readonly Round[], card: Card): number {
  const [now, before] = timesOf(rounds, card)
  return now / before
}

const worstRatio = (rounds: readonly Round[]): number =>
  Math.max(...CARDS.map((card) => ratioOf(rounds, card)))

function report(lessons: ReadonlyMap<string, readonly Round[]>, baseName: string): void {
  for (const card of CARDS) {
    for (const id of HEAVY.filter((each) => lessons.has(each)))
      releaseRatio(`${id}, ${card}, against ${baseName}`, ratioOf(lessons.get(id), card), LIMIT)
    const ratios = [...lessons.values()].map((rounds) => ratioOf(rounds, card))
    detail(`The median of ${lessons.size} lessons, ${card}`, `${median(ratios).toFixed(2)}×`)
  }
  const repeats = [...lessons.values()].flatMap((rounds) =>
    rounds.slice(1).flatMap((round, i) => CARDS.map((card) => round[card][1] / rounds[i][card][1])),
  )
  if (repeats.length === 0) return
  const noise = quantile(
    repeats.map((ratio) => Math.max(ratio, 1 / ratio)),
    0.9,
  )
  detail(`Noise: 9 in 10 repeats of ${baseName} are within`, `${noise.toFixed(2)}×`)
  const [[id, rounds]] = [...lessons].sort(([, a], [, b]) => worstRatio(b) - worstRatio(a))
  releaseRatio(`The highest ratio, of ${id}`, worstRatio(rounds), noise)
}

/** The galleries of a round load together, because that is mostly waiting. All others are at rest while one is clicked. */
async function timeRound(
  browser: Browser,
  sites: readonly string[],
  id: string,
  isBaseFirst: boolean,
): Promise<Round> {
  const clicks = CARDS.flatMap((card) => sites.map((_, site) => ({ card, site })))
  if (isBaseFirst) clicks.reverse()
  const pages = await Promise.all(
    clicks.map(({ card, site }) => openGallery(browser, sites[site], id, card)),
  )
  await untilRest(browser)
  await sleep(LAST_TIMER_MS)
  const round: Round = { seen: [], unseen: [] }
  for (const [i, { card, site }] of clicks.entries()) {
    await untilRest(browser)
    round[card][site] = await openingMs(pages[i], id)
    await pages[i].close()
  }
  return round
}

async function openGallery(browser: Browser, site: string, id: string, card: Card): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 768 },
    // The gallery's preview and the storing of the site would keep the page from resting.
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
  })
  await Promise.all([page.waitForEvent('worker'), page.goto(site)])
  await page.waitForFunction(
    ([name, isSeen]) => {
      const anchor = document.getElementById(name)
      if (isSeen) anchor?.scrollIntoView({ block: 'center' })
      return anchor !== null
    },
    [`scn-${id}`, card === 'seen'] as const,
  )
  return page
}

async function untilRest(browser: Browser): Promise<void> {
  const session = await browser.newBrowserCDPSession()
  const usedMs = async (): Promise<number> => {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo')
    return Math.round(1000 * processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0))
  }
  let [before, now] = [0, await usedMs()]
  // The sum falls when the process of a closed page ends.
  while (Math.abs(now - before) > REST.cpuMs) {
    await sleep(REST.periodMs)
    ;[before, now] = [now, await usedMs()]
  }
  await session.detach()
}

/** The page clicks and watches in one call, because a second would arrive after a quick lesson has opened. */
async function openingMs(page: Page, id: string): Promise<number> {
  const ready = await page.evaluateHandle<typeof readyAt>(`(${readyAt})`)
  return page.evaluate(
    async ([name, timeIfReady]) => {
      const clicked = performance.now()
      document.getElementById(name).click()
      for (;;) {
        await new Promise(requestAnimationFrame)
        const now = timeIfReady()
        if (now) return now - clicked
      }
    },
    [`scn-${id}`, ready] as const,
  )
}
