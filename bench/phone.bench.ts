/**
 * Frames and presses on a phone against the last release, and what scrolling does to the picture. The times are read from
 * Chromium's trace. Next is pressed six times in each of two heavy lessons, and counts until its picture is painted. The worst
 * frame lies between that picture and the end of its motion, and the longest task includes the preparation of the next page.
 * A lesson's frame is the mean moving frame of its second step. Needs dist/.
 */
import type { Browser, Page } from '@playwright/test'
import { PHONE } from '../e2e/lessons/phone.ts'
import { pressNext } from '../e2e/lessons/press-next.ts'
import { sum } from '../src/base/arithmetic.ts'
import { withBrowser } from './browser.ts'
import { chooseMachine } from './clicks.ts'
import { movingFrameMs, pageForFrames } from './frames.ts'
import { measurePress, type Press } from './presses.ts'
import { linkAfter, untilIdle, write } from './raft-sandbox.ts'
import { baseSite } from './released-site.ts'
import { detail, limitedRatio, median, row } from './statistics.ts'

const LESSONS = ['two-phase-commit', 'raft-log', 'whole-system']
const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
const HEAVY_LESSONS = ['two-phase-commit', 'whole-system']
const PRESSES = 6
/** The worst frame is among few frames too, and a step then plays sooner. */
const FEW_FRAMES_PER_SECOND = 10

async function openLesson(
  browser: Browser,
  site: string,
  id: string,
  framesPerSecond?: number,
): Promise<Page> {
  const page = await pageForFrames(browser, site, PHONE, framesPerSecond)
  await page.locator(`a.scn[href*=".${id}@"]`).first().press('Enter')
  await page.locator('[data-settled="true"]').waitFor()
  return page
}

const playNextStep = (page: Page): Promise<void> => page.keyboard.press('PageDown')

/** Runs in the page. A new layout needs a new size or leaves a new drawing, so this counts both. */
async function changesWhileScrolling(): Promise<number> {
  const [screen, picture] = document.querySelectorAll('.lesson-screen, .picture-place')
  const range = screen.scrollHeight - screen.clientHeight
  if (range < 50) throw new Error('The page is too short to scroll.')
  // An observer of sizes reports once as it starts.
  let changes = -1
  new ResizeObserver(() => changes++).observe(picture)
  const options = { attributes: true, childList: true, subtree: true }
  new MutationObserver(() => changes++).observe(picture, options)
  for (let frame = 0; frame <= 60; frame++) {
    screen.scrollTop = range * Math.sin((Math.PI * frame) / 60)
    await new Promise(requestAnimationFrame)
  }
  return changes
}

/** Each measure's name, its time and its goal against the release. */
type Measures = [name: string, ms: number, limit: number][]

const meanMs = (presses: readonly Press[]): number =>
  sum(presses.map(({ pictureMs }) => pictureMs)) / presses.length

async function measureNext(browser: Browser, site: string, id: string): Promise<Measures> {
  const page = await openLesson(browser, site, id, FEW_FRAMES_PER_SECOND)
  await untilIdle(page)
  const presses: Press[] = []
  while (presses.length < PRESSES) presses.push(await measurePress(page, pressNext, 'rest'))
  await page.close()
  const worst = (field: keyof Press): number => Math.max(...presses.map((each) => each[field]))
  return [
    [`The worst frame of ${id}`, worst('worstFrameMs'), 1.1],
    [`The mean Next of ${id}`, meanMs(presses), 1.1],
    [`The worst Next of ${id}`, worst('pictureMs'), 1.1],
    [`The longest task of ${id}`, worst('longestTaskMs'), 1.1],
  ]
}

async function measureActions(browser: Browser, site: string): Promise<Measures> {
  const sandbox = await pageForFrames(browser, site + linkAfter(0, 0), PHONE)
  await untilIdle(sandbox)
  const writes: Press[] = []
  while (writes.length < 3) writes.push(await measurePress(sandbox, write, 'picture'))
  await sandbox.close()
  const lesson = await openLesson(browser, site, 'two-phase-commit')
  const crash = (await chooseMachine(lesson, 'P2')).getByRole('button', { name: /^Crash/ }).first()
  await untilIdle(lesson)
  const fault = await measurePress(lesson, () => crash.click(), 'picture')
  await lesson.close()
  return [
    ['A write in Raft’s Sandbox', meanMs(writes), 1.1],
    ['A crash in two-phase-commit', fault.pictureMs, 0.7],
  ]
}

export default async function bench(): Promise<void> {
  const base = baseSite()
  await withBrowser(['dist', base.folder], async (browser, sites) => {
    const compare = async (measure: (site: string) => Promise<Measures>): Promise<void> => {
      const rounds: Measures[][] = [[], []]
      for (let round = 0; round < ROUNDS; round++)
        for (const [i, site] of sites.entries()) rounds[i].push(await measure(site))
      for (const [i, [name, , limit]] of rounds[0][0].entries()) {
        const [now, before] = rounds.map((own) => median(own.map((each) => each[i][1])))
        detail(name, `${now.toFixed(1)} ms (${base.name}: ${before.toFixed(1)} ms)`)
        limitedRatio(`${name}, against ${base.name}`, now / before, limit)
      }
    }
    for (const id of HEAVY_LESSONS) await compare((site) => measureNext(browser, site, id))
    await compare((site) => measureActions(browser, site))
    let changes = 0
    for (const id of LESSONS) {
      await compare(async (site) => {
        const ms = await movingFrameMs(await openLesson(browser, site, id), playNextStep)
        return [[`A frame of ${id}`, ms, 0.9]]
      })
      const page = await openLesson(browser, sites[0], id)
      // With its tabs and slider, even a short page has to scroll.
      await page.getByRole('button', { name: 'Views' }).click()
      await page.locator('.playback').waitFor()
      changes += await page.evaluate(changesWhileScrolling)
      await page.close()
    }
    row('Changes of the three pictures while their pages scroll', String(changes))
  })
}
