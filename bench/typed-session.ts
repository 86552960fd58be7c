// A session of the whole system, or a scenario's text, in the built page.
import type { Browser, Page } from '@playwright/test'
import { rewind } from './first-frame.ts'

const LINE = 'echo x > main.c'
export const SETTLED = '[data-settled="true"]'
export const TEXT_EDITOR = 'The scenario’s lines'

async function openGallery(browser: Browser, site: string): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 768 },
    serviceWorkers: 'block',
    reducedMotion: 'reduce',
  })
  await page.goto(site)
  return page
}

/** Opens a scenario's text, or Python code if the file's `name` says so. */
export async function openText(
  browser: Browser,
  site: string,
  text: string,
  name = 'scenario.txt',
): Promise<Page> {
  const page = await openGallery(browser, site)
  const file = { name, mimeType: 'text/plain', buffer: Buffer.from(text) }
  await page.getByLabel('Open a scenario file').setInputFiles(file)
  await page.locator('.cm-content').waitFor()
  await page.locator(SETTLED).waitFor()
  return page
}

export async function openSession(browser: Browser, site: string): Promise<Page> {
  const page = await openGallery(browser, site)
  await page.locator('#scn-whole-system').click()
  await page.locator(SETTLED).waitFor()
  await rewind(page)
  return page
}

/** Types a line, and returns the time from Enter to its first frame. */
export async function type(page: Page): Promise<number> {
  await page.getByRole('textbox', { name: 'Command on W1' }).fill(LINE)
  return page.evaluate(async () => {
    const count = (): number => document.querySelectorAll('[role="log"] button').length
    const [before, start] = [count(), performance.now()]
    document.activeElement?.dispatchEvent(
      new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }),
    )
    while (count() === before) await new Promise(requestAnimationFrame)
    return performance.now() - start
  })
}
