import { expect, test } from 'vitest'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { encodeLink } from '../../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../../sharing/links/state.ts'
import { linkTo } from '../../store/links/plain-links.ts'
import { packedLessonIn } from './linked-lesson.ts'

const document = libraryDocument('lost-reply')
const start = {
  inputs: defaultInputs(document),
  cursor: { time: 0, ordinal: -1 },
  selection: null,
  view: USUAL_VIEW,
}
const lessons = [{ title: 'First', link: [linkTo(document)] }]
const lecture = encodeLink({ ...start, lecture: { title: 'Week 3', lessons, index: 0 } })

test('a teacher’s link names the library lesson that it builds on', async () => {
  expect(await packedLessonIn(lecture)).toBe('lost-reply')
})

test('a link with a scenario of its own names no lesson, although it has a lesson’s id', async () => {
  const ownScenario = { title: 'Mine', instructions: '' }
  for (const own of [{ document: { ...document, title: 'Mine' } }, { ownScenario }])
    expect(await packedLessonIn(encodeLink({ ...start, ...own }))).toBe('')
})

test('a damaged link names no lesson', async () => {
  for (const link of [lecture.replace(/d\..{9}/, 'd.'), '#s=1d.A.x', '#editor'])
    expect(await packedLessonIn(link)).toBe('')
})
