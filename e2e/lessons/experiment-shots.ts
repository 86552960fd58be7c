// Screenshots of every step of a lesson's experiments: each suggestion, and faults and a value that a seed chooses.

import { appendFileSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, BrowserContextOptions, Page } from '@playwright/test'
import { linkOf } from '../address.ts'
import { choose, openList } from '../menu.ts'
import { overflows, writeSheets } from './shots.ts'
import { openLesson, waitUntilSettled, walkLesson } from './walk.ts'

export interface ExperimentOptions {
  readonly presenting: boolean
  readonly hidesText: boolean
  readonly seed: number
  /** Leaves out the steps before each result. */
  readonly onlyResults: boolean
  /** For a review: this many changes of random kinds, and no suggestions. One in four gets a second change. */
  readonly random: number | undefined
}

/** A page of the lesson, and the suggestions that it offers. */
interface Stop {
  readonly stop: number
  readonly suggestions: string[]
  readonly link: string
}

/** For each kind of fault: what to choose in the dialog, and then what to do to it. */
const FAULTS = {
  crash: ['Machines', /^Crash it/],
  reboot: ['Machines', /^Restart it/],
  partition: ['Machines', /^Isolate /],
  drop: ['Messages', /^Drop it$/],
} as const
const FAULT_KINDS = Object.keys(FAULTS) as (keyof typeof FAULTS)[]
const KINDS = [...FAULT_KINDS, 'value' as const]
const ATTEMPTS = 12
/** A slider sets its parameter after a pause, which is shorter than this. */
const SLIDER_MS = 200

type Pick = <T>(list: readonly T[]) => T

function picker(seed: number, lesson: string): Pick {
  let state = [...lesson].reduce((sum, letter) => Math.imul(sum, 31) + letter.charCodeAt(0), seed)
  return (list) => {
    state = (state + 0x9e3779b9) | 0
    let mixed = Math.imul(state ^ (state >>> 16), 0x21f0aaad)
    mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97)
    return list[((mixed ^ (mixed >>> 15)) >>> 0) % list.length]!
  }
}

async function stopsOf(page: Page, lesson: string): Promise<Stop[]> {
  await openLesson(page, lesson)
  const stops: Stop[] = []
  for await (const { stop } of walkLesson(page)) {
    const link = await linkOf(page)
    await page.keyboard.press('i')
    const suggestions = await page.locator('[data-suggestion]').allTextContents()
    await page.keyboard.press('i')
    stops.push({ stop, suggestions, link })
  }
  return stops
}

async function reopen(page: Page, link: string) {
  if (await page.getByRole('dialog').isVisible()) await page.keyboard.press('Escape')
  if (await page.locator('[data-mode="presentation"]').isVisible()) await page.keyboard.press('p')
  // By way of the syllabus, so that nothing of the last experiment stays.
  await page.evaluate("location.hash = '#syllabus'")
  await page.locator('.lesson-screen').waitFor({ state: 'detached' })
  await page.evaluate((hash) => location.assign(hash), link)
  await waitUntilSettled(page)
}

/** Returns the fault in words, or null if this page has no such fault to offer. */
async function inject(page: Page, kind: keyof typeof FAULTS, pick: Pick): Promise<string | null> {
  const [group, action] = FAULTS[kind]
  const dialog = await openList(page)
  await dialog.waitFor()
  const targets = await dialog.getByRole('group', { name: group }).getByRole('button').all()
  if (targets.length === 0) return null
  const target = pick(targets)
  const name = await target.textContent()
  await target.click()
  const button = dialog.locator('.act[aria-disabled="false"]', { hasText: action })
  if ((await button.count()) === 0) await choose(page, 'More faults…')
  if ((await button.count()) === 0) return null
  await button.first().click()
  return `${kind}: ${name}`
}

/** About half and twice the slider's value, because a far larger one makes a very long run. */
function nearValues({ value, min, max, step }: HTMLInputElement) {
  const steps = (+value - +min) / +step
  return [Math.floor(steps / 2), Math.round(2 * steps + 1)].map((n) =>
    String(Math.min(+max, +(+min + n * +step).toPrecision(12))),
  )
}

/** Returns the new value in words, or null if this page cannot keep it. */
async function vary(page: Page, pick: Pick): Promise<string | null> {
  const open = page.getByRole('button', { name: 'Parameters', exact: true })
  if (!(await open.isVisible())) return null
  await open.click()
  const more = page.getByRole('button', { name: 'More parameters', expanded: false })
  await page.locator('.switch').first().waitFor()
  if (await more.isVisible()) await more.click()
  const lines = await page.locator('.switch', { hasNotText: 'by hand' }).all()
  if (lines.length === 0) return null
  const line = pick(lines)
  const [slider, list] = [line.getByRole('slider'), line.getByRole('combobox')]
  if ((await slider.count()) > 0) await slider.fill(pick(await slider.evaluate(nearValues)))
  else if ((await list.count()) > 0)
    await list.selectOption({
      index: pick([...Array(await list.locator('option').count()).keys()]),
    })
  else await pick(await line.locator('label:not(.on)').all()).click()
  // The page's own timers fire in order, however busy the computer is.
  await page.evaluate((ms) => new Promise((resolve) => setTimeout(resolve, ms)), SLIDER_MS)
  await waitUntilSettled(page)
  const explain = page.getByRole('button', { name: 'Explain', exact: true })
  if (await explain.isVisible()) await explain.click()
  else await page.keyboard.press('Escape')
  await waitUntilSettled(page)
  if (!(await page.locator('[data-experiment-step]').isVisible())) return null
  return `value: ${await page.locator('.kept-values b').textContent()}`
}

