/** Computes once for arguments that are equal as JSON. The results stay for the life of the function, so they must be small. */
export function memoize<Args extends unknown[], Result>(
  compute: (...args: Args) => Result,
): (...args: Args) => Result {
  const results = new Map<string, Result>()
  return (...args) => {
    const key = JSON.stringify(args)
    if (!results.has(key)) results.set(key, compute(...args))
    return results.get(key) as Result
  }
}
