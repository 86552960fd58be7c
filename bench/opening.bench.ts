/**
 * The elapsed time from a click on a card to the first step's picture, for the lessons with the costliest first runs and the one
 * with the cheapest. The gallery simulates the lessons whose cards are in view, so a card is clicked both seen and, as only a
 * script can, unseen. `SCENARIOS=id,id` chooses other lessons, and `SCENARIOS=all` measures every one. Needs dist/.
 */
import type { Browser, Page } from '@playwright/test'
import { activeSteps } from '../src/scenario/document/story/active-steps.ts'
import { namedInputs, runOfStep } from '../src/scenario/document/story/pictures.ts'
import { library } from '../src/scenario/registry/catalogue.ts'
import { trial } from '../src/testing/runs/trial.ts'
import { readyAt, withBrowser } from './browser.ts'
import { cpuClock } from './clicks.ts'
import { cpuTime, median, ratioRow, row } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
/** The number of lessons on kernels, and of those in Python. */
const COSTLIEST = 2
/** The page is at rest when it takes no more than this much processor time in such a period. */
const REST = { cpuMs: 20, periodMs: 350 }

/** Opening every lesson in a new page takes many minutes, so they are chosen by the cost of their first runs. */
function chosenLessons(): string[] {
  const runs = library.map((document) => {
    const named = runOfStep(document, activeSteps(document)[0])
    const inputs = named === null ? {} : namedInputs(document, named)
    return { document, run: () => trial(document, inputs, 'everything', { derived: false }) }
  })
  // The first pass compiles the simulator.
  for (const { run } of runs) run()
  const sorted = runs
    .map(({ document, run }) => ({ ...document, ms: cpuTime(run) }))
    .sort((one, other) => one.ms - other.ms)
  const costliest = (isPython: boolean) =>
    sorted.filter(({ protocol }) => Boolean(protocol) === isPython).slice(-COSTLIEST)
  return [sorted[0], ...costliest(false), ...costliest(true)].map(({ id }) => id)
}

export default function bench(): Promise<void> {
  const { SCENARIOS } = process.env
  const all = library.map(({ id }) => id)
  const ids = SCENARIOS === 'all' ? all : (SCENARIOS?.split(',') ?? chosenLessons())
  const unknown = ids.find((id) => !all.includes(id))
  if (unknown !== undefined) throw new Error(`SCENARIOS: there is no lesson “${unknown}”.`)
  return withBrowser(['dist'], async (browser, [site]) => {
    const lessons: number[][] = []
    for (const id of ids) {
      const rounds: number[][] = []
      for (let round = 0; round < ROUNDS; round++)
        rounds.push([
          await openingMs(browser, site, id, true),
          await openingMs(browser, site, id, false),
        ])
      const times = [0, 1].map((i) => median(rounds.map((each) => each[i])))
      row(`${id}: seen, unseen`, `${times.map(Math.round).join(', ')} ms`)
      lessons.push(times)
    }
    const [seen, unseen] = [0, 1].map((i) => {
      const times = lessons.map((each) => each[i])
      return Math.max(...times) / Math.min(...times)
    })
    ratioRow('Slowest against lightest, card seen', seen)
    ratioRow('Slowest against lightest, card unseen', unseen)
  })
}

async function untilRest(page: Page): Promise<void> {
  const used = await cpuClock(page)
  for (let before = 0, now = await used(); now - before > REST.cpuMs; now = await used()) {
    before = now
    await page.waitForTimeout(REST.periodMs)
  }
}

async function openingMs(
  browser: Browser,
  site: string,
  id: string,
  isSeen: boolean,
): Promise<number> {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 768 },
    // The gallery's preview and the storing of the site would keep the page from resting.
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
  })
  await Promise.all([page.waitForEvent('worker'), page.goto(site)])
  const card = page.locator(`#scn-${id}`)
  if (isSeen) await card.scrollIntoViewIfNeeded()
  await untilRest(page)
  const clicked = await card.evaluate((anchor: HTMLElement) => {
    const now = performance.now()
    anchor.click()
    return now
  })
  const ready = await (await page.waitForFunction(readyAt)).jsonValue()
  await page.close()
  return ready - clicked
}
