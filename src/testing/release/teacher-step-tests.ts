import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { Picture } from '../../scenario/document/story/pictures.ts'
import { withCurrentLabels } from '../../scenario/upgrade/former-labels.ts'
import { cacheForRun } from '../library/cached-runs.ts'
import { corpus, findMissing, recordsHash } from './corpus.ts'
import { REWORDING_ADVICE } from './highlight-tests.ts'
import {
  type Effects,
  type RecordedSteps,
  TeacherPictures,
  teachersDocument,
} from './step-effects.ts'

async function lostEffects(
  pictures: TeacherPictures,
  picture: Picture,
  released: Effects,
): Promise<string[]> {
  const today = await pictures.effects(picture, released.fields)
  const lost = [
    ...findMissing(released.figures, today.figures).map(
      (name) => `the figure ${name} is not drawn`,
    ),
    ...findMissing(released.fields, today.fields).map((name) => `the field ${name} has no effect`),
  ]
  // Patterns compete for room, which depends on the look, so a missing one is tried alone.
  for (const pattern of findMissing(released.highlights, today.highlights)) {
    const alone = await pictures.effects({ ...picture, highlight: [pattern] })
    if (alone.highlights.length === 0) lost.push(`“${pattern}” highlights nothing`)
  }
  for (const pattern of findMissing(released.messages, today.messages)) {
    const show = { ...picture.show, messages: [pattern] }
    const alone = await pictures.effects({ ...picture, show })
    if (alone.messages.length === 0) lost.push(`the filter “${pattern}” draws nothing`)
  }
  return lost
}

function inCurrentLabels(lesson: ScenarioDocument, effects: Effects, format = 1): Effects {
  const current = (highlight) =>
    withCurrentLabels({ ...lesson, story: [{ highlight }] }, format).story[0].highlight.slice(
      0,
      highlight.length,
    )
  return {
    ...effects,
    highlights: current(effects.highlights),
    messages: current(effects.messages),
  }
}

async function problemsOf(lesson: ScenarioDocument, entry: RecordedSteps): Promise<string[]> {
  const { runs, steps, revision, fingerprints } = entry
  const own = teachersDocument(lesson, entry)
  const pictures = new TeacherPictures(lesson, own)
  const problems: string[] = []
  for (const [i, { step, inFile, effects }] of steps.entries()) {
    const picture = own.story[i]
    const { fingerprint } = pictures.trial(picture).summary
    // In a corrected run, the step's time may mean another event. The page says that the lesson was revised.
    const isSameRun = recordsHash(fingerprint) === recordsHash(fingerprints[step.run])
    if (lesson.revision > revision && !isSameRun) continue
    // Several releases have recorded the same step, at different places in their stories.
    const key = JSON.stringify([{ ...picture, id: null, run: runs[step.run] }, effects])
    const lost = await cacheForRun(lesson, {}, key, () =>
      lostEffects(pictures, picture, inCurrentLabels(lesson, effects, entry.format)),
    )
    if (lost.length > 0)
      problems.push(`${lost.join('; ')} in ${JSON.stringify({ ...step, ...inFile })}`)
  }
  return problems
}

/** Call it beside the lesson's other tests, whose runs it shares. */
export function testTeacherSteps(lesson: ScenarioDocument): void {
  for (const entry of corpus('steps').filter(({ scenario }) => scenario === lesson.id))
    test(`a teacher’s steps of ${entry.release} still draw and highlight`, async () => {
      expect(await problemsOf(lesson, entry), REWORDING_ADVICE).toEqual([])
    })
}
