type Gestures = typeof import('./gestures.ts')

export const loadGestures = (): Promise<Gestures> => import('./gestures.ts')

/** Calls `listen` when the gestures have loaded, and stops what it has begun when `signal` aborts. The page reports a failure. */
export function withGestures(
  signal: AbortSignal,
  listen: (gestures: Gestures) => () => void,
): void {
  loadGestures().then(
    (gestures) => signal.aborted || signal.addEventListener('abort', listen(gestures)),
    () => undefined,
  )
}
