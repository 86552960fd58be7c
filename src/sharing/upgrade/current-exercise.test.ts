import { expect, test } from 'vitest'
import { exerciseAssignment } from '../../many-runs/marking/exercise.ts'
import { Check } from '../../many-runs/search/check.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { exercises, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { first } from '../../testing/fixtures/answers/counter.ts'
import { applyEdits } from '../../testing/fixtures/answers/edits.ts'
import { currentExercise } from './current-exercise.ts'

const released = ({ goal, hint, starter }) => ({ goal, hint, starter })

test('each released exercise becomes the library’s, unless a teacher has changed it', async () => {
  const replaced = exercises.filter(({ exercise }) => exercise.successor)
  expect(replaced).toHaveLength(6)
  for (const { exercise } of replaced) {
    const old = released(exercise)
    expect(await currentExercise(old, libraryDocument)).toBe(exercise)
    for (const own of [
      { ...old, starter: `${old.starter}\n` },
      { ...old, marking: '# Mine' },
    ])
      expect(await currentExercise(own, libraryDocument)).toBe(own)
  }
})

test('an earlier release’s copy is marked as the library’s is, under any id', async () => {
  const library = libraryDocument('repair-counter')
  const old = { ...library, id: 'protocol', exercise: released(library.exercise) }
  const document = { protocol: applyEdits(old.protocol, first.wrong['six after 70 ms']) }
  const check = async (its) => new Check(its, defaultInputs(its)).result(100, 0)
  const judged = (findScenario) =>
    exerciseAssignment(null, old).judge({ document }, { simulator: { check, findScenario } })
  expect((await judged(() => undefined)).met).toBe(true)
  expect((await judged(libraryDocument)).met).toBe(false)
  expect(exerciseAssignment(null, library).isUnchanged({ document: old })).toBe(true)
})
