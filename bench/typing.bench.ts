/**
 * In the built page: from Enter to the first frame of a command, against the last release and after 99 others. Then the longest
 * task of the main thread while a line of a scenario is typed, against a line of Python, in processor time. Needs dist/.
 */
import { readFileSync } from 'node:fs'
import type { Browser, Page } from '@playwright/test'
import { withBrowser } from './browser.ts'
import { baseSite } from './released-site.ts'
import { detail, limitedRatio, median, row } from './statistics.ts'
import { openSession, openText, SETTLED, type } from './typed-session.ts'

const SAMPLES = 7
/** The editors run a text only after a pause, so there is one after each word. */
const [KEY_MS, WORD_MS] = [100, 700]

/** It closes the page. */
async function longestTaskMs(browser: Browser, page: Page, line: string): Promise<number> {
  await page.locator('.cm-content').press('ControlOrMeta+End')
  const categories = ['disabled-by-default-devtools.timeline', 'devtools.timeline']
  await browser.startTracing(page, { categories })
  for (const word of line.split(/(?= )/)) {
    await page.keyboard.type(word, { delay: KEY_MS })
    await page.waitForTimeout(WORD_MS)
  }
  await page.locator(SETTLED).waitFor()
  const { traceEvents } = JSON.parse(String(await browser.stopTracing()))
  await page.close()
  const key = traceEvents.find(({ args }) => args?.data?.type === 'keydown')
  const tasks = traceEvents.filter(({ name, tid }) => name === 'RunTask' && tid === key.tid)
  return Math.max(...tasks.map(({ tdur = 0 }) => tdur)) / 1000
}

/** Both editors run Paxos. */
async function editors(browser: Browser, [site, released]: string[], name: string): Promise<void> {
  const [text, code] = ['texts/duelling-proposers.txt', 'paxos.py'].map((file) =>
    readFileSync(`src/testing/fixtures/${file}`, 'utf8'),
  )
  const times: number[][] = [[], []]
  for (let round = 0; round < SAMPLES; round++) {
    const scenario = await openText(browser, site, text)
    times[0].push(await longestTaskMs(browser, scenario, 'meanwhile crash P1'))
    const python = await openText(browser, released, code, 'paxos.py')
    times[1].push(await longestTaskMs(browser, python, 'RETRIES = 12'))
  }
  const [own, other] = times.map(median)
  detail('The longest task in the two editors', `${own.toFixed(0)} and ${other.toFixed(0)} ms`)
  limitedRatio(`Typing a scenario against typing Python in ${name}`, own / other, 1.5)
}

export default async function bench(): Promise<void> {
  const other = baseSite()
  await withBrowser(['dist', other.folder], async (browser, sites) => {
    const old = await openSession(browser, sites[0])
    for (let i = 1; i < 100; i++) await type(old)
    const times: number[][] = [[], [], []]
    for (let round = 0; round < SAMPLES; round++) {
      for (const [i, site] of sites.entries()) {
        const fresh = await openSession(browser, site)
        times[i].push(await type(fresh))
        await fresh.close()
      }
      times[2].push(await type(old))
    }
    const [first, released, late] = times.map(median)
    limitedRatio(`The first command against ${other.name}`, first / released, 1)
    row('From Enter to the first frame: first command', `${first.toFixed(0)} ms`)
    row('From Enter to the first frame: 100th command', `${late.toFixed(0)} ms`)
    await old.close()
    await editors(browser, sites, other.name)
  })
}
