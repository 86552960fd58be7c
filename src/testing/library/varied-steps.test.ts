// A step that is drawn with another value keeps the messages that explain its result.
import { expect, test } from 'vitest'
import { namedInputs, stepPicture } from '../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { type Panel, sceneOf } from '../../ui/drawing/picture/scene.ts'
import { SLIDE_SIZES, slideOf } from './slides.ts'

async function sceneWith(
  id: string,
  stepId: string,
  values: RunInputs['parameters'],
): Promise<readonly Panel[]> {
  const document = libraryDocument(id)
  const step = document.story.find((each) => each.id === stepId)
  const picture = stepPicture(document, step)
  const inputs = namedInputs(document, picture.run)
  const parameters = { ...inputs.parameters, ...values }
  const { runs } = await slideOf(document, { ...step, name: stepId }, picture, {
    ...inputs,
    parameters,
  })
  return sceneOf(runs, undefined, SLIDE_SIZES[0])
}

async function labelsOf(...step: Parameters<typeof sceneWith>): Promise<string[]> {
  return (await sceneWith(...step))
    .flatMap(({ sketch }) =>
      sketch.targets.flatMap(({ type, label }) => (type === 'message' ? label : [])),
    )
    .sort()
}

test.each([
  ['overlap', { w: 2 }, ['WRITE v1', 'WRITE v1', 'v0']],
  ['overlap', { w: 1, r: 2 }, ['WRITE v1', 'v0', 'v0']],
  ['smaller', { r: 1 }, ['WRITE v1', 'WRITE v1']],
])('the quorums’ step %s with %j draws each write and each reply', async (step, values, labels) => {
  expect(await labelsOf('price-of-consistency', step, values)).toEqual(labels)
})

test('each further copy that delivery waits for is a pass of the token', async () => {
  const labels = await labelsOf('token-site', 'delivered', { resilience: 3 })
  expect(new Set(labels.filter((each) => each.startsWith('TOKEN')))).toEqual(
    new Set(['TOKEN #2', 'TOKEN #3']),
  )
})

test.each([1, 2, 3])(
  'with L = %i, R2’s wait for another message is drawn once',
  async (resilience) => {
    const panels = await sceneWith('token-site', 'delivered', { resilience })
    const texts = panels
      .flatMap(({ sketch }) => sketch.shapes)
      .filter(({ type }) => type === 'text')
    expect(texts.filter(({ text }) => /20\.5/.test(text))).toHaveLength(1)
  },
)
