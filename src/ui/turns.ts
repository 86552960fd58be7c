/**
 * What the reader looks at first, the stage, is drawn first: what stands beside it is mounted when that is done, part
 * by part, a frame each, so that no frame pays for all of it.
 */
import { isDrawingInTurn } from './frame.ts'

/** A run that takes longer to arrive is not waited for, ms. */
const PATIENCE_MS = 100
/** Nor is the page, ms, by whom only waits so that it may come sooner. */
const MOUNTED_MS = 1000
/** In a tab that nobody sees there are no frames. */
const UNSEEN_MS = 120

type Mount = () => void
const waiting = new Set<Mount>()
let patience: ReturnType<typeof setTimeout> | undefined
let going = false

let drawn = false
/** A frame of the stage has been drawn from a run. */
export function stageIsDrawn(): void {
  drawn = true
  if (waiting.size > 0) begin()
  else if (!going) settle()
}

const settlers: (() => void)[] = []
function settle(): void {
  for (const resolve of settlers.splice(0)) resolve()
}

/** Settles when the stage is drawn and all that stands beside it is mounted and drawn, or that is long in coming. */
export function whenMounted(): Promise<void> {
  return new Promise((resolve) => {
    if (drawn && !going && waiting.size === 0) return resolve()
    settlers.push(resolve)
    setTimeout(resolve, MOUNTED_MS)
  })
}

function begin(): void {
  clearTimeout(patience)
  patience = undefined
  if (going) return
  going = true
  afterPaint(next)
}

function next(): void {
  const [mount] = waiting
  if (!mount) {
    if (isDrawingInTurn() && !document.hidden) return afterPaint(next)
    going = false
    return settle()
  }
  waiting.delete(mount)
  mount()
  afterPaint(next)
}

function afterPaint(act: () => void): void {
  let acted = false
  const once = (): void => {
    if (acted) return
    acted = true
    act()
  }
  requestAnimationFrame(() => setTimeout(once))
  setTimeout(once, UNSEEN_MS)
}

/** Calls back when what has come before has been painted; returns how to give that up. */
export function inItsTurn(mount: Mount): () => void {
  waiting.add(mount)
  if (drawn) begin()
  else if (!going) patience ??= setTimeout(begin, PATIENCE_MS)
  return () => waiting.delete(mount)
}
