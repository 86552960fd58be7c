/** Computes a value once for each key, which may then be collected. */
export function cached<K extends object, T>(make: (key: K) => T): (key: K) => T {
  const known = new WeakMap<K, T>()
  return (key) => {
    const value = known.get(key)
    if (value !== undefined || known.has(key)) return value as T
    known.set(key, make(key))
    return known.get(key) as T
  }
}
