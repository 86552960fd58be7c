import { expect, test } from 'vitest'
import { diagramsOf } from '../../../testing/library/drawn-diagram.ts'
import { panelsOf, slidesOfStep } from '../../../testing/library/lesson-pages.ts'

test('a lost request stays in the fan with which it was sent', async () => {
  const [slide] = await slidesOfStep('coordinator-in-doubt', 'end')
  const [{ drawn }] = diagramsOf(slide.runs, panelsOf(slide))
  const { type, members } = drawn.find(({ item }) => item.label === 'PREPARE').group
  expect([type, members.length]).toEqual(['fan', 3])
})
