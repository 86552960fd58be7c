import { expect, test } from 'vitest'
import { read, updateGeneratedList } from '../../../scripts/lib/pages.mjs'
import { activeSteps, stepIndex } from '../../document/story/active-steps.ts'
import { library, libraryDocument } from '../../registry/catalogue.ts'
import { corpus, RELEASES, writtenBy } from './corpus.ts'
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

/** The changelog's sections, the newest first. The first is the present library, and the others are the latest releases. */
const sections = read('CHANGELOG.md')
  .split(/^## /m)
  .filter((section) => /^\d/.test(section))
const libraries = [
  library,
  ...RELEASES.toReversed().map((release) =>
    writtenBy(release, 'scenarios').flatMap(({ document }) =>
      released.includes(document) ? document : [],
    ),
  ),
]

/** A step that is added at the end renumbers nothing, and neither does a new id. */
const isRenumbered = (before, after) =>
  activeSteps(before).some(({ id }, number) => stepIndex(after, id) !== number)

const renumberedIn = (age) =>
  libraries[age]
    .filter((after) =>
      libraries[age + 1].some((before) => before.id === after.id && isRenumbered(before, after)),
    )
    .map(({ id }) => id)
    .sort()

test.each(sections.map((section, age) => [section.split('\n')[0], section, age]))(
  'the changelog of %s begins with what to do, and names the renumbered lessons',
  (version, section, age) => {
    expect(section.split('\n')[2]).toBe('**What to do**')
    const ids = renumberedIn(age).map((id) => `\`${id}\``)
    const text =
      ids.length > 0
        ? `**Check course pages and embeds that count steps.** These lessons are renumbered: ${ids.join(', ')}.\n`
        : ''
    expect(updateGeneratedList('CHANGELOG.md', `steps of ${version}`, text)).toBe(text)
  },
)

test('an exchange of two steps renumbers a lesson, and a new last step does not', () => {
  const before = libraryDocument('two-phase-commit')
  const [first, second, ...rest] = activeSteps(before)
  expect(isRenumbered(before, { ...before, story: [second, first, ...rest] })).toBe(true)
  const longer = [...before.story, { ...first, id: 'new', aliases: [] }]
  expect(isRenumbered(before, { ...before, story: longer })).toBe(false)
})
