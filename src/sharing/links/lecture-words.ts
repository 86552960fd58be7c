/** Puts a lecturer's words and questions into the steps of a lesson. The document and its runs stay as they are. */
import type { Prediction, ScenarioDocument, StoryStep } from '../../scenario/document/document.ts'
import { runOfStep, TAKEAWAY } from '../../scenario/document/story/pictures.ts'
import { passagesOf, sentencesIn } from '../../scenario/document/story/ties.ts'
import { checksum } from './encoding.ts'
import type { LecturePart, PageWords } from './lecture.ts'
import { pagesOfPart, positionOfPage } from './lecture-pages.ts'

export const wordsOf = (
  part: LecturePart | undefined,
  page: string | undefined,
): PageWords | undefined => part?.words?.find((each) => each.page === page)

/** The library's words on a page. A caption has one passage for each tie, after the text that precedes them. */
export function libraryWords(
  { story, takeaway }: ScenarioDocument,
  page: string,
): Required<Pick<PageWords, 'title' | 'passages' | 'note'>> {
  const step = story.find(({ id }) => id === page)
  if (!step)
    return { title: takeaway?.title ?? 'Takeaway', passages: [takeaway?.text ?? ''], note: '' }
  const passages = passagesOf(`${step.text} ${step.try ?? ''}`, step.ties ?? [])
  return { title: step.title, passages, note: step.note ?? '' }
}

/** Changes when the library changes what a page says or when it rests, or the run that it shows. Lectures store it. */
export function checksumOfPage(document: ScenarioDocument, page: string): string {
  const step = document.story.find(({ id }) => id === page)
  const named = step && runOfStep(document, step)
  const run = document.runs?.find(({ id }) => id === named)
  const { title, passages } = libraryWords(document, page)
  const events = [step?.at, step?.ties?.map(({ at }) => at)]
  return checksum(
    JSON.stringify([title, passages, events, run?.overrides, run?.seed, run?.interventions]),
  )
}

/** Whether the library has changed the page since the lecturer wrote its heading, caption or question. */
export const needsCheck = (document: ScenarioDocument, words: PageWords | undefined): boolean =>
  words?.checksum !== undefined && words.checksum !== checksumOfPage(document, words.page)

export const captionOfPassages = (passages: readonly string[]): string =>
  passages.flatMap((passage) => passage.trim() || []).join('\n\n')

/** What an own question lacks, as the end of a sentence. Null if it can be asked. */
export function lackOf({
  text,
  choices,
  correct,
}: NonNullable<PageWords['question']>): string | null {
  const texts = choices.map((choice) => choice.text.trim())
  if (text.trim() === '') return 'its text'
  if (texts.includes('')) return `the text of choice ${texts.indexOf('') + 1}`
  if (new Set(texts).size < texts.length) return 'choices that all differ'
  return choices[correct ?? -1] ? null : 'a correct choice'
}

/** Its id follows its words, so an answer to an earlier wording does not count. */
export function ownQuestion({ page, question }: PageWords): Prediction | null {
  if (!question || lackOf(question) !== null) return null
  const because = question.because.trim()
  return {
    id: `own-${checksum(JSON.stringify([page, question]))}`,
    question: question.text.trim(),
    choices: question.choices.map(({ text, feedback }, i) => ({
      text: text.trim(),
      correct: i === question.correct,
      ...(feedback?.trim() && { feedback: feedback.trim() }),
    })),
    ...(because && { because }),
  }
}

/** Words for a step that has been merged away belong to its successor, or else to the first page of their part. */
export function pageOfWords(
  document: ScenarioDocument,
  part: LecturePart,
  { page }: PageWords,
): string | undefined {
  const pages = pagesOfPart(document, part)
  const successor = page === TAKEAWAY ? page : document.story[positionOfPage(document, page)]?.id
  return pages.find((id) => id === successor) ?? pages[0]
}

/** The lecturer's note in place of `usual`, and then their words for steps that no longer exist. */
export function noteOfPage(
  document: ScenarioDocument,
  part: LecturePart,
  page: string,
  usual = '',
): string {
  const former = (part.words ?? [])
    .filter((words) => words.page !== page && pageOfWords(document, part, words) === page)
    .map(({ title = '', passages = [], note = '', question }) => {
      const choices = question?.choices.map(({ text }) => text) ?? []
      const asked = [question?.text ?? '', ...choices, question?.because ?? '']
      return captionOfPassages([
        '**From an earlier version of this lesson.**',
        title,
        ...passages,
        note,
        ...asked,
      ])
    })
  return captionOfPassages([wordsOf(part, page)?.note ?? usual, ...former])
}

/** Each passage keeps its tie, unless it is empty, or the library's ties may no longer be those that it was written for. */
function withCaption(
  document: ScenarioDocument,
  step: StoryStep,
  words: PageWords | undefined,
): StoryStep {
  const passages = words?.passages
  if (!passages) return step
  const { try: _hint, ties: usual = [], ...rest } = step
  const ties = (needsCheck(document, words) ? [] : usual).flatMap((tie, i) => {
    const [first = ''] = sentencesIn(passages[i + 1]?.trim() ?? '')
    return first === '' ? [] : { ...tie, sentence: first.trim() }
  })
  return { ...rest, text: captionOfPassages(passages), ...(ties.length > 0 && { ties }) }
}

export function rewordedStep(
  document: ScenarioDocument,
  part: LecturePart,
  step: StoryStep,
): StoryStep {
  const words = wordsOf(part, step.id)
  const { note: usual, slider, ...captioned } = withCaption(document, step, words)
  const note = noteOfPage(document, part, step.id, usual)
  const question = words && ownQuestion(words)
  // A step may have its run only through the question that the lecturer's replaces.
  const run = runOfStep(document, step)
  return {
    ...captioned,
    title: words?.title?.trim() || step.title,
    ...(note && { note }),
    // A slider prints its run's result, which may be the answer.
    ...(slider && !question && { slider }),
    ...(question && { ask: question.id, ...(run !== null && { run }) }),
  }
}
