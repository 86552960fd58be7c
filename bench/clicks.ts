/** What the benchmarks of faults and operations share. */
import type { Locator, Page } from '@playwright/test'

/** Time spent in the menu before the click. */
export const READING_MS = 700

/** Opens the menu of a machine's operations and faults. */
export async function chooseMachine(page: Page, machine: string): Promise<Locator> {
  await page.keyboard.press('x')
  const dialog = page.getByRole('dialog')
  await dialog
    .getByRole('button', { name: new RegExp(`^${machine}\\b`) })
    .first()
    .click()
  return dialog
}

/** Reads the processor time of the page and its workers, ms. */
export async function cpuClock(page: Page): Promise<() => Promise<number>> {
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable')
  return async () => {
    const { metrics } = await session.send('Performance.getMetrics')
    return 1000 * metrics.find(({ name }) => name === 'ProcessTime').value
  }
}
