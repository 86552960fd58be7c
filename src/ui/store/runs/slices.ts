/**
 * Work that may wait, done a few milliseconds at a time between frames and inputs: a long run arrives and is
 * indexed without holding the page up.
 */

import type { Parts } from '../../../base/parts.ts'

/** Does a part of what there is to do, well below a millisecond of it; says whether there is more. */
export type Work = () => boolean

const SLICE_MS = 5

const waiting = new Set<Work>()
let channel: MessageChannel | null = null
let posted = false

/** Begins work, unless it is under way. */
export function workOn(work: Work): void {
  waiting.add(work)
  if (posted) return
  posted = true
  if (!channel) {
    channel = new MessageChannel()
    channel.port1.onmessage = slice
  }
  channel.port2.postMessage(null)
}

/** Lets frames and inputs through between the parts of a computation. */
export function inSlices<T>(parts: Parts<T>): Promise<T> {
  return new Promise((resolve, reject) =>
    workOn(() => {
      try {
        const part = parts.next()
        if (part.done) resolve(part.value)
        return !part.done
      } catch (error) {
        reject(error)
        return false
      }
    }),
  )
}

const idlers: (() => void)[] = []

/** Settles when none of the work that waits is left. */
export function whenIdle(): Promise<void> {
  return new Promise((resolve) => {
    if (waiting.size === 0) resolve()
    else idlers.push(resolve)
  })
}

/** What fails is given up, and holds up nobody: a run waits until the page is idle. */
function goesOn(work: Work): boolean {
  try {
    return work()
  } catch (error) {
    console.error(error)
    return false
  }
}

/** All that waits gets its turn: who has done a part goes to the end of the queue. */
function slice(): void {
  posted = false
  const end = performance.now() + SLICE_MS
  for (const work of waiting) {
    waiting.delete(work)
    if (goesOn(work)) waiting.add(work)
    if (performance.now() >= end) break
  }
  const [next] = waiting
  if (next) workOn(next)
  else for (const resolve of idlers.splice(0)) resolve()
}
