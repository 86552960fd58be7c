/** What a teacher has written, skipped and moved in a lecture, in terms that outlast changes to the library's lessons. */
import { TAKEAWAY } from '../../scenario/document/story/pictures.ts'
import type { LectureContents } from '../../sharing/links/lecture.ts'
import { wordsOf } from '../../sharing/links/lecture-words.ts'
import type { AppState } from '../../ui/store/app-state.ts'
import { answerHere, isAtTakeaway, placeOf } from '../../ui/store/modes/mode.ts'
import { isOnOwnPage, partBeside, partHere } from '../../ui/store/story/lecture-part.ts'
import { pageText } from '../../ui/store/story/page-text.ts'
import { stepHere } from '../../ui/store/story/steps.ts'
import { readRows } from '../../ui/teaching/lecture/outline.ts'
import type { testPage } from '../page/page.ts'

const PRESSES_MAX = 100

/** The rows of the outline. It simulates nothing. */
export async function outlineOf(lecture: LectureContents) {
  return (await readRows(lecture)).map(
    ({ index, part, opening, page, isSkipped, words, step }) => ({
      part: index,
      scenario: opening.document.id,
      // The ids of a teacher's own steps are their positions.
      page: step ? null : page,
      isSkipped,
      ...(page === null && { title: part.title, note: part.note }),
      ...(words.length > 0 && { words: words.map(({ checksum, page, ...written }) => written) }),
      ...(step && { title: step.title, text: step.text, note: step.note }),
      ...(step?.question && { question: step.question.text }),
    }),
  )
}

/** Null on a page that has only the library's words. */
function ownWordsHere(state: AppState): object | null {
  const part = partHere(state)
  if (isOnOwnPage(state)) return { title: part.title, note: part.note, place: placeOf(state) }
  const words = wordsOf(part, isAtTakeaway(state) ? TAKEAWAY : stepHere(state)?.id)
  const isOwnStep = state.annotation !== null && !isAtTakeaway(state)
  if (!words && !isOwnStep) return null
  const { title, caption, note, question } = pageText(state)
  const isAnswer = answerHere(state) !== null
  // On a takeaway, the library's paragraphs follow the teacher's.
  const own = (text: string): string => (isAtTakeaway(state) ? text.split('\n')[0] : text)
  return {
    ...((isOwnStep || words.title) && { title }),
    ...((isOwnStep || words.passages) && { caption: own(caption) }),
    ...((isOwnStep || words.note) && { note: own(note) }),
    ...((isOwnStep || words.question) &&
      question && {
        question: question.text,
        choices: question.choices,
        ...(isAnswer && { answer: question.answer, reason: question.reason }),
      }),
    ...(isOwnStep && { time: state.cursor.time }),
  }
}

/** Presses Next until the takeaway of the last part. Returns the library's steps on the way, and the teacher's words. */
export async function giveLecture({ state, act, finish }: ReturnType<typeof testPage>) {
  const [steps, ownPages] = [new Set<string>(), new Map<string, object>()]
  for (let presses = 0; presses < PRESSES_MAX; presses++) {
    const own = ownWordsHere(state())
    if (own) ownPages.set(JSON.stringify(own), own)
    if (!state().annotation && !isOnOwnPage(state()) && !isAtTakeaway(state()))
      steps.add(`${state().document.id} ${stepHere(state())?.id}`)
    if (isAtTakeaway(state()) && !partBeside(state(), 1))
      return { steps: [...steps], ownPages: [...ownPages.values()] }
    await finish(act(({ storyStep }) => storyStep(1)))
  }
  throw new Error('Next does not reach the end of the lecture.')
}
