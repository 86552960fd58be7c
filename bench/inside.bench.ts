/**
 * The processor time of the page and its workers from a press of Look inside in the whole system to the new picture, with reduced
 * motion. It is the mean of a transaction, a message and a frame, and is compared with a crash of F1 and with a longer session.
 * Needs dist/.
 */
import type { Browser, Locator, Page } from '@playwright/test'
import { withBrowser } from './browser.ts'
import { chooseMachine, cpuClock, READING_MS } from './clicks.ts'
import { openStep, rewind } from './first-frame.ts'
import { limitedRatio, median, row } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 5)
const LEVELS = 3

/** Runs in the page. With reduced motion, the first picture is also the last. */
async function pressAndWait(button: HTMLElement): Promise<void> {
  button.click()
  do await new Promise(requestAnimationFrame)
  while (document.querySelector('.story[aria-busy="true"]'))
}

async function costOf(page: Page, button: Locator): Promise<number> {
  const [cpuTime, element] = [await cpuClock(page), await button.elementHandle()]
  await page.waitForTimeout(READING_MS)
  const before = await cpuTime()
  await element.evaluate(pressAndWait)
  return (await cpuTime()) - before
}

async function sample(browser: Browser, site: string, builds: number) {
  const page = await openStep(browser, site, 'whole-system', 0)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await rewind(page)
  for (let i = 0; i < builds; i++) {
    await page.getByRole('textbox', { name: 'Command on W1' }).fill('make -B')
    await page.keyboard.press('Enter')
    await page.waitForSelector('[data-activity="shell"] [data-settled="true"]')
  }
  let lookMs = 0
  for (let i = 0; i < LEVELS; i++)
    lookMs += (await costOf(page, page.locator('.level-button').last())) / LEVELS
  await page.getByRole('navigation', { name: 'Levels' }).getByRole('button').first().click()
  const menu = await chooseMachine(page, 'F1')
  const faultMs = await costOf(page, menu.getByRole('button', { name: 'Crash it' }))
  await page.close()
  return { lookMs, faultMs }
}

export default async function bench(): Promise<void> {
  await withBrowser(['dist'], async (browser, [site]) => {
    const [short, long] = [[], []]
    for (let round = 0; round < ROUNDS; round++) {
      short.push(await sample(browser, site, 1))
      long.push(await sample(browser, site, 10))
    }
    const [look, late] = [short, long].map((all) => median(all.map(({ lookMs }) => lookMs)))
    row('Opening a level after one build', `${look.toFixed(0)} ms`)
    limitedRatio('Against showing a fault', look / median(short.map(({ faultMs }) => faultMs)), 0.5)
    limitedRatio('After ten builds, against after one', late / look, 2)
  })
}
