/** From `npm start` in an installed checkout to the picture of the first lesson, against the last release. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { rmSync } from 'node:fs'
import { stripVTControlCharacters } from 'node:util'
import type { Browser } from '@playwright/test'
import { npmCommand } from '../scripts/lib/project.mjs'
import { readyAt, withBrowser } from './browser.ts'
import { checkout, LAST_RELEASE } from './released-site.ts'
import { limitedRatio, median, row } from './statistics.ts'

const LIMIT = 0.4
const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 1)
const TIMEOUT_MS = 600_000

export default function bench(): Promise<void> {
  return withBrowser([], async (browser) => {
    const [ours, released] = [[], []]
    for (let round = 0; round < ROUNDS; round++) {
      ours.push(await startTwice(browser, checkout()))
      released.push(await startTwice(browser, checkout(LAST_RELEASE)))
    }
    for (const [i, name] of ['First start', 'Second start'].entries()) {
      const [now, before] = [ours, released].map((all) => median(all.map((each) => each[i])))
      row(name, `${now.toFixed(1)} s (${LAST_RELEASE}: ${before.toFixed(1)} s)`)
      limitedRatio(`${name}, against ${LAST_RELEASE}`, now / before, LIMIT)
    }
  })
}

/** The second start finds the caches of the first. Removes the checkout. */
async function startTwice(browser: Browser, cwd: string): Promise<number[]> {
  try {
    return [await secondsToLesson(browser, cwd, 'on'), await secondsToLesson(browser, cwd, 'off')]
  } finally {
    rmSync(cwd, { recursive: true, maxRetries: 5 })
  }
}

async function secondsToLesson(
  browser: Browser,
  cwd: string,
  thumbnails: 'on' | 'off',
): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } })
  page.setDefaultTimeout(TIMEOUT_MS)
  const start = performance.now()
  const server = spawn(...npmCommand('start', '--', '--host', '127.0.0.1'), {
    cwd,
    env: { ...process.env, ONE_MACHINE_THUMBNAILS: thumbnails },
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
    await page.locator('a.lead').press('Enter')
    await page.waitForFunction(readyAt)
    return (performance.now() - start) / 1000
  } finally {
    if (server.exitCode === null) endWithChildren(server.pid)
    await closed
    await page.close()
  }
}

function endWithChildren(pid: number): void {
  if (process.platform === 'win32') execFileSync('taskkill', ['/pid', `${pid}`, '/t', '/f'])
  else process.kill(-pid, 'SIGKILL')
}
