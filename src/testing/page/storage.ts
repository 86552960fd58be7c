/** Stands for `localStorage` or `sessionStorage`. A test that looks inside it, or begins with something stored, passes its own map. */
export function newStorage(items = new Map<string, string>()) {
  return {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
    removeItem: (key: string) => void items.delete(key),
    key: (index: number) => [...items.keys()][index] ?? null,
    get length() {
      return items.size
    },
  }
}

/** A storage that holds what a release left in it. */
export const storageWith = (stored: Readonly<Record<string, string>>) =>
  newStorage(new Map(Object.entries(stored)))
