/** Reads a file that was handed in as the link that would hold the same work. */

import { ownInterventions } from '../../scenario/document/binding/placed-faults.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { protocolFile } from '../../scenario/document/loading/input-file.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import type { LinkState } from '../../sharing/links/state.ts'
import type { OpenedLink } from './assignment.ts'
import { type AnswerFile, quoteEntry } from './intake/entry.ts'

export interface TeacherLink {
  readonly state: LinkState
  readonly document: ScenarioDocument
}

/** A sentence if the file cannot be an answer. */
export function openAnswerFile(
  { name, kind, text }: AnswerFile,
  teacher: TeacherLink,
): OpenedLink | string {
  // The fingerprint is that of the teacher's own run.
  const { fingerprint, ...state } = teacher.state
  const isExercise = state.challenge === undefined
  if (kind === 'code') {
    if (!isExercise)
      return `The file ${quoteEntry(name)} holds code, but a challenge is answered with a link.`
    // The exercise loads the code, and reports its errors.
    const document = { ...teacher.document, protocol: protocolFile(text).protocol }
    return { state: { ...state, document }, document }
  }
  const load = loadDocument(text, { hosts: HOST_LIMITS.file })
  if (!load.ok) return `The file ${quoteEntry(name)} cannot be opened. ${load.sentence}`
  const { document } = load
  if (isExercise) return { state: { ...state, document }, document }
  const { parameters } = state.inputs
  const given = new Set(ownInterventions(teacher.document, parameters).map(formatIntervention))
  const interventions = ownInterventions(document, parameters).filter(
    (fault) => !given.has(formatIntervention(fault)),
  )
  if (interventions.length === 0)
    return `The file ${quoteEntry(name)} adds no faults. Add them before you save the scenario, or hand in the link.`
  const inputs = { ...state.inputs, seed: defaultInputs(document).seed, interventions }
  return { state: { ...state, inputs, document }, document }
}
