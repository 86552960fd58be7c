/** From a click on a crash to the first frame that shows it. */
import type { Browser, Page } from '@playwright/test'
import { chooseMachine, cpuClock, READING_MS } from './clicks.ts'

const SETTLED = '[data-settled="true"]'

export interface Sample {
  readonly ms: number
  /** Of the page and its workers, which depends less on other load. */
  readonly cpuMs: number
}

/** Opens a lesson in a new page, and presses Next a number of times. */
export async function openStep(
  browser: Browser,
  site: string,
  id: string,
  presses: number,
): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 768 },
    reducedMotion: 'reduce',
    // Storing the site would count as the click's processor time.
    serviceWorkers: 'block',
  })
  page.setDefaultTimeout(120_000)
  await page.goto(site)
  await page.locator(`#scn-${id}`).press('Enter')
  await page.waitForSelector(SETTLED)
  for (let press = 0; press < presses; press++) await page.keyboard.press('PageDown')
  await page.waitForSelector(SETTLED)
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  return page
}

/** Goes back to 0 ms, where a typed line finds the machines idle. */
export const rewind = (page: Page): Promise<void> =>
  page.getByRole('slider', { name: 'Position in the run' }).fill('0')

export async function firstFrame(
  browser: Browser,
  site: string,
  [id, presses, machine]: readonly [string, number, string],
): Promise<Sample> {
  const page = await openStep(browser, site, id, presses)
  const dialog = await chooseMachine(page, machine)
  await page.waitForTimeout(READING_MS)
  const cpuTime = await cpuClock(page)
  const button = await dialog.getByRole('button', { name: 'Crash it' }).elementHandle()
  const before = await cpuTime()
  const ms = await button.evaluate(clickAndWait)
  const cpuMs = (await cpuTime()) - before
  await page.close()
  return { ms, cpuMs }
}

/** Runs in the page. */
export async function clickAndWait(button: HTMLElement): Promise<number> {
  const crashes = (): number =>
    document.querySelector('svg[data-highlights]')?.textContent.match(/crashed/g)?.length ?? 0
  const before = crashes()
  const start = performance.now()
  button.click()
  while (crashes() <= before) {
    if (performance.now() - start > 20_000) throw new Error('The crash is never drawn.')
    await new Promise(requestAnimationFrame)
  }
  return performance.now() - start
}
