// @slow
import { afterEach, expect, test, vi } from 'vitest'
import { fixtureDocument } from '../../testing/fixtures/scenarios.ts'
import { newStorage } from '../../testing/page/storage.ts'
import { wasPresenting } from './memory.ts'
import { createAppStore } from './store.ts'

globalThis.requestAnimationFrame ??= () => 0
afterEach(() => vi.unstubAllGlobals())

test.each(['gallery', 'openLab'] as const)(
  'who leaves for the %s presents no more, also when the page is loaded anew',
  (leave) => {
    vi.stubGlobal('sessionStorage', newStorage())
    const { present, [leave]: go } = createAppStore(fixtureDocument).getState()
    present(true)
    expect(wasPresenting()).toBe(true)
    go()
    expect(wasPresenting()).toBe(false)
  },
)
