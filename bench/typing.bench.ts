// In the built page: from Enter to the first frame of a command, the 100th against the first. Needs dist/.
import type { Page } from '@playwright/test'
import { withBrowser } from './browser.ts'
import { median, row } from './statistics.ts'

const LINE = 'echo x > main.c'
const SAMPLES = 7

async function type(page: Page): Promise<number> {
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

export default async function bench(): Promise<void> {
  await withBrowser(['dist'], async (browser, [site]) => {
    const open = async (): Promise<Page> => {
      const page = await browser.newPage({
        viewport: { width: 1366, height: 768 },
        reducedMotion: 'reduce',
      })
      await page.goto(site)
      await page.locator('#scn-whole-system').click()
      await page.locator('[data-settled="true"]').waitFor()
      return page
    }
    const old = await open()
    for (let i = 1; i < 100; i++) await type(old)
    const pairs: number[][] = []
    for (let i = 0; i < SAMPLES; i++) {
      const fresh = await open()
      pairs.push([await type(fresh), await type(old)])
      await fresh.close()
    }
    const [first, late] = [0, 1].map((i) => median(pairs.map((pair) => pair[i])))
    row('From Enter to the first frame: first command', `${first.toFixed(0)} ms`)
    row('From Enter to the first frame: 100th command', `${late.toFixed(0)} ms`)
  })
}
