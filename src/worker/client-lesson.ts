/** The small simulator of the lesson that a link opens. It gives the same runs as the whole one, and loads in half the time. */
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { namesUsedBy } from '../scenario/document/used-names.ts'

/** The files of a lesson's simulator, and those that the map's worker adds, in the order in which they are joined. */
export type LessonFiles = Readonly<Record<'simulator' | 'map', readonly string[]>>

let files: LessonFiles = { simulator: [], map: [] }
/** The names that the lesson uses, once its document has arrived. */
let known: string | undefined

const keyOf = (document: ScenarioDocument): string => JSON.stringify(namesUsedBy(document))

/** The offline store has only the whole simulator. */
function isStored(): boolean {
  try {
    return Boolean(navigator.serviceWorker?.controller)
  } catch {
    // A sandboxed frame may not even ask.
    return false
  }
}

/** Chooses a lesson's simulator, and returns whether there is one. The single file and the development server have none. */
export function chooseLessonWorker(
  id: string,
  lesson: Promise<ScenarioDocument | undefined>,
): boolean {
  const listed = JSON.parse(document.getElementById('lesson-workers')?.textContent ?? '{}')
  if (!Object.hasOwn(listed, id) || isStored()) return false
  files = listed[id]
  lesson.then(
    (its) => {
      known = its && keyOf(its)
    },
    // The failure is reported when the link is opened.
    () => undefined,
  )
  return true
}

export const lessonWorkerUrls = (part: keyof LessonFiles): string[] =>
  files[part].map((name) => `./assets/${name}`)

/** Whether it has all that the document's runs need, as it has for the lesson's practice or a teacher's steps. */
export const lessonWorkerRuns = (its: ScenarioDocument): boolean =>
  known !== undefined && keyOf(its) === known

/** The worker for a document's map. The site may have been stored since the link was opened, and the network be gone. */
export const mapWorkerFor = (its: ScenarioDocument): 'lesson-what-if' | 'what-if' =>
  lessonWorkerRuns(its) && !isStored() ? 'lesson-what-if' : 'what-if'
