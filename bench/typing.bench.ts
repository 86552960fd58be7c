// In the built page: from Enter to the first frame of a command, against the last release and after 99 others.
// Also the processor time of the page and its worker for an edit of one action, against a new line. Needs dist/.
import type { Locator, Page } from '@playwright/test'
import { withBrowser } from './browser.ts'
import { cpuClock } from './clicks.ts'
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

const ACTIONS = 20
const SETTLED = '[data-settled="true"]'
/** The page goes on working for a moment after it has drawn the result. */
const AFTERMATH_MS = 500

async function costOfEnter(page: Page, field: Locator, text: string): Promise<number> {
  const cpuTime = await cpuClock(page)
  await field.fill(text)
  await page.waitForTimeout(AFTERMATH_MS)
  const before = await cpuTime()
  await page.keyboard.press('Enter')
  await page.waitForTimeout(AFTERMATH_MS)
  await page.locator(SETTLED).waitFor()
  return (await cpuTime()) - before
}

/** The first action is edited, because all the others must then run again. */
async function editAgainstLine(page: Page): Promise<void> {
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true })
  const prompt = page.getByRole('textbox', { name: 'Command on W1' })
  for (let i = 1; i < ACTIONS; i++) await type(page)
  const [lines, edits]: number[][] = [[], []]
  for (let round = 0; round < SAMPLES; round++) {
    // The worker continues the run of the line before, as it does for a user who types.
    await type(page)
    lines.push(await costOfEnter(page, prompt, `echo line ${round} > main.c`))
    await button('Undo').click()
    await page.locator('.action-rows th button').first().click()
    edits.push(
      await costOfEnter(page, page.getByLabel('Line', { exact: true }), `echo ${round} > main.c`),
    )
    for (const _ of ['edit', 'line']) await button('Undo').click()
    await page.locator(SETTLED).waitFor()
  }
  const [line, edit] = [lines, edits].map(median)
  row('Processor time of a line and of an edit', `${line.toFixed(0)} and ${edit.toFixed(0)} ms`)
  limitedRatio('Editing one action of twenty against typing a line at their end', edit / line, 1.5)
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
    await editAgainstLine(await open(sites[0]))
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
