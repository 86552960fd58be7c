import { expect, test } from 'vitest'
import { library } from '../../../scenario/registry/catalogue.ts'
import { AREAS } from './topics.ts'

test('the syllabus lists every lesson of the library', () => {
  const listed = AREAS.flatMap(({ topics }) => topics.flatMap(({ lessons }) => lessons))
  const ids = library.map(({ id }) => id)
  expect(ids.filter((id) => !listed.includes(id))).toEqual([])
  expect(listed.filter((id) => !ids.includes(id))).toEqual([])
})
