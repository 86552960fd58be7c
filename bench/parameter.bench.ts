/** How soon a slider's new value reaches its picture, and its curve is whole. Needs dist/. */
import type { Browser } from '@playwright/test'
import type { NumberParameter } from '../src/scenario/document/document.ts'
import { storyParameters } from '../src/scenario/document/story/story-parameters.ts'
import { library } from '../src/scenario/registry/catalogue.ts'
import { signLink } from '../src/sharing/links/signed.ts'
import { withBrowser } from './browser.ts'
import { baseSite } from './released-site.ts'
import { detail, limitedRatio, median, ratioRow } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
const SAMPLED = 7

interface Slider {
  readonly name: string
  readonly link: string
  readonly parameter: NumberParameter
}

interface Times {
  readonly pictureMs: number
  readonly curveMs: number
}

/** Evenly spread over the library's unfolded sliders. A lesson with constraints might refuse the new value. */
function sampledSliders(): Slider[] {
  const all = library.flatMap((lesson) => {
    const step = lesson.story.find(({ ask, when }) => !ask && !when)
    if (!step || lesson.constraints) return []
    const link = signLink(`p.${lesson.id}@${lesson.revision}!page=${step.id}!pane=parameters`)
    return storyParameters(lesson).flatMap((parameter) =>
      parameter.kind === 'number' &&
      !parameter.typed &&
      parameter.max - parameter.min >= 4 * parameter.step
        ? { name: `${lesson.id}, ${parameter.key}`, link, parameter }
        : [],
    )
  })
  return Array.from(
    { length: SAMPLED },
    (_, i) => all[Math.floor(((i + 0.5) * all.length) / SAMPLED)],
  )
}

/** Runs in the page. Both times begin at the slider's move. */
async function moveSlider(slider: HTMLInputElement, steps: number): Promise<Times> {
  const until = (selector: string): Promise<void> =>
    new Promise((resolve) => {
      const look = (): void => {
        if (!document.querySelector(selector)) return
        observer.disconnect()
        resolve()
      }
      const observer = new MutationObserver(look)
      observer.observe(document.body, {
        attributeFilter: ['aria-busy', 'data-progress'],
        subtree: true,
      })
      look()
    })
  const start = performance.now()
  slider.stepUp(steps)
  slider.dispatchEvent(new Event('input', { bubbles: true }))
  await until('.story[aria-busy="true"]')
  await until('.story[aria-busy="false"]')
  await new Promise(requestAnimationFrame)
  const pictureMs = performance.now() - start
  await until('.story:not(:has([data-progress="simulating"], [data-progress="stale"]))')
  const isWhole = document.querySelector('[data-progress="whole"]') !== null
  return { pictureMs, curveMs: isWhole ? performance.now() - start : Number.POSITIVE_INFINITY }
}

async function timesOf(
  browser: Browser,
  site: string,
  { link, parameter }: Slider,
): Promise<Times[]> {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 768 },
    serviceWorkers: 'block',
  })
  await page.goto(site + link)
  await page.locator('[data-settled="true"] .switches').waitFor()
  // The release may fold a parameter that is unfolded now.
  for (const fold of await page.locator('.more-parameters').all()) await fold.click()
  const line = page.locator('.switch', { has: page.getByText(parameter.label, { exact: true }) })
  const slider = line.getByRole('slider')
  const steps = Number(await slider.inputValue()) > (parameter.min + parameter.max) / 2 ? -1 : 1
  // The first move opens the card, and the second finds it open.
  const first = await slider.evaluate(moveSlider, steps)
  const second = await slider.evaluate(moveSlider, steps)
  await page.close()
  return [first, second]
}

export default async function bench(): Promise<void> {
  const base = baseSite()
  await withBrowser(['dist', base.folder], async (browser, sites) => {
    const [openings, pictures, curves]: number[][] = [[], [], []]
    for (const slider of sampledSliders()) {
      const times: Times[][][] = [[], []]
      for (let round = 0; round < ROUNDS; round++)
        for (const [i, site] of sites.entries()) times[i].push(await timesOf(browser, site, slider))
      const picturesAfter = (move: number): number[] =>
        times.map((rounds) => median(rounds.map((moves) => moves[move].pictureMs)))
      const [[first, baseFirst], [second, baseSecond]] = [0, 1].map(picturesAfter)
      const curve = median(times[0].map(([{ curveMs }]) => curveMs))
      detail(
        slider.name,
        `${second.toFixed(0)} ms against ${baseSecond.toFixed(0)} ms; curve ${curve.toFixed(0)} ms`,
      )
      openings.push(first / baseFirst)
      pictures.push(second / baseSecond)
      curves.push(curve / baseFirst)
    }
    ratioRow(
      `From the value that opens the card to its picture, against ${base.name}`,
      median(openings),
    )
    limitedRatio(`From a new value to its picture, against ${base.name}`, median(pictures), 1.1)
    limitedRatio(
      `From a new value to its whole curve, against the picture in ${base.name}`,
      median(curves),
      10,
    )
  })
}