/** Yields each step of the experiment on screen, or only its last. */
async function* stepsOf(page: Page, onlyLast: boolean) {
  await waitUntilSettled(page)
  const panel = page.locator('[data-experiment-step]')
  const attribute = async (name: string) =>
    (await panel.count()) === 0 ? 1 : Number(await panel.getAttribute(`data-experiment-${name}`))
  const count = await attribute('steps')
  let shown = await attribute('step')
  for (let step = onlyLast ? count : 1; step <= count; step++) {
    for (; shown > step; shown--) await page.keyboard.press('PageUp')
    for (; shown < step; shown++) await page.keyboard.press('PageDown')
    yield { step, ...(await waitUntilSettled(page)) }
  }
}

/** Goes on from the result with the repair that it offers, or with a second fault. Returns that in words. */
async function goOn(page: Page, pick: Pick): Promise<string | null> {
  await stepsOf(page, true).next()
  const repair = page.locator('.go-on button', { hasText: /^(Restart|Heal) / }).first()
  if ((await repair.isVisible()) && pick([true, false])) {
    const label = await repair.textContent()
    await repair.click()
    return label
  }
  const fault = await inject(page, pick(FAULT_KINDS), pick)
  if (!fault) await page.keyboard.press('Escape')
  return fault
}

/** Returns the number of problems. Without a folder it only checks. */
export async function shoot(
  browser: Browser,
  lesson: string,
  options: BrowserContextOptions,
  { presenting, hidesText, seed, onlyResults, random }: ExperimentOptions,
  folder?: string,
) {
  const context = await browser.newContext({ ...options, reducedMotion: 'reduce' })
  const page = await context.newPage()
  const pick = picker(seed, lesson)
  let [problems, number] = [0, 0]
  const report = (problem: string) => {
    problems++
    console.log(`  ${problem}`)
  }
  page.on('pageerror', (error) => report(`error: ${error.message}`))
  page.on('console', (message) => message.type() === 'error' && report(`error: ${message.text()}`))
  if (folder) {
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(folder, { recursive: true })
  }
  const note = (file: string, line: string) =>
    folder && appendFileSync(join(folder, file), `${line}\n`)
  const mask = hidesText ? [page.locator('.story-panel'), page.locator('h1')] : []

  const images: Buffer[] = []

  const record = async (change: string, { stop }: Stop) => {
    const heading = `${++number}. ${change}, on page ${stop} of the lesson`
    console.log(`  ${heading}`)
    note('links.txt', heading)
    note('text.txt', `\n${heading}`)
    if (presenting) {
      await waitUntilSettled(page)
      await page.keyboard.press('p')
    }
    for await (const { step, title, problems } of stepsOf(page, onlyResults)) {
      const name = `${number}-${step}`
      for (const problem of problems) report(`${name} (${title}): ${problem}`)
      if (await page.locator('.step-text').evaluate(overflows))
        report(`${name} (${title}): the text does not fit`)
      if (!folder) continue
      const path = join(folder, `${name}.png`)
      // The pointer would draw a ring around whatever lies under it.
      await page.mouse.move(0, 0)
      const shot = page.screenshot({ path, mask, maskColor: '#eef0f3' })
      const [image, link] = await Promise.all([shot, linkOf(page)])
      images.push(image)
      note('links.txt', `  ${name}.png ${link}`)
      const text = await page.locator('.step-text').innerText()
      note('text.txt', `${name}.png: ${text.replace(/\s*\n\s*/g, ' | ')}`)
    }
    if (folder && !onlyResults) await writeSheets(page, images.splice(0), folder, `sheet-${number}`)
  }
  const attempt = (work: () => Promise<void>) =>
    work().catch((error: Error) => report(`stopped at ${page.url()}: ${error.message}`))

  await attempt(async () => {
    const stops = await stopsOf(page, lesson)
    for (const label of new Set(random ? [] : stops.flatMap(({ suggestions }) => suggestions)))
      await attempt(async () => {
        const stop = pick(stops.filter(({ suggestions }) => suggestions.includes(label)))
        await reopen(page, stop.link)
        await page.keyboard.press('i')
        await page.getByRole('button', { name: label, exact: true }).click()
        await record(`Suggestion: ${label}`, stop)
      })
    for (const wanted of random ? Array<undefined>(random) : KINDS)
      await attempt(async () => {
        for (let tried = 0; tried < ATTEMPTS; tried++) {
          const [stop, kind] = [pick(stops), wanted ?? pick(KINDS)]
          await reopen(page, stop.link)
          const fault = await (kind === 'value' ? vary(page, pick) : inject(page, kind, pick))
          if (!fault) continue
          const second = random && pick([true, false, false, false]) && (await goOn(page, pick))
          return record(second ? `${fault}, then ${second}` : fault, stop)
        }
        console.log(`  No page offered a ${wanted ?? 'change'} in ${ATTEMPTS} attempts.`)
      })
  })
  if (folder && onlyResults && !random) await writeSheets(page, images, folder)
  await context.close()
  return problems
}
