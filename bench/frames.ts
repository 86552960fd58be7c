/** Measures the processor time of Chromium's main thread for one moving frame. */
import type { Browser, Page } from '@playwright/test'

const FRAMES = 240

/** Runs in the page. Every frame is equally long, so that a slow computer plays the same frames. */
function fixFrameRate(perSecond: number) {
  const request = requestAnimationFrame
  let [last, frames] = [0, 0]
  window.requestAnimationFrame = (callback) =>
    request((now) => {
      if (now !== last) frames++
      last = now
      callback((frames * 1000) / perSecond)
    })
}

/** Runs in the page. Counts only frames in which the picture changes, because Play also rests. */
function play(most: number): Promise<number> {
  return new Promise((resolve, reject) => {
    let [changed, still] = [0, 0]
    const options = { attributes: true, childList: true, subtree: true }
    new MutationObserver(() => {
      still = 0
    }).observe(document.querySelector('.picture-place'), options)
    const frame = () => {
      if (still++ === 0) changed++
      if (changed >= most || (changed > 10 && still > 30)) resolve(changed)
      else if (still > 600) reject(new Error('The picture does not move.'))
      else requestAnimationFrame(frame)
    }
    frame()
  })
}

/** At this size both releases draw the machines above the Timeline. */
const LAPTOP = { width: 1440, height: 900 }

export async function pageForFrames(
  browser: Browser,
  link: string,
  viewport = LAPTOP,
  framesPerSecond = 60,
): Promise<Page> {
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' })
  page.setDefaultTimeout(120_000)
  await page.addInitScript(fixFrameRate, framesPerSecond)
  await page.goto(link)
  return page
}

export const pressPlay = (page: Page): Promise<void> =>
  page.getByRole('button', { name: 'Play', exact: true }).click()

/** `begin` sets the picture in motion. The page is closed afterwards. */
export async function movingFrameMs(
  page: Page,
  begin: (page: Page) => Promise<void>,
): Promise<number> {
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable')
  const used = async () =>
    (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ThreadTime')
      .value
  await begin(page)
  const start = await used()
  const frames = await page.evaluate(play, FRAMES)
  const ms = (1000 * ((await used()) - start)) / frames
  await page.close()
  return ms
}
