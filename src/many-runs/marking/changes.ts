/** What a student has changed in the teacher's task, as text. */
import { structuredPatch } from 'diff'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { valuesOf } from '../../scenario/document/parameters.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import type { LinkState } from '../../sharing/links/state.ts'
import { startOf } from '../search/results/challenge.ts'

const EDITS_MAX = 1000
/** A spreadsheet's cell holds 32,767 characters. */
const CHARS_MAX = 20_000

/** Hunks without context, each below the number of its line in the answer. */
function codeChanges(starter: string, code: string): string[] {
  const lines = (text: string): string => `${text.trimEnd()}\n`
  const options = { context: 0, stripTrailingCr: true, maxEditLength: EDITS_MAX }
  const patch = structuredPatch('', '', lines(starter), lines(code), '', '', options)
  if (!patch) return ['More than 1,000 lines differ.']
  return patch.hunks.flatMap((hunk) => [`Line ${hunk.newStart}:`, ...hunk.lines])
}

function runChanges(teacher: LinkState, document: ScenarioDocument, student: LinkState): string[] {
  const challenge = document.challenges?.find(({ id }) => id === teacher.challenge)
  const { scenario, parameters, seed, interventions } = student.inputs
  if (!challenge || (scenario !== document.id && !student.document)) return []
  const start = startOf(document, challenge)
  const given = valuesOf(document, start.parameters)
  return [
    ...interventions.map(formatIntervention),
    ...(seed === start.seed ? [] : [`seed=${seed}`]),
    ...Object.entries({ ...valuesOf(document, {}), ...parameters }).flatMap(([key, value]) =>
      value === given[key] ? [] : `${key}=${value}`,
    ),
  ]
}

export function changesOf(
  teacher: LinkState,
  document: ScenarioDocument,
  student: LinkState,
): string {
  const starter = teacher.challenge === undefined ? document.exercise?.starter : undefined
  const lines =
    starter === undefined
      ? runChanges(teacher, document, student)
      : codeChanges(starter, student.document?.protocol ?? starter)
  const text = lines.join('\n')
  return text.length > CHARS_MAX ? `${text.slice(0, CHARS_MAX)}…` : text
}
