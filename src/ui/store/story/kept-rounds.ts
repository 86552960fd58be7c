/** Keeps each round's answers and each lesson's seen questions in the tab, so that they survive a reload and a visit to the lesson. */
import type { StoreApi } from 'zustand/vanilla'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { Answer, AppState, Store } from '../app-state.ts'
import { INITIAL_VALUES } from '../fields.ts'
import { recallPractice, rememberPractice } from '../memory.ts'
import { isRound } from '../scenario.ts'

/** These serve where storage is full or forbidden, and in a frame, which would share it with the other frames of its deck. */
const unstored = new Map<string, string>()

function write(name: string, value: string, isEmbed: boolean): void {
  if (!isEmbed && rememberPractice(name, value)) unstored.delete(name)
  else unstored.set(name, value)
}

const read = (name: string, isEmbed = false): string | null =>
  unstored.get(name) ?? (isEmbed ? null : recallPractice(name))

const nameOf = ({ id, revision, story }: ScenarioDocument): string =>
  `${id}@${revision}.${story.map((step) => step.id).join()}`

/** Their ids, with the most recent last. */
export const seenQuestions = (lesson: string): string[] => read(lesson)?.split(',') ?? []

export function forgetAnswers(round: ScenarioDocument): void {
  unstored.delete(nameOf(round))
  rememberPractice(nameOf(round), null)
}

function keptAnswers(round: ScenarioDocument, isEmbed: boolean): AppState['answers'] {
  try {
    const kept = Object.entries<Answer>(JSON.parse(read(nameOf(round), isEmbed) ?? '{}'))
    return Object.fromEntries(kept.filter(([, { revealed }]) => typeof revealed === 'boolean'))
  } catch {
    // A round with damaged answers starts again.
    return {}
  }
}

export function keepRounds(store: StoreApi<Store>): void {
  let latest = store.getState()
  store.subscribe(() => {
    const [before, state] = [latest, store.getState()]
    latest = state
    const { document, answers, presenting, embed, openQuestion } = state
    if (!document || !isRound(state)) return
    if (openQuestion !== null && openQuestion !== before.openQuestion) {
      const others = seenQuestions(document.id).filter((id) => id !== openQuestion)
      write(document.id, [...others, openQuestion].join(), embed)
    }
    const isOpened = document !== before.document || answers === INITIAL_VALUES.answers
    // The class must not see what the lecturer chose beforehand, and its own choices are not kept.
    if (presenting) {
      if (!before.presenting) store.setState({ answers: {} })
    } else if (isOpened || before.presenting)
      store.setState({ answers: keptAnswers(document, embed) })
    else if (answers !== before.answers) write(nameOf(document), JSON.stringify(answers), embed)
  })
}
