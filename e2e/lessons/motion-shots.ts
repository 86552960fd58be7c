// One contact sheet of each step's motion. The page's clock is turned by hand, so a busy computer takes the same frames.
import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, BrowserContextOptions, Page } from '@playwright/test'
import { pressNext } from './press-next.ts'
import { openLesson, waitUntilSettled } from './walk.ts'

const FRAMES = 6
/** Playback advances by no more than this in one frame. */
const TICK_MS = 100
const MOST_TICKS = 10_000
const SHEET_WIDTH = 1600

declare global {
  /** The length of a motion is known only at its end, so the page keeps a copy of itself from every tick. */
  var copies: { root: HTMLElement; scrolls: number[] }[]
}

/** Runs in the page, and returns whether the motion has ended. Ticks that are spent on loading do not count. */
function keepCopy(): boolean {
  if (document.querySelector('.story-panel[aria-busy="true"], .picture-wait')) return false
  const root = document.querySelector('#root')!
  const scrolls = [...root.querySelectorAll('div, pre')].map(({ scrollTop }) => scrollTop)
  copies.push({ root: root.cloneNode(true) as HTMLElement, scrolls })
  return root.querySelector('[data-settled="true"], .reading-time') !== null
}

/** Runs in the page. */
function showCopy(index: number): void {
  const { root, scrolls } = copies[index]
  root.style.cssText = 'position:fixed;inset:0;z-index:1000;background:var(--surface)'
  document.body.append(root)
  for (const [i, box] of root.querySelectorAll('div, pre').entries()) box.scrollTop = scrolls[i]
}

/** Plays the motion that has just been started, and returns evenly spaced frames as HTML. */
async function film(page: Page): Promise<{ frames: string[]; seconds: number }> {
  await page.evaluate('globalThis.copies = []')
  for (let ticks = 0, hasEnded = false; !hasEnded; ticks++) {
    if (ticks > MOST_TICKS) throw new Error('The motion does not end.')
    await page.clock.fastForward(TICK_MS)
    hasEnded = await page.evaluate(keepCopy)
  }
  const last = await page.evaluate(() => copies.length - 1)
  const chosen = Array.from({ length: FRAMES }, (_, i) => Math.round((i * last) / (FRAMES - 1)))
  const frames: string[] = []
  for (const index of new Set(chosen)) {
    await page.evaluate(showCopy, index)
    const image = (await page.screenshot({ animations: 'disabled' })).toString('base64')
    await page.evaluate((i) => copies[i].root.remove(), index)
    frames.push(
      `<div>${(index * TICK_MS) / 1000} s<img src="data:image/png;base64,${image}"></div>`,
    )
  }
  return { frames, seconds: (last * TICK_MS) / 1000 }
}

/** Returns the number of the page's errors. Sheets have the numbers of the screenshots at rest. */
export async function shoot(
  browser: Browser,
  lesson: string,
  options: BrowserContextOptions,
  { presenting, tab }: { presenting: boolean; tab?: string },
  folder: string,
): Promise<number> {
  const [page, sheet] = [await browser.newPage(options), await browser.newPage()]
  let errors = 0
  page.on('pageerror', (error) => {
    errors++
    console.log(`  error: ${error.message}`)
  })
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  const { width, height } = page.viewportSize()!
  const style = `body{margin:0;display:grid;grid-template-columns:repeat(${width > height ? 2 : FRAMES},1fr);font:bold 16px sans-serif}div{outline:2px solid}img{display:block;width:100%}`
  await sheet.setViewportSize({ width: SHEET_WIDTH, height: 100 })
  const story = page.locator('.story-panel')
  const save = async (stop: number): Promise<void> => {
    const { frames, seconds } = await film(page)
    const path = join(folder, `${stop}.png`)
    await sheet.setContent(`<style>${style}</style>${frames.join('')}`)
    await sheet.screenshot({ path, fullPage: true })
    console.log(`  ${path}  ${seconds} s  ${await story.locator('h2').first().textContent()}`)
  }
  const press = (name: string): Promise<void> =>
    page.getByRole('button', { name, exact: true, includeHidden: true }).dispatchEvent('click')
  await page.clock.install()
  await openLesson(page, lesson, presenting)
  if (tab === 'Wire') await page.keyboard.press('v')
  else if (tab) await press(tab)
  await waitUntilSettled(page)
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000)
  // Only Play moves through the first step. If that has no motion, Play goes on to the second page.
  const pageHere = (): Promise<string | null> => story.locator('h2').first().textContent()
  const [first, asks] = [await pageHere(), await story.locator('.predict').count()]
  await press('Play')
  let stop = !asks && (await pageHere()) === first ? 1 : 2
  await save(stop)
  while ((await story.getAttribute('data-last')) !== 'true') {
    await pressNext(page)
    await save(++stop)
  }
  await Promise.all([page.close(), sheet.close()])
  return errors
}
