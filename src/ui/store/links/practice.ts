/** Makes the round of practice that a link names. Nothing of it is loaded until a round is asked for. */
import { pools } from 'virtual:library'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { MAY_BE_NEWER } from '../../../scenario/document/refusal.ts'
import {
  drawRound,
  findQuestion,
  practiceRound,
} from '../../../scenario/document/story/practice-round.ts'
import { forgetAnswers, seenQuestions } from '../story/kept-rounds.ts'

export interface Round {
  readonly document: ScenarioDocument
  /** Says so if the lesson lacks some questions of the link. */
  readonly notice: string
}

/** The latest round. Its links must find the same document, or a turn of the page would simulate its runs again. */
let latest: { readonly lesson: ScenarioDocument; readonly document: ScenarioDocument } | undefined

const idsOf = (round?: ScenarioDocument): string[] => round?.story.map(({ id }) => id) ?? []

/** Without `ids`, it draws a new round. Undefined if the lesson has no practice. */
export async function loadRound(
  id: string,
  loading: ScenarioDocument | Promise<ScenarioDocument>,
  ids: readonly string[],
): Promise<Round | undefined> {
  const load = Object.hasOwn(pools, id) ? pools[id] : undefined
  if (!load) return undefined
  const [lesson, { default: pool }] = await Promise.all([loading, load()])
  const named = [...new Set(ids)].flatMap((its) => findQuestion(pool, its) ?? [])
  const isNew = named.length === 0
  const previous = latest?.lesson === lesson ? idsOf(latest.document) : []
  const questions = isNew
    ? drawRound(pool, Math.random, [...seenQuestions(id), ...previous])
    : named
  if (!latest || isNew || questions.map(({ step }) => step.id).join() !== previous.join())
    latest = { lesson, document: practiceRound(lesson, questions) }
  // A small pool may give the same round twice.
  if (isNew) forgetAnswers(latest.document)
  const rest = isNew ? 'so this is a new round' : 'so the round is shorter'
  const isWhole = named.length === new Set(ids).size
  const notice = isWhole
    ? ''
    : `This lesson does not have all the questions of the link, ${rest}. ${MAY_BE_NEWER}`
  return { document: latest.document, notice }
}
