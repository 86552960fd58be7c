/**
 * Elapsed times after the first `npm start`, in a copy of the checkout that has its packages and no caches, against the last
 * release. A window of 1920 × 1080 has the first row of lessons in view. A second start opens lesson 1 as soon as the gallery
 * appears.
 */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { rmSync } from 'node:fs'
import { stripVTControlCharacters } from 'node:util'
import type { Browser, Page } from '@playwright/test'
import { npmCommand } from '../scripts/lib/project.mjs'
import { readyAt, withBrowser } from './browser.ts'
import { checkout, RELEASE } from './released-site.ts'
import { median, ratioRow, row } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 1)
const TIMEOUT_MS = 600_000
/** This screen has the card of lesson 1 and the first row of lessons. */
const VIEWPORT = { width: 1920, height: 1080 }

const MEASURES = {
  gallery: 'From the start to the gallery',
  empty: 'From the gallery to the last picture in view',
  lesson: 'From the start to the first lesson, if opened at once',
}
type Source = Parameters<typeof checkout>[0]
type Seconds = Record<keyof typeof MEASURES, number>

export default function bench(): Promise<void> {
  return withBrowser([], async (browser) => {
    const [ours, released]: Seconds[][] = [[], []]
    for (let round = 0; round < ROUNDS; round++) {
      ours.push(await measure(browser, 'working tree'))
      released.push(await measure(browser, 'release'))
    }
    const medians = (key: string): number[] =>
      [ours, released].map((all) => median(all.map((each) => each[key])))
    for (const [key, name] of Object.entries(MEASURES)) {
      const [now, before] = medians(key)
      row(name, `${now.toFixed(1)} s (${RELEASE.version}: ${before.toFixed(1)} s)`)
    }
    const [now, before] = medians('empty')
    ratioRow(`Time with empty pictures, against ${RELEASE.version}`, now / before)
  })
}

async function measure(browser: Browser, source: Source): Promise<Seconds> {
  const pictures = await afterFirstStart(browser, source, async (page, seconds) => {
    await page.waitForSelector('.thumb')
    const gallery = seconds()
    await page.waitForFunction(hasPicturesInView, undefined, { polling: 50 })
    return { gallery, empty: seconds() - gallery }
  })
  const lesson = await afterFirstStart(browser, source, async (page, seconds) => {
    await page.locator('a.lead').press('Enter')
    await page.waitForFunction(readyAt)
    return seconds()
  })
  return { ...pictures, lesson }
}

/** Runs in the page. */
function hasPicturesInView(): boolean {
  return [...document.querySelectorAll('.thumb')].every(
    (box) => box.getBoundingClientRect().top >= innerHeight || box.querySelector('svg') !== null,
  )
}

/** Starts a new checkout, and opens its address. `use` gets the page, and a clock that began with the command. */
async function afterFirstStart<Result>(
  browser: Browser,
  source: Source,
  use: (page: Page, seconds: () => number) => Promise<Result>,
): Promise<Result> {
  const cwd = checkout(source)
  const page = await browser.newPage({ viewport: VIEWPORT })
  page.setDefaultTimeout(TIMEOUT_MS)
  const start = performance.now()
  const server = spawn(...npmCommand('start', '--', '--host', '127.0.0.1'), {
    cwd,
    env: { ...process.env, ONE_MACHINE_THUMBNAILS: 'on' },
    stdio: ['ignore', 'pipe', 'inherit'],
    // A process group of its own lets the server be ended together with its children.
    detached: true,
  })
  const closed = once(server, 'close')
  try {
    const address = await new Promise<string>((resolve, reject) => {
      server.stdout.on('data', (text) => {
        const found = /http:\S+/.exec(stripVTControlCharacters(String(text)))
        if (found) resolve(found[0])
      })
      closed.then(() => reject(new Error('npm start has failed.')), reject)
    })
    await page.goto(address, { waitUntil: 'commit' })
    return await use(page, () => (performance.now() - start) / 1000)
  } finally {
    if (server.exitCode === null) endWithChildren(server.pid)
    await closed
    await page.close()
    rmSync(cwd, { recursive: true, maxRetries: 5 })
  }
}

function endWithChildren(pid: number): void {
  if (process.platform === 'win32') execFileSync('taskkill', ['/pid', `${pid}`, '/t', '/f'])
  else process.kill(-pid, 'SIGKILL')
}
