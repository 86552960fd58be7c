/** Reads from Chromium's trace what presses cost the main thread, in ms of processor time. */
import type { Page } from '@playwright/test'
import { sum } from '../src/base/arithmetic.ts'
import { untilIdle } from './raft-sandbox.ts'

export interface Press {
  /** Until the new picture has been painted. */
  readonly pictureMs: number
  /** The longest task from then until the motion ends. */
  readonly worstFrameMs: number
  /** The longest task until the page is idle, which includes preparing the next page. */
  readonly longestTaskMs: number
}

/** Runs in the page. It marks the next press and its picture in the trace. */
function markNextPress(): void {
  const listening = new AbortController()
  const follow = async (): Promise<void> => {
    listening.abort()
    performance.mark('press')
    do await new Promise(requestAnimationFrame)
    while (document.querySelector('.story[aria-busy="true"]'))
    setTimeout(() => performance.mark('picture'))
    do await new Promise(requestAnimationFrame)
    while (!document.querySelector('[data-settled="true"]'))
    performance.mark('rest')
  }
  performance.clearMarks()
  for (const type of ['keydown', 'click'])
    addEventListener(type, follow, { capture: true, signal: listening.signal })
}

/** A Sandbox's clock goes on, so there it can wait only for the picture. */
export async function measurePress(
  page: Page,
  press: (page: Page) => Promise<unknown>,
  wait: 'picture' | 'rest',
): Promise<Press> {
  const browser = page.context().browser()
  await page.evaluate(markNextPress)
  await browser.startTracing(page, { categories: ['toplevel', 'blink.user_timing'] })
  await press(page)
  await page.waitForFunction((name) => performance.getEntriesByName(name)[0], wait, {
    polling: 200,
  })
  if (wait === 'rest') await untilIdle(page)
  const events = JSON.parse(String(await browser.stopTracing())).traceEvents
  const [start, picture, rest] = ['press', 'picture', 'rest'].map((mark) =>
    events.find(({ name }) => name === mark),
  )
  const tasks = events.filter(
    ({ name, pid, tid }) =>
      name === 'ThreadControllerImpl::RunTask' && pid === start.pid && tid === start.tid,
  )
  const between = (from: number, to = Number.POSITIVE_INFINITY): number[] =>
    tasks.filter(({ ts, dur }) => ts + dur >= from && ts <= to).map(({ tdur = 0 }) => tdur / 1000)
  return {
    pictureMs: sum(between(start.ts, picture.ts)),
    worstFrameMs: Math.max(0, ...between(picture.ts, rest?.ts)),
    longestTaskMs: Math.max(...between(start.ts)),
  }
}
