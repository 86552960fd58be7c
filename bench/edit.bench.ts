// The processor time of the page and its worker for an edit of one action of twenty, against a line at their end. Needs dist/.
import type { Locator, Page } from '@playwright/test'
import { withBrowser } from './browser.ts'
import { cpuClock } from './clicks.ts'
import { limitedRatio, median, row } from './statistics.ts'
import { openSession, SETTLED, type } from './typed-session.ts'

const SAMPLES = 7
const ACTIONS = 20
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
    const time = page.getByLabel('Time', { exact: true })
    const ms = Number.parseFloat(await time.inputValue())
    edits.push(await costOfEnter(page, time, `${(ms + (round + 1) / 1000).toFixed(3)} ms`))
    for (const _ of ['edit', 'line']) await button('Undo').click()
    await page.locator(SETTLED).waitFor()
  }
  const [line, edit] = [lines, edits].map(median)
  row('Processor time of a line and of an edit', `${line.toFixed(0)} and ${edit.toFixed(0)} ms`)
  limitedRatio('Editing one action of twenty against typing a line at their end', edit / line, 1.5)
}

export default async function bench(): Promise<void> {
  await withBrowser(['dist'], async (browser, [site]) =>
    editAgainstLine(await openSession(browser, site)),
  )
}
