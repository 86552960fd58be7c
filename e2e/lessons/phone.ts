// On a phone only the page scrolls. Shared by the browser tests and `npm run test:phone`.
import type { Browser, Page } from '@playwright/test'
import { openLesson, walkLesson } from './walk.ts'

/** The sizes that phones' browsers leave to a page. */
export const PHONE = { width: 390, height: 664 }
export const SMALL_PHONE = { width: 360, height: 640 }
export const TURNED_PHONE = { width: 750, height: 342 }

/** Runs in the page. Lists what scrolling the page, or a turned phone's two halves, cannot bring into view. */
export function hiddenParts(): string[] {
  const boxOf = (selector: string) => document.querySelector(selector).getBoundingClientRect()
  const isTurned = boxOf('.story-panel').left > 0
  const scrolling = isTurned ? '.picture-place, .story-panel' : '.lesson-screen'
  const problems: string[] = []
  for (const box of document.querySelectorAll('.lesson-screen, .picture-place, .story-panel'))
    if (box.scrollWidth > box.clientWidth + 1) problems.push(`${box.className} is too wide`)
  const parts = '.picture-place svg.self-styled, .story-panel :is(h2, h3, p, li, .choice)'
  for (const part of document.querySelectorAll(parts))
    for (let box = part.parentElement; !box.matches(scrolling); box = box.parentElement) {
      const isClipping = getComputedStyle(box).overflowY !== 'visible'
      if (isClipping && box.scrollHeight > box.clientHeight + 1)
        problems.push(`${box.className} hides some of its content`)
    }
  const text = boxOf('.story-panel')
  const drawings = [...document.querySelectorAll('.lesson-drawing svg')].map((each) =>
    each.getBoundingClientRect(),
  )
  const inColumn = isTurned ? [] : drawings
  if (inColumn.some(({ top, bottom }) => bottom > text.top + 1 && top < text.bottom - 1))
    problems.push('the text covers the picture')
  const page = document.querySelector('.story-panel').closest(scrolling)
  const unscrolled = page.scrollHeight - page.clientHeight - page.scrollTop
  if (
    [boxOf('.step-text'), ...inColumn].some(
      ({ bottom }) => bottom - unscrolled > boxOf('.foot').top + 1,
    )
  )
    problems.push('the foot covers the end of the page')
  return [...new Set(problems)]
}

/** Presses “Read on” for as long as the main button says so, and tells whether the page's first offer is then out of view. */
export const readToEnd = (page: Page): Promise<{ presses: number; hidesOffer: boolean }> =>
  page.evaluate(async () => {
    const foot = document.querySelector('.step-buttons')
    for (let presses = 0; presses < 10; presses++) {
      // The page is measured, scrolled and measured again before the button has its label.
      for (let frames = 0; frames < 4; frames++) await new Promise(requestAnimationFrame)
      // The label is read and pressed in one task, because the button may take another meaning in between.
      const main = [...foot.querySelectorAll('button')].find(
        ({ textContent }) => textContent === 'Read on',
      )
      if (!main) {
        const offer = document.querySelector(
          '.step-slider, [data-suggestion], .takeaway-offers > *',
        )
        const { top = 0, bottom = 0 } = offer?.getBoundingClientRect() ?? {}
        return { presses, hidesOffer: top < 0 || bottom > foot.getBoundingClientRect().top + 4 }
      }
      main.click()
    }
    throw new Error(`“Read on” does not reach the end of ${location.hash}.`)
  })

/** Prints each page's problems, and the counts. Returns the number of pages that have a problem. */
export async function walkOnPhone(browser: Browser, baseURL: string, ids: string[]) {
  const options = { baseURL, viewport: PHONE, hasTouch: true, isMobile: true }
  const page = await browser.newPage({ ...options, reducedMotion: 'reduce' })
  await page.goto('./')
  await page.locator('.scn').first().waitFor()
  const cards = await page.locator('.scn').evaluateAll((all) => all.map(({ hash }) => hash))
  const links = new Map(cards.map((link) => [/\.([\w-]+)@/.exec(link)[1], link]))
  const lessons = ids.length > 0 ? ids : [...links.keys()]
  const counts = { pages: 0, hiding: 0, crowded: 0, long: 0, failed: 0 }
  for (const id of lessons) {
    if (!links.has(id)) throw new Error(`There is no lesson "${id}".`)
    await page.goto('about:blank')
    await openLesson(page, links.get(id))
    for await (const { stop, title, problems } of walkLesson(page)) {
      const hidden = await page.evaluate(hiddenParts)
      const { presses, hidesOffer } = await readToEnd(page)
      if (hidesOffer) hidden.push('Next leads past the first slider, suggestion or challenge')
      const all = [...hidden, ...problems]
      if (all.length > 0) console.log(`${id} ${stop} (${title}): ${all.join('; ')}`)
      counts.pages++
      counts.hiding += Number(hidden.length > 0)
      counts.crowded += Number(problems.length > 0)
      counts.long += Number(presses > 0)
      counts.failed += Number(all.length > 0)
    }
  }
  console.log(
    `Lessons: ${lessons.length}. Pages: ${counts.pages}. Pages that hide something or are too wide: ${counts.hiding}. Pictures with a missing, shortened or overlapping label: ${counts.crowded}. Pages that need “Read on”: ${counts.long}.`,
  )
  return counts.failed
}
