// In the built page: from Enter to the first frame of a command, against the last release and after 99 others. Needs dist/.
import type { Page } from '@playwright/test'
import { withBrowser } from './browser.ts'
import { rewind } from './first-frame.ts'
import { baseSite } from './released-site.ts'
import { limitedRatio, median, row } from './statistics.ts'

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
  const other = baseSite()
  await withBrowser(['dist', other.folder], async (browser, sites) => {
    const open = async (site: string): Promise<Page> => {
      const page = await browser.newPage({
        viewport: { width: 1366, height: 768 },
        serviceWorkers: 'block',
        reducedMotion: 'reduce',
      })
      await page.goto(site)
      await page.locator('#scn-whole-system').click()
      await page.locator('[data-settled="true"]').waitFor()
      await rewind(page)
      return page
    }
    const old = await open(sites[0])
    for (let i = 1; i < 100; i++) await type(old)
    const times: number[][] = [[], [], []]
    for (let round = 0; round < SAMPLES; round++) {
      for (const [i, site] of sites.entries()) {
        const fresh = await open(site)
        times[i].push(await type(fresh))
        await fresh.close()
      }
      times[2].push(await type(old))
    }
    const [first, released, late] = times.map(median)
    limitedRatio(`The first command against ${other.name}`, first / released, 1)
    row('From Enter to the first frame: first command', `${first.toFixed(0)} ms`)
    row('From Enter to the first frame: 100th command', `${late.toFixed(0)} ms`)
  })
}
