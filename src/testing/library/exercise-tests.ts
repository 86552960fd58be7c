/** Marks right and wrong answers to each exercise of the library, as a teacher's class list would. */
import { describe, expect, test } from 'vitest'
import { answerDocument, exerciseAssignment } from '../../many-runs/marking/exercise.ts'
import { Check } from '../../many-runs/search/check.ts'
import { CHECK_RUNS } from '../../many-runs/search/results/check.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { applyEdits } from '../fixtures/answers/edits.ts'
import { ANSWERS } from '../fixtures/answers/index.ts'
import { sampleOf } from '../harness/sweep-size.ts'

const PASSING_RUNS = process.env.ONE_MACHINE_FULL ? CHECK_RUNS : 200
/** Check continues each run of a slow answer for minutes of simulated time, so a whole Check of one can take half an hour. */
const SLOW_RUNS = process.env.ONE_MACHINE_FULL ? 300 : 30
const FULL_SEARCH_MS = 3_600_000
const VIOLATED = /^Check fails in run [\d,]+\. The invariant “[^”]+” is violated\. \S.*[.!?]$/

async function marked(teacher, edits, runs) {
  const results = []
  const simulator = {
    findScenario: () => teacher,
    async check(document) {
      results.push(new Check(document, defaultInputs(document)).result(runs, 0))
      return results.at(-1)
    },
  }
  const document = { protocol: applyEdits(teacher.protocol, edits) }
  const judgement = await exerciseAssignment(null, teacher).judge({ document }, { simulator })
  return { ...judgement, steps: results[0]?.mostSteps }
}

export function testExercises(_, { exercises = [] }) {
  describe.each(exercises)('$id', { timeout: FULL_SEARCH_MS }, (teacher) => {
    const {
      right,
      wrong,
      vacuous,
      patient = {},
      caughtFrom = {},
      refused = {},
      slow = {},
    } = ANSWERS[teacher.id]
    const { budget, successor } = teacher.exercise

    test('has three right answers, and eight wrong ones or a successor', () => {
      expect(Object.keys(right).length).toBeGreaterThanOrEqual(3)
      if (successor) expect(libraryDocument(successor)?.exercise).toBeDefined()
      else expect(Object.keys({ ...wrong, ...vacuous }).length).toBeGreaterThanOrEqual(8)
    })

    test.each(sampleOf(Object.entries(right)))('solved: %s', async (_, edits) => {
      const { met, reason, steps } = await marked(teacher, edits, PASSING_RUNS)
      expect(met, reason).toBe(true)
      expect(10 * steps).toBeLessThanOrEqual(budget)
    })

    test.each(sampleOf(Object.entries(patient)))('recovers in the end: %s', (_, edits) => {
      const document = answerDocument(
        teacher,
        teacher.exercise,
        applyEdits(teacher.protocol, edits),
      )
      const check = new Check(document, defaultInputs(document))
      expect(check.scan(0, 10)).toMatchObject({ end: 10, hasFailed: false })
      expect(check.isTooSlow).toBe(false)
    })

    test.each(sampleOf(Object.entries(caughtFrom)))('fails in a long run: %s', (name, from) => {
      const code = applyEdits(teacher.protocol, wrong[name])
      const document = answerDocument(teacher, teacher.exercise, code)
      const check = new Check(document, defaultInputs(document))
      const runs = Array.from({ length: 60 }, (_, i) => from + 10 * i)
      expect(runs.some((run) => check.scan(run, run + 1).hasFailed)).toBe(true)
    })

    const early = Object.entries(wrong).filter(([name]) => !(name in caughtFrom))
    test.each([['the starter', []], ...sampleOf(early)])('violates: %s', async (_, edits) => {
      const { met, reason } = await marked(teacher, edits, CHECK_RUNS)
      expect([met, reason]).toEqual([false, expect.stringMatching(VIOLATED)])
    })

    test.each(sampleOf(Object.entries(vacuous)))('misses a goal: %s', async (_, edits) => {
      const { met, isTooSlow, reason } = await marked(teacher, edits, PASSING_RUNS)
      expect([met, isTooSlow, reason]).toEqual([false, false, expect.stringMatching('the goal')])
    })

    test.each(Object.entries(refused))('refused: %s', async (_, edits) => {
      expect(await marked(teacher, edits, PASSING_RUNS)).toMatchObject({
        met: false,
        isTooSlow: false,
        reason: expect.stringMatching('acts on true_time'),
      })
    })

    test.each(sampleOf(Object.entries(slow)))('too slow: %s', async (_, edits) => {
      expect(await marked(teacher, edits, SLOW_RUNS)).toMatchObject({
        met: false,
        isTooSlow: true,
      })
    })
  })
}
