// Walks through a lesson and checks its picture. Shared by the library test and `npm run shots`.
import type { Page } from '@playwright/test'
import { pressNext } from './press-next.ts'

export const LAPTOP = { width: 1366, height: 768 }
export const PROJECTOR = { width: 1280, height: 720 }
export const PICTURE = 'svg[data-highlights]'
const MOST_STOPS = 80

/** Runs in the page, on what the browser has really drawn. */
export function pictureProblems(svg: Element): string[] {
  const problems: string[] = []
  const frame = svg.getBoundingClientRect()
  // On a phone, the rest of a tall picture scrolls into view.
  const scrolls = svg.closest('[data-overflows="true"], .timeline')
  const top = -(svg.closest('.lesson-screen')?.scrollTop ?? 0)
  const bottom = scrolls ? frame.bottom : innerHeight
  const isInView = (box: DOMRect) =>
    box.left >= Math.max(0, frame.left) - 1 &&
    box.top >= Math.max(top, frame.top) - 1 &&
    box.right <= Math.min(innerWidth, frame.right) + 1 &&
    box.bottom <= Math.min(bottom, frame.bottom) + 1
  const lines = 'text:not(.passages > text), .passages > text > tspan'
  const labels = [...svg.querySelectorAll<SVGElement>(lines)].map((element) => {
    const { x, y, width, height } = element.getBoundingClientRect()
    if (element.dataset.truncated) problems.push(`truncated: "${element.dataset.truncated}"`)
    // The line box is taller than the letters.
    return {
      text: element.textContent,
      box: new DOMRect(x, y + 0.12 * height, width, 0.76 * height),
    }
  })
  labels.forEach(({ text, box: a }, i) => {
    if (text && !isInView(a)) problems.push(`label off screen: "${text}"`)
    for (const { text: other, box: b } of labels.slice(i + 1))
      if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
        problems.push(`overlap: "${text}" and "${other}"`)
  })
  const highlights = [...svg.querySelectorAll('[data-highlight]')]
  for (const pattern of JSON.parse(svg.getAttribute('data-highlights') ?? '[]')) {
    const found = highlights.filter((each) =>
      JSON.parse(each.getAttribute('data-highlight')!).includes(pattern),
    )
    if (found.length === 0) problems.push(`highlight missing: "${pattern}"`)
    else if (!found.every((each) => isInView(each.getBoundingClientRect())))
      problems.push(`highlight off screen: "${pattern}"`)
  }
  const figure = svg.getAttribute('data-unknown-figure')
  if (figure) problems.push(`unknown figure: "${figure}"`)
  return [...new Set(problems)]
}

/** Runs in the page. Waits until nothing is loading or playing and the picture has the size of its box. */
async function whenSettled(picture: string) {
  for (const end = performance.now() + 120_000; performance.now() < end;) {
    await new Promise(requestAnimationFrame)
    const story = document.querySelector('[data-settled="true"]')
    // Above terminals, the Timeline may be drawn without the machines.
    const svg = document.querySelector(picture) ?? document.querySelector('.timeline > svg')
    if (!story || !svg) continue
    const { clientWidth, clientHeight } = svg.parentElement!
    if (
      svg.getAttribute('width') === `${clientWidth}` &&
      (svg.getAttribute('height') === `${clientHeight}` || !svg.matches(picture))
    )
      return {
        title: story.querySelector('h2')?.textContent ?? '',
        isLast: story.getAttribute('data-last') === 'true',
        problems: pictureProblems(svg),
      }
  }
  throw new Error(`The lesson has not settled at ${location.hash}.`)
}

export async function waitUntilSettled(page: Page): ReturnType<typeof whenSettled> {
  // One call for each stop: a library of lessons has well over a thousand.
  return page.evaluate(`{ ${pictureProblems}; (${whenSettled})(${JSON.stringify(PICTURE)}) }`)
}

/** Opens a scenario from the gallery, or a link, in a freshly loaded page. */
export async function openLesson(page: Page, idOrLink: string, presenting = false) {
  const link = idOrLink.split('#')[1]
  await page.goto(link ? `./#${link}` : './')
  if (!link)
    await page.locator(`a[href*=".${idOrLink}@"]:not([href*="path="])`).first().press('Enter')
  await waitUntilSettled(page)
  if (presenting) await page.keyboard.press('p')
}

/** Goes through every step, question and reveal. Needs reduced motion, which skips playback. */
export async function* walkLesson(page: Page) {
  for (let stop = 1; stop <= MOST_STOPS; stop++) {
    const { title, isLast, problems } = await waitUntilSettled(page)
    yield { stop, title, problems }
    if (isLast) return
    await pressNext(page)
  }
  throw new Error(`The lesson has not ended after ${MOST_STOPS} presses of Next.`)
}
