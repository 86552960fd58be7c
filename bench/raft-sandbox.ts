/** Opens Raft's Sandbox in a browser, writes in it, and reads its memory. */
import type { Browser, CDPSession, Page } from '@playwright/test'
import { formatPreset } from '../src/sharing/links/preset.ts'
import { signLink } from '../src/sharing/links/signed.ts'
import { cpuClock, READING_MS } from './clicks.ts'

/** The Sandbox as its lesson declares it. */
const SANDBOX = { values: { network: 'slow', skipPending: 'on' }, readyMs: 310, paceMs: 15 }
/** A page that uses less processor time than this in `READING_MS` has finished its work in the background. */
const IDLE_CPU_MS = 30

function linkTo(values: object, rest: object): string {
  const switches = { byHand: 'on', servers: '5', ...values }
  return signLink(`p.${formatPreset({ scenario: 'raft-log@3', switches, do: [], ...rest })}`)
}

const msAfter = (seconds: number): number => Math.round(SANDBOX.readyMs + seconds * SANDBOX.paceMs)

/** The Sandbox after so many seconds of watching, with writes spread evenly over the first `busySeconds`. */
export function linkAfter(
  seconds: number,
  count: number,
  busySeconds = seconds,
  secondsLeft = 0,
): string {
  const write = (_: unknown, i: number): string =>
    `${msAfter((i * busySeconds) / count)}ms:call:C1:write ${i + 1}`
  return linkTo(SANDBOX.values, {
    do: Array.from({ length: count }, write),
    ...(count > 0 && { horizon: msAfter(seconds + secondsLeft) * 1e6 }),
    t: msAfter(seconds) * 1e6,
  })
}

/** Opens a link, and waits until the worker has caught up with the cursor, as it has for a user who was watching. */
export async function open(browser: Browser, link: string): Promise<Page> {
  const viewport = { width: 1366, height: 768 }
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' })
  page.setDefaultTimeout(120_000)
  await page.goto(link)
  await untilIdle(page)
  return page
}

export async function untilIdle(page: Page): Promise<void> {
  await page.waitForSelector('[data-settled="true"]')
  const cpuTime = await cpuClock(page)
  for (let before = 0; (await cpuTime()) - before > IDLE_CPU_MS;) {
    before = await cpuTime()
    await page.waitForTimeout(READING_MS)
  }
}

export const write = (page: Page): Promise<number> => pressAndWait(page, /^Write x/)

/** The elapsed time until the run with that action has arrived. */
export const pressAndWait = (page: Page, name: RegExp): Promise<number> =>
  page.getByRole('button', { name }).evaluate(async (button: HTMLElement) => {
    const start = performance.now()
    button.click()
    do await new Promise(requestAnimationFrame)
    while (document.querySelector('.story[aria-busy="true"]'))
    return performance.now() - start
  })

type Send = (method: 'HeapProfiler.collectGarbage' | 'Runtime.getHeapUsage') => Promise<object>

async function megabytes(send: Send): Promise<number> {
  await send('HeapProfiler.collectGarbage')
  const usage = (await send('Runtime.getHeapUsage')) as Record<string, number>
  return (usage.usedSize + usage.backingStorageSize) / 1e6
}

/** Playwright opens no session for a worker, so the page's session passes the commands on. */
async function workersMegabytes(session: CDPSession): Promise<number> {
  const { targetInfos } = await session.send('Target.getTargets')
  let [sum, lastId] = [0, 0]
  for (const { targetId } of targetInfos.filter(({ type }) => type === 'worker')) {
    const { sessionId } = await session.send('Target.attachToTarget', { targetId })
    sum += await megabytes(async (method) => {
      const id = ++lastId
      const reply = new Promise<object>((resolve, reject) =>
        session.on('Target.receivedMessageFromTarget', ({ message }) => {
          const { id: answered, result, error } = JSON.parse(message)
          if (answered === id) error ? reject(new Error(error.message)) : resolve(result)
        }),
      )
      const message = JSON.stringify({ id, method })
      await session.send('Target.sendMessageToTarget', { sessionId, message })
      return reply
    })
  }
  return sum
}

/** The memory of the page and of its workers, after a garbage collection. */
export async function memoryOf(page: Page): Promise<[page: number, workers: number]> {
  const session = await page.context().newCDPSession(page)
  return [await megabytes((method) => session.send(method)), await workersMegabytes(session)]
}
