/**
 * Students get nothing of a scenario that has not run as it is written. If its text is ahead of its run, they would get an
 * older one. If a line does not occur, they would read of a fault that never happens.
 */
import { useEffect, useState } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { absencesIn } from '../../../scenario/text/absences.ts'
import { parseText } from '../../../scenario/text/parse.ts'
import type { LecturePart } from '../../../sharing/links/lecture.ts'
import type { OwnScenario } from '../../../sharing/links/state.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { resolveInPage } from '../../authoring/own-scenario/resolving.ts'
import { hasRun } from '../../authoring/own-scenario/scenario-text.ts'
import { withEditing } from '../../authoring/scenario-text/parts.tsx'
import { findScenario } from '../../site/loading/library.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { forHandingIn } from '../../store/links/link.ts'
import { decodedPart, partHere } from '../../store/story/lecture-part.ts'

const OLDER = 'The picture shows the scenario as it last ran.'
const NOT_YET = `The latest version of the text has not run yet. ${OLDER} Wait for it in the Sandbox.`
const CORRECT = 'Correct or remove it first.'

const absenceIn = ({ text = '', resolved }: OwnScenario): string | undefined =>
  resolved && absencesIn(parseText(text).steps, resolved)[0]

const isUnrun = (own: OwnScenario | null | undefined): boolean =>
  own?.text !== undefined && (!hasRun(own) || !!absenceIn(own))

export const hasUnrunText = ({ ownScenario }: AppState): boolean => isUnrun(ownScenario)

/** A page of the lecture that students would get. */
const unrunPart = ({ lecture }: AppState): LecturePart | undefined =>
  lecture?.lessons.find((part) => !part.isSkipped && isUnrun(decodedPart(part)?.ownScenario))

/** Students do not get a skipped page, and an answer is handed in without its lecture. */
export const cannotShare = (state: AppState): boolean =>
  unrunPart(forHandingIn(state)) !== undefined ||
  (hasUnrunText(state) && !partHere(state)?.isSkipped)

/** The editor may not be loaded, so the text is resolved here. Undefined if no line is wrong. */
async function wrongLine(
  document: ScenarioDocument | null | undefined,
  inputs: RunInputs | null | undefined,
  own: OwnScenario | null | undefined,
): Promise<string | undefined> {
  const shown = document && inputs ? { document, inputs } : undefined
  const answer = await resolveInPage(own?.text ?? '', shown)
  return answer.ok ? undefined : answer.problems[0]?.sentence
}

/** A lecture's page keeps the text with which it was added, which cannot be corrected there. */
async function whyUnrunPart(part: LecturePart): Promise<string> {
  const { inputs, ownScenario: own } = decodedPart(part) ?? {}
  const document = await findScenario(inputs?.scenario ?? '')
  const why = own && hasRun(own) ? absenceIn(own) : await wrongLine(document, inputs, own)
  return `The page “${part.title}” is not ready. ${why ?? 'Its run is older than its text.'} Skip or remove that page. You can add the scenario again once it runs as it is written.`
}

/** It names the first wrong line of the scenario on screen. */
export async function whyUnrun(store: StoreApi<Store>): Promise<string> {
  const { document, inputs, ownScenario: own } = store.getState()
  if (own && hasRun(own)) return `${absenceIn(own)} ${CORRECT}`
  const wrong = await wrongLine(document, inputs, own).catch((error: Error) => error)
  if (wrong instanceof Error) return `${NOT_YET} ${wrong.message}`
  if (wrong) return `${wrong} ${CORRECT} ${OLDER}`
  withEditing(store, ({ followerOf }) => followerOf(store))
  return NOT_YET
}

export function whyNotShared(store: StoreApi<Store>): Promise<string> {
  const part = unrunPart(store.getState())
  return part ? whyUnrunPart(part).catch((error: Error) => error.message) : whyUnrun(store)
}

export function useWhyNotShared(): string {
  const [store, own] = [useAppStore(), useApp((s) => s.ownScenario)]
  const [found, setFound] = useState<{ own: OwnScenario | null; why: string }>()
  useEffect(() => {
    whyNotShared(store).then((why) => setFound({ own, why }))
  }, [store, own])
  return found?.own === own ? found.why : 'The text is being checked…'
}
