// Links that open a state at once, which costs far less than clicking through to it.
import { TAKEAWAY } from '../src/scenario/document/story/pictures.ts'
import { fixtureDocument } from '../src/testing/fixtures/scenarios.ts'
import { linkTo } from '../src/ui/store/links/plain-links.ts'
import { defaultInputs, encodeLink, libraryDocument, recordPages, USUAL_VIEW } from './product.ts'

/** `state` has the link's further fields. */
function linkToRun(inputs, state = {}): string {
  const cursor = { time: inputs.interventions.at(-1)?.time ?? 0, ordinal: -1 }
  return encodeLink({ inputs, cursor, selection: null, view: USUAL_VIEW, ...state })
}

/** The link of a lesson's card, or of its first challenge. */
export function linkToLesson(id: string, { isChallenge = false } = {}): string {
  const lesson = libraryDocument(id)
  return linkTo(lesson, isChallenge ? lesson.challenges[0] : undefined)
}

/** Without a step it is the takeaway. A step with a question opens before its answer, unless `isAnswer` is set. */
export function linkToPage(id: string, step?: string, { isAnswer = false } = {}): string {
  return recordPages(libraryDocument(id)).find(
    (page) => page.step === step && (page.kind === 'answer') === isAnswer,
  ).link
}

/** A teacher's lecture, at the takeaway of its first lesson. */
export function linkToLecture(title: string, ids: string[]): string {
  const lessons = ids.map((id) => ({ title: id, link: [linkToLesson(id)] }))
  return linkToRun(defaultInputs(libraryDocument(ids[0])), {
    page: { step: TAKEAWAY },
    lecture: { title, lessons, index: 0 },
  })
}

/** A Sandbox at its last call. Each call is its time in ms, its machine and its text. */
export function linkToCalls(id: string, calls, parameters = {}, view = {}): string {
  const inputs = {
    ...defaultInputs(libraryDocument(id)),
    parameters: { byHand: 'on', ...parameters },
    interventions: calls.map(([ms, target, text]) => ({
      time: ms * 1e6,
      action: 'call',
      target,
      text,
    })),
  }
  return linkToRun(inputs, { showsAccount: false, view: { ...USUAL_VIEW, ...view } })
}

/** A link that carries its own scenario. */
export const linkToDocument = (document): string => linkToRun(defaultInputs(document), { document })

/** A frozen scenario, whose wording a test may rely on. */
export const linkToFixture = (id: string): string => linkToDocument(fixtureDocument(id))
