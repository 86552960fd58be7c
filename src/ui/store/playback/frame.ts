/** Runs the callbacks that move the cursor, at most once in each animation frame. */
type Move = (now: number) => void

const movers = new Set<Move>()
let requested = false

function run(now: number): void {
  requested = false
  for (const move of [...movers]) move(now)
}

export function invalidate(): void {
  if (requested) return
  requested = true
  requestAnimationFrame(run)
}

/** Returns a function that unregisters the callback. */
export function beforeFrame(move: Move): () => void {
  movers.add(move)
  invalidate()
  return () => void movers.delete(move)
}
