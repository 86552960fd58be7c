// @slow
import { expect, test } from 'vitest'
import { diagramsOf } from '../../../../testing/library/drawn-diagram.ts'
import { panelsOf, slidesOfStep } from '../../../../testing/library/lesson-pages.ts'

async function pairOf(lesson, step) {
  const [slide] = await slidesOfStep(lesson, step)
  return diagramsOf(slide.runs, panelsOf(slide))
}

test('a wait that both runs share has one length, although more happens during one of them', async () => {
  const [first, second] = (await pairOf('lost-reply', 'lost')).map(({ layout }) =>
    layout.slots.find(({ item }) => item.label === 'waiting'),
  )
  expect(second.x).toBeCloseTo(first.x)
  expect(second.endXs[0]).toBeCloseTo(first.endXs[0])
})

test('a delivered message is not counted with those that a partition stops', async () => {
  const counts = (await pairOf('primary-backup', 'silence')).map(({ layout }) =>
    layout.slots
      .filter(({ item }) => item.arrivals.some(({ lost }) => !lost))
      .map(({ group }) => group.members.length),
  )
  expect(counts).toEqual([[1], [1]])
})

test('the primary that crashes is named inside its own bar', async () => {
  const [{ layout }] = await pairOf('primary-backup', 'silence')
  const { box, endXs } = layout.slots.find(({ item }) => item.label === 'primary of view 1')
  expect(box.x + box.width).toBeLessThanOrEqual(endXs[0])
})
