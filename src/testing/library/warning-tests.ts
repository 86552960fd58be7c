/** The command line does not look for these warnings in the library's scenarios, and relies on this test. */
import { expect, test } from 'vitest'
import { runsForWarnings, scenarioWarnings } from '../../explanation/warnings/scenario.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { cachedTrial } from './cached-runs.ts'

export function testWarnings(document: ScenarioDocument): void {
  test('every name in its stage, ties, cases and rules matches something', async () => {
    const hasStage = cachedTrial(document).setup.stage !== undefined
    const models = new Map()
    for (const [key, inputs] of runsForWarnings(document, hasStage))
      models.set(key, await loadLessonModel(cachedTrial(document, inputs)))
    expect(scenarioWarnings(document, hasStage, models)).toEqual([])
  })
}
