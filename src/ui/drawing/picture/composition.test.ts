import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { slidesOf } from '../../../testing/library/slides.ts'
import { withSecondRun } from './composition.ts'

async function comparison(id, step) {
  const document = libraryDocument(id)
  const { picture, runs } = (await slidesOf(document)).find(({ name }) => name === step)
  const [first, second] = runs
  const secondAt = (cursor) =>
    withSecondRun(document, picture, { ...first, cursor }, second.model)[1].cursor
  const secondAfter = (ns) => secondAt({ time: (first.step.first?.time ?? 0) + ns, ordinal: -1 })
  return { first: first.step, second: second.step, secondAt, secondAfter }
}

test('a quicker second run follows the clock of the first, and ends sooner', async () => {
  const { first, second, secondAfter } = await comparison('commit-bill', 'cheap-abort')
  expect(secondAfter(30e6).time).toBe(second.first.time + 30e6)
  expect(first.first.time + 80e6).toBeLessThan(first.to.time)
  expect(secondAfter(80e6)).toEqual(second.to)
})

test('a slower second run follows the clock of the first, and is complete at rest', async () => {
  const { first, second, secondAt, secondAfter } = await comparison(
    'multicast-or-unicast',
    'answer to time',
  )
  expect(second.to.time - second.first.time).toBeGreaterThan(first.to.time - first.first.time)
  expect(secondAfter(3e6).time).toBe(second.first.time + 3e6)
  expect(secondAt(first.to)).toEqual(second.to)
})

test('two runs that name no first event share the clock from their beginning', async () => {
  const { first, second, secondAfter } = await comparison('circuit-or-messages', 'whole')
  expect([first.first, second.first]).toEqual([undefined, undefined])
  expect(secondAfter(3e6).time).toBe(3e6)
})
