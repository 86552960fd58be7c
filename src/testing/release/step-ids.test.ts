import { expect, test } from 'vitest'
import { activeSteps, stepIndex } from '../../scenario/document/story/active-steps.ts'
import { library, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { corpus } from './corpus.ts'
import { idsOf } from './names.ts'

const released = corpus('scenarios').flatMap(({ document, name = document.id }) =>
  name === document?.id ? document : [],
)

test.each(library)('every released step and question of $id leads to a step', (document) => {
  const ids = released
    .filter(({ id }) => id === document.id)
    .flatMap(({ story, predictions }) => idsOf([...story, ...predictions]))
  const lost = ids.filter((id) => stepIndex(document, id) < 0)
  expect(lost, 'Add each to the aliases of the nearest step').toEqual([])
  const names = document.story.flatMap(({ id, aliases = [] }) => [id, ...aliases])
  expect(names).toEqual([...new Set(names)])
})

test.each([
  ['lost', 'lost'],
  ['bound', 'problem'],
  ['rebooted', 'crash'],
  ['nothing', undefined],
  [undefined, undefined],
])('%s leads to the step %s in lost-reply', (name, id) => {
  const document = libraryDocument('lost-reply')
  expect(activeSteps(document)[stepIndex(document, name)]?.id).toBe(id)
})

test('a step that the parameters leave out leads to its neighbour', () => {
  const document = libraryDocument('message-exchange')
  const index = stepIndex(document, 'received-here')
  expect(activeSteps(document)[index].id).toBe('received')
})
