/**
 * From a click to the end of Check on Paxos in Python, of two protocols' crash maps and of two sweeps, against the last
 * release. The two sites alternate, each in a new page. Needs dist/.
 */
import type { Browser, Page } from '@playwright/test'
import { withBrowser } from './browser.ts'
import { READING_MS } from './clicks.ts'
import { PAGE } from './from-link.ts'
import { baseSite } from './released-site.ts'
import { detail, limitedRatio, median } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 5)
const RATIO_MAX = 1.05
/** Since 1.10.0, a protocol's map also tries the crashes between sends. */
const MAP_RATIO_MAX = 1.3

interface Task {
  readonly name: string
  readonly open: (page: Page, site: string) => Promise<unknown>
  readonly button: string
  /** The text that says that all runs are done. */
  readonly done: RegExp
  readonly ratioMax?: number
}

const openFile =
  (path: string): Task['open'] =>
  async (page, site) => {
    await page.goto(site)
    await page.getByLabel('Open a scenario file').setInputFiles(`src/testing/${path}`)
    await page.waitForSelector('[data-settled="true"]')
  }

const PAXOS = 'fixtures/paxos.py'

const crashMap = (name: string, path: string): Task => ({
  name: `The crash map of ${name}`,
  open: openFile(path),
  button: 'What if?',
  done: /^\d+ faults tried/,
  ratioMax: MAP_RATIO_MAX,
})

/** Each sweep has too many runs to start by itself. */
const sweep = (scenario: string, rest: string): Task => ({
  name: `A sweep of ${scenario}`,
  open: (page, site) => page.goto(`${site}#lab?view=sweep&scenario=${scenario}&${rest}`),
  button: 'Run this sweep',
  done: /All runs are done/,
})

const TASKS: readonly Task[] = [
  { name: 'Check', open: openFile(PAXOS), button: 'Check', done: /No violation in/ },
  crashMap('Paxos', PAXOS),
  // Of the users' protocols, this one gains the largest share of crashes between sends.
  crashMap('an echo wave', 'users-work/files/echo-wave.py'),
  sweep('program-load', 'switch=lossPercent&values=0..10/1&metric=loadMs&seeds=50'),
  sweep(
    'lost-reply',
    'switch=lossPercent&values=0..20/2&metric=exchangeMs&seeds=50&set=requests:20',
  ),
]

/** Runs in the page. */
async function clickAndWait(button: HTMLElement, done: RegExp): Promise<number> {
  const isDone = (): boolean =>
    [...document.querySelectorAll('[role="status"]')].some(({ textContent }) =>
      done.test(textContent),
    )
  if (isDone()) throw new Error('The work was done before the click.')
  const start = performance.now()
  button.click()
  while (!isDone()) await new Promise((resolve) => setTimeout(resolve, 10))
  return performance.now() - start
}

async function timeOf(browser: Browser, site: string, task: Task): Promise<number> {
  const page = await browser.newPage({ ...PAGE, reducedMotion: 'reduce' })
  await task.open(page, site)
  const button = page.getByRole('button', { name: task.button, exact: true })
  await button.hover()
  await page.waitForTimeout(READING_MS)
  const ms = await button.evaluate(clickAndWait, task.done)
  await page.close()
  return ms
}

export default async function bench(): Promise<void> {
  const base = baseSite()
  await withBrowser(['dist', base.folder], async (browser, [site, released]) => {
    for (const task of TASKS) {
      const [now, before]: number[][] = [[], []]
      for (let round = 0; round < ROUNDS; round++) {
        now.push(await timeOf(browser, site, task))
        before.push(await timeOf(browser, released, task))
      }
      detail(task.name, `${median(now).toFixed(0)} and ${median(before).toFixed(0)} ms`)
      limitedRatio(
        `${task.name}, against ${base.name}`,
        median(now) / median(before),
        task.ratioMax ?? RATIO_MAX,
      )
    }
  })
}
