/** A computation that yields wherever it may be interrupted. */
export type Parts<T> = Generator<void, T>

export function atOnce<T>(parts: Parts<T>): T {
  let part = parts.next()
  while (!part.done) part = parts.next()
  return part.value
}
