/** Runs the callbacks that move the cursor, at most once in each animation frame. */
type Move = (now: number) => void

const movers = new Set<Move>()
let requested = false
/** A hidden page gets no frames, so it uses those of this window. */
let lender: Window | null = null

function run(now: number): void {
  requested = false
  for (const move of [...movers]) move(now)
}

/** It counts the changes of window. A frame that was requested before the last one is ignored. */
let turn = 0

export function invalidate(): void {
  if (requested) return
  requested = true
  const requestedIn = turn
  const onFrame = (now: number): unknown => requestedIn === turn && run(now)
  // Each window measures time from its own start.
  if (lender && document.hidden) lender.requestAnimationFrame(() => onFrame(performance.now()))
  else requestAnimationFrame(onFrame)
}

function requestAgain(): void {
  turn++
  requested = false
  invalidate()
}

/** Keeps a hidden page playing while another window shows it. Returns the function that ends this. */
export function borrowFrames(other: Window): () => void {
  lender = other
  document.addEventListener('visibilitychange', requestAgain)
  requestAgain()
  return () => {
    lender = null
    document.removeEventListener('visibilitychange', requestAgain)
    requestAgain()
  }
}

/** Returns a function that unregisters the callback. */
export function beforeFrame(move: Move): () => void {
  movers.add(move)
  invalidate()
  return () => void movers.delete(move)
}
