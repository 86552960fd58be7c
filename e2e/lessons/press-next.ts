import type { Page } from '@playwright/test'

/** Outside Present, PageDown reveals no answer at the speed of a test, so this presses R at a question. */
export async function pressNext(page: Page): Promise<void> {
  const panel = page.locator('.lesson-screen:not([data-mode="presentation"]) .story-panel')
  const isAsking = await panel.locator('.predict > h3 > small').isVisible()
  await page.keyboard.press(isAsking ? 'r' : 'PageDown')
}
