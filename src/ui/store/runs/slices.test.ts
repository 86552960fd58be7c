import { expect, test, vi } from 'vitest'
import { inSlices, whenIdle, workOn } from './slices.ts'

test('each piece of work is done to its end, and all get their turns', async () => {
  const done: string[] = []
  const finished = (name: string, parts: number): Promise<void> =>
    new Promise((resolve) => {
      let left = parts
      workOn(() => {
        done.push(name)
        if (--left === 0) resolve()
        return left > 0
      })
    })
  await Promise.all([finished('long', 50), finished('short', 2)])
  expect(done.filter((name) => name === 'long')).toHaveLength(50)
  expect(done.slice(0, 4)).toEqual(['long', 'short', 'long', 'short'])
})

test('work that is under way is not begun twice', async () => {
  let times = 0
  await new Promise<void>((resolve) => {
    const work = (): boolean => {
      times++
      resolve()
      return false
    }
    workOn(work)
    workOn(work)
  })
  await new Promise((resolve) => setTimeout(resolve, 5))
  expect(times).toBe(1)
})

test('idle is when all work is done, also what was begun meanwhile', async () => {
  let left = 20
  workOn(() => {
    if (left === 10) workOn(() => --left > 0)
    return --left > 0
  })
  await whenIdle()
  expect(left).toBeLessThanOrEqual(0)
  await whenIdle()
})

test('work that fails holds up no other', async () => {
  const told = vi.spyOn(console, 'error').mockReturnValue()
  let done = false
  workOn(() => {
    throw new Error('no trace')
  })
  workOn(() => {
    done = true
    return false
  })
  await whenIdle()
  expect(done).toBe(true)
  expect(told).toHaveBeenCalledWith(new Error('no trace'))
  told.mockRestore()
})

test('other work runs between the parts of a computation, whose result or error is passed on', async () => {
  const order = []
  function* parts(finish) {
    workOn(() => void order.push('other'))
    yield
    order.push('second part')
    return finish()
  }
  expect(await inSlices(parts(() => 7))).toBe(7)
  expect(order).toEqual(['other', 'second part'])
  await expect(inSlices(parts(() => JSON.parse('{')))).rejects.toThrow(SyntaxError)
})
