/** Reads from Chromium's trace what presses cost the main thread, in ms of processor time. */
import type { Page } from '@playwright/test'
import { untilIdle } from './raft-sandbox.ts'

export interface Press {
  /** Until the new picture has been painted. */
  readonly pictureMs: number
  /** The longest task from then until the motion ends. */
  readonly worstFrameMs: number
  /** The longest task until the page is idle, which includes preparing the next page. */
  readonly longestTaskMs: number
}

/** Its start and duration are in µs of its thread's processor time. */
interface TraceEvent {
  readonly name: string
  readonly tts: number
  readonly tdur?: number
}

/** The trace lists a task's microtasks after it, but they hold up the page just as long. */
function tasksOf(events: readonly TraceEvent[]): { from: number; to: number }[] {
  const tasks: { from: number; to: number }[] = []
  for (const { name, tts, tdur } of events
    .filter((each) => each.tdur)
    .sort((a, b) => a.tts - b.tts)) {
    const last = tasks.at(-1)
    if (!last || name === 'ThreadControllerImpl::RunTask') tasks.push({ from: tts, to: tts + tdur })
    else last.to = Math.max(last.to, tts + tdur)
  }
  return tasks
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
  const tasks = tasksOf(events.filter(({ pid, tid }) => pid === start.pid && tid === start.tid))
  const between = (from: number, to = Number.POSITIVE_INFINITY): number[] =>
    tasks
      .filter((task) => task.to >= from && task.from <= to)
      .map((task) => (task.to - task.from) / 1000)
  return {
    pictureMs: (picture.tts - start.tts) / 1000,
    worstFrameMs: Math.max(0, ...between(picture.tts, rest?.tts)),
    longestTaskMs: Math.max(...between(start.tts)),
  }
}
