/** Requests what a lesson's first page needs before anything asks for it, because each link of a chain costs a round trip. */
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { lessonsExpectedFor } from '../../../scenario/registry/expected-lessons.ts'
import { chooseLessonWorker } from '../../../worker/client-lesson.ts'
import { preloadWorker } from '../../../worker/start.ts'
import { loadGraphLayout } from '../../drawing/picture/machines/graph-layout.ts'
import { systemOfScenarioLink } from '../../store/links/packed-contents.ts'
import { scenarioIn } from '../../store/links/plain-links.ts'
import { findScenario } from './library.ts'

/** A failure is reported by whatever needs the file. */
const ignore = (): undefined => undefined

export function requestDescriptions(document: ScenarioDocument): void {
  for (const { load } of lessonsExpectedFor(document)) load().catch(ignore)
  if (document.networks?.some(({ when }) => !when)) loadGraphLayout().catch(ignore)
}

/**
 * The simulator shares the line only with the runtime, so that the run is made while the screen is still arriving.
 * Without a lesson of the library, any scenario may follow, and so the whole simulator is requested.
 */
export async function requestLesson(hash: string, requestScreen: () => void): Promise<void> {
  const id = scenarioIn(hash) || (await systemOfScenarioLink(hash))
  const lesson = Promise.resolve(findScenario(id))
  if (chooseLessonWorker(id, lesson)) await preloadWorker('lesson')
  else void preloadWorker()
  requestScreen()
  const document = await lesson.catch(ignore)
  if (document) requestDescriptions(document)
}
