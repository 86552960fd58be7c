import { expect, test } from 'vitest'
import { declaredRules } from '../../scenario/document/rules/rule-runs.ts'
import { library } from '../../scenario/registry/catalogue.ts'
import { ENDING_INSTANTS, NEEDS, STEP_INSTANTS } from './former-places.ts'

test('every row reaches its step or rule in the library, also after that has been renamed', () => {
  const [steps, endings, needs] = [{}, {}, {}]
  for (const lesson of library) {
    for (const { id, formerlyAt } of lesson.story) steps[`${lesson.id}/${id}`] = formerlyAt
    for (const { id, need, formerNeeds } of declaredRules(lesson)) {
      needs[`${lesson.id}/${id}`] = formerNeeds
      for (const name of ['harm', 'otherwise'])
        endings[`${lesson.id}/${id}/${name}`] = need?.[name].formerlyAt
    }
  }
  expect([steps, endings, needs]).toEqual([STEP_INSTANTS, ENDING_INSTANTS, NEEDS])
})
