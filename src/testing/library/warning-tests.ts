/** The command line does not look for these warnings in the library's scenarios, and relies on this test. */
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../document/document.ts'
import { inputsToInspect, lessonWarnings, runsToInspect } from '../../experiment/warnings/lesson.ts'
import { loadLessonModel } from '../../ui/picture/load-model.ts'
import { cachedTrial } from './cached-runs.ts'

export function testWarnings(document: ScenarioDocument): void {
  test('every name in its stage, ties and cases matches something', async () => {
    const hasStage = cachedTrial(document).setup.stage !== undefined
    const models = new Map()
    for (const run of runsToInspect(document, hasStage))
      models.set(run, await loadLessonModel(cachedTrial(document, inputsToInspect(document, run))))
    expect(lessonWarnings(document, models)).toEqual([])
  })
}
