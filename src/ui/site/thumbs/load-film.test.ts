// @slow
import { expect, test, vi } from 'vitest'
import { loadFilm } from './load-film.ts'

const requests = vi.hoisted(() => new Map<string, (module: object) => void>())
vi.mock('virtual:library', () => {
  const loaderOf = (id: string) => () => new Promise((resolve) => requests.set(id, resolve))
  const loaders = Object.fromEntries([...'abcdefg'].map((id) => [id, loaderOf(id)]))
  return { films: async () => ({ default: loaders }) }
})
vi.stubGlobal('innerHeight', 700)

test('the pictures in view load first, a few at a time, and each is shown when it arrives', async () => {
  const shown: unknown[] = []
  const tops = { a: -400, b: -250, c: 0, d: 300, e: 600, f: 720, g: 800 }
  const [withdraw] = Object.entries(tops).map(([id, top]) =>
    loadFilm(id, { getBoundingClientRect: () => ({ top, bottom: top + 200 }) }, (film) =>
      shown.push(film),
    ),
  )
  const asked = (): string => [...requests.keys()].join('')
  await expect.poll(asked).toBe('cdef')
  withdraw()
  for (const id of 'dcef') requests.get(id)({ default: id })
  await expect.poll(asked).toBe('cdefbg')
  expect(shown).toEqual([...'dcef'])
})
