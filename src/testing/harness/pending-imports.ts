/** Vitest does not see the dynamic imports of bundled tests, so scripts/vite/bundled-tests.ts reports them here. */
import { vi } from 'vitest'

const pending = new Set<Promise<unknown>>()

export function trackImport<Module>(loading: Promise<Module>): Promise<Module> {
  const forget = (): boolean => pending.delete(loading)
  pending.add(loading)
  loading.then(forget, forget)
  return loading
}

/** Waits for every dynamic import, and for those that it leads to. */
export async function importsSettled(): Promise<void> {
  await vi.dynamicImportSettled()
  if (pending.size === 0) return
  await Promise.allSettled(pending)
  await importsSettled()
}
