/** Counts and lists in sentences, for every layer. */

export function groupDigits(value: number): string {
  const digits = String(value < 0 ? -value : value)
  return (value < 0 ? '−' : '') + digits.replace(/\B(?=(\d{3})+$)/g, ',')
}

/** `1 frame`, `3 frames`. */
export function count(n: number, one: string, many = `${one}s`): string {
  return `${groupDigits(n)} ${n === 1 ? one : many}`
}

/** `F1, F2 and F3`. */
export const joinWithAnd = (names: readonly string[]): string =>
  names.length > 1 ? `${names.slice(0, -1).join(', ')} and ${names.at(-1)}` : names.join()

/** Up to three names, or else a count such as `4 replicas`. */
export const fewOrCounted = (names: readonly string[], plural: string): string =>
  names.length > 3 ? `${names.length} ${plural}` : joinWithAnd(names)
