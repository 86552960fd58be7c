/** Tells the page around an embedded lesson what a student has answered and solved; see docs/hosting.md. */
import type { StoreApi } from 'zustand/vanilla'
import { guessIsClose } from '../../../analysis/story/predictions.ts'
import { judge } from '../../../many-runs/search/results/challenge.ts'
import type { RunView, Store } from '../../store/app-state.ts'
import { forHandingIn, linkOf } from '../../store/links/link.ts'
import { challengeHere } from '../../store/scenario.ts'
import { questionHere, runAnswer } from '../../store/story/questions.ts'

function answerReport(state: Store, reported: WeakSet<object>): object | null {
  const question = questionHere(state)
  const answer = state.answers[question?.id ?? '']
  if (!question || !answer?.revealed || reported.has(answer)) return null
  const { choice, guess } = answer
  const result = runAnswer(state, question)
  if (!result || (choice === null && guess === undefined)) return null
  reported.add(answer)
  const correct =
    guess === undefined
      ? choice === result.choice
      : typeof result.value === 'number' && guessIsClose(guess, result.value)
  const given = guess === undefined ? { choice: (choice ?? 0) + 1 } : { guess }
  return { scenario: state.document?.id, question: question.id, ...given, correct }
}

export const solutionOf = (state: Store): object => ({
  scenario: state.document?.id,
  link: location.href.replace(/#.*/, '') + linkOf(forHandingIn(state)),
})

export function reportResults(
  store: StoreApi<Store>,
  post: (type: string, fields: object) => void,
): void {
  const reported = new WeakSet<object>()
  let judged: RunView['summary'] = null
  store.subscribe((state) => {
    const answer = answerReport(state, reported)
    if (answer) post('answer', answer)
    const { document, run, inputs } = state
    const challenge = challengeHere(state)
    if (!document || !challenge || !run?.summary || run.inputs !== inputs || run.summary === judged)
      return
    judged = run.summary
    const { met, faultsUsed } = judge(document, challenge, { ...run, summary: run.summary })
    if (!met) return
    post('solved', { ...solutionOf(state), challenge: challenge.id, faultsUsed })
  })
}
