/** The first crash after a link has rested on the slow line, from the key that opens the menu to the frame that shows the crash. */
import type { Browser, ElementHandle, Page } from '@playwright/test'
import { readyAt } from './browser.ts'
import { clickAndWait } from './first-frame.ts'
import { PAGE, ROUNDS, SLOW_LINE } from './from-link.ts'
import { median } from './statistics.ts'

export const CRASHED = { lesson: 'two-phase-commit', machine: 'P2' }
const REST_MS = 3000

/** It looks once a frame. A locator looks less and less often, which would round the time up. */
async function menuButton(page: Page, start: string): Promise<ElementHandle<HTMLElement>> {
  const found = await page.waitForFunction(
    (text) =>
      [...document.querySelectorAll<HTMLElement>('[role="dialog"] button')].find(
        ({ textContent }) => textContent.startsWith(text),
      ),
    start,
  )
  return found.asElement()
}

async function crashMs(browser: Browser, link: string): Promise<number> {
  const page = await browser.newPage(PAGE)
  const session = await page.context().newCDPSession(page)
  await session.send('Network.enable')
  await session.send('Network.emulateNetworkConditions', SLOW_LINE)
  await page.goto(link, { waitUntil: 'commit' })
  await page.waitForFunction(readyAt, null, { timeout: 120_000 })
  await page.waitForTimeout(REST_MS)
  const start = performance.now()
  await page.keyboard.press('x')
  await (await menuButton(page, CRASHED.machine)).evaluate((button) => button.click())
  await (await menuButton(page, 'Crash it')).evaluate(clickAndWait)
  const ms = performance.now() - start
  await page.close()
  return ms
}

/** Opens the links in turn, and returns the median of each. */
export async function firstCrashes(browser: Browser, links: readonly string[]): Promise<number[]> {
  const samples = links.map((): number[] => [])
  for (let round = 0; round < ROUNDS; round++)
    for (const [i, link] of links.entries()) samples[i].push(await crashMs(browser, link))
  return samples.map(median)
}
