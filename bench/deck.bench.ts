/**
 * Whether the time and the memory of a PowerPoint export grow in proportion to its slides. It exports a lecture of six lessons,
 * and then one that repeats them four times. The memory is the most that the page's process holds, less what it held before the
 * export. Needs dist/.
 */
import { execFileSync } from 'node:child_process'
import type { Browser } from '@playwright/test'
import { exportDeck, slidesOf } from '../e2e/decks/powerpoint.ts'
import { defaultInputs } from '../src/scenario/document/default-inputs.ts'
import { libraryDocument } from '../src/scenario/registry/catalogue.ts'
import { lecturePart } from '../src/sharing/links/lecture.ts'
import { encodeLink } from '../src/sharing/links/link.ts'
import { type LinkState, USUAL_VIEW } from '../src/sharing/links/state.ts'
import { withBrowser } from './browser.ts'
import { cpuClock } from './clicks.ts'
import { detail, limitedRatio, median, row } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 1)
/** The long lecture repeats these, so that its slides cost as much as those of the short one. */
const LESSONS = [
  'ethernet-collision',
  'lost-reply',
  'two-phase-commit',
  'processor-pool',
  'causal-multicast',
  'raft-log',
]
const LONG_LENGTH = 4 * LESSONS.length
const SAMPLE_MS = 250

interface Export {
  readonly slides: number
  readonly seconds: number
  readonly cpuSeconds: number
  readonly addedMegabytes: number
  readonly fileMegabytes: number
}

export default async function bench(): Promise<void> {
  await withBrowser(['dist'], async (browser, [site]) => {
    const [short, long]: Export[][] = [[], []]
    for (let round = 0; round < ROUNDS; round++) {
      short.push(await exportLecture(browser, site, LESSONS.length))
      long.push(await exportLecture(browser, site, LONG_LENGTH))
    }
    const usual = (all: Export[], key: keyof Export): number => median(all.map((each) => each[key]))
    for (const [length, all] of [
      [LESSONS.length, short],
      [LONG_LENGTH, long],
    ] as const) {
      const figure = (key: keyof Export): string => usual(all, key).toFixed(0)
      detail(`${length} lessons, elapsed`, `${figure('seconds')} s`)
      row(
        `${length} lessons: slides, processor time, memory, file`,
        `${figure('slides')}, ${figure('cpuSeconds')} s, ${figure('addedMegabytes')} MB, ${figure('fileMegabytes')} MB`,
      )
    }
    const growth = (key: keyof Export): number =>
      usual(long, key) / usual(long, 'slides') / (usual(short, key) / usual(short, 'slides'))
    limitedRatio('Time for each slide, long against short', growth('cpuSeconds'), 1.2)
    limitedRatio('Memory for each slide, long against short', growth('addedMegabytes'), 1.2)
  })
}

function startOf(id: string): LinkState {
  const inputs = defaultInputs(libraryDocument(id))
  return { inputs, cursor: { time: 0, ordinal: 0 }, selection: null, view: USUAL_VIEW }
}

/** Reads the resident memory of the browser's pages with their workers and pictures, in MB. */
async function memoryGauge(browser: Browser): Promise<() => number> {
  const session = await browser.newBrowserCDPSession()
  const { processInfo } = await session.send('SystemInfo.getProcessInfo')
  const ids = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id)
  return () =>
    execFileSync('ps', ['-o', 'rss=', '-p', ids.join()], { encoding: 'utf8' })
      .split('\n')
      .reduce((sum, kilobytes) => sum + Number(kilobytes) / 1024, 0)
}

async function exportLecture(browser: Browser, site: string, length: number): Promise<Export> {
  const ids = Array.from({ length }, (_, i) => LESSONS[i % LESSONS.length])
  const lessons = ids.map((id) => lecturePart(id, encodeLink(startOf(id))))
  const page = await browser.newPage({ reducedMotion: 'reduce', serviceWorkers: 'block' })
  page.setDefaultTimeout(120_000)
  await page.goto(
    site + encodeLink({ ...startOf(ids[0]), lecture: { title: '', lessons, index: 0 } }),
  )
  await page.waitForSelector('[data-settled="true"]')
  await page.keyboard.press('s')
  await page.getByText('Export or embed').click()
  const [cpu, memory] = [await cpuClock(page), await memoryGauge(browser)]
  const before = { ms: performance.now(), cpuMs: await cpu(), megabytes: memory() }
  let peak = before.megabytes
  const sampling = setInterval(() => {
    peak = Math.max(peak, memory())
  }, SAMPLE_MS)
  const deck = await exportDeck(page, 'the whole lecture').finally(() => clearInterval(sampling))
  const [ms, cpuMs] = [performance.now(), await cpu()]
  await page.close()
  return {
    slides: slidesOf(deck).length,
    seconds: (ms - before.ms) / 1000,
    cpuSeconds: (cpuMs - before.cpuMs) / 1000,
    addedMegabytes: peak - before.megabytes,
    fileMegabytes: deck.length / 2 ** 20,
  }
}
