/** Simulates the first run of a lesson that the user of the gallery will probably open. */
import type { StoreApi } from 'zustand/vanilla'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { lessonInputs, runOfPage } from '../../../scenario/document/story/pages.ts'
import type { RunJob } from '../../../worker/client.ts'
import type { FindScenario, Store } from '../app-state.ts'
import { openedPage } from '../story/pages.ts'
import type { Runs } from './runs.ts'

/** The run that a lesson's card opens. */
function firstJob(document: ScenarioDocument): RunJob {
  const page = openedPage({ document, authored: false, inputs: defaultInputs(document) })
  const inputs = lessonInputs(document, page && runOfPage(document, page))
  return { inputs, document, level: 'everything' }
}

export async function expectLesson(
  store: StoreApi<Store>,
  runs: Runs,
  find: FindScenario,
  id: string,
): Promise<void> {
  const isInGallery = (): boolean => store.getState().screen === 'gallery'
  if (!isInGallery()) return
  // A document that does not load is reported when its lesson is opened.
  const document = await Promise.resolve(find(id)).catch(() => undefined)
  if (document && isInGallery()) runs.early.expect(firstJob(document))
}
