/** A scenario's file is a saved session with its title, and with its instructions as the text of its only step. */
import { dequal } from 'dequal'
import { asTyped, literal } from '../../../analysis/wording/marks.ts'
import { ownInterventions } from '../../../scenario/document/binding/placed-faults.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { horizonOf } from '../../../scenario/document/horizon.ts'
import { HOST_LIMITS, loadDocument } from '../../../scenario/document/loading/load.ts'
import { changedParameters } from '../../../scenario/document/parameters.ts'
import { orRefused } from '../../../scenario/document/refusal.ts'
import { TEXT_LIMITS } from '../../../scenario/document/schema/annotation-schema.ts'
import { SAVED_SCENARIO, withSession } from '../../../scenario/document/with-session.ts'
import type { OwnScenario } from '../../../sharing/links/state.ts'
import { interventionName, type RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { shownTitle, UNTITLED } from '../../store/own-scenario.ts'

const NO_INSTRUCTIONS = 'All saved actions have run. Type to continue.'

export function scenarioFile(
  document: ScenarioDocument,
  inputs: RunInputs,
  own: OwnScenario,
): ScenarioDocument {
  const session = withSession(document, inputs)
  const words = { title: SAVED_SCENARIO, text: literal(own.instructions.trim()) || NO_INSTRUCTIONS }
  return {
    ...session,
    title: shownTitle(own),
    story: session.story.map((step) => ({ ...step, ...words })),
  }
}

export interface SavedScenario {
  readonly inputs: RunInputs
  readonly ownScenario: OwnScenario
}

function contentsOf(file: ScenarioDocument, lesson: ScenarioDocument): SavedScenario {
  const values = Object.fromEntries(file.switches.map((each) => [each.key, each.default]))
  const parameters = changedParameters(lesson, {
    ...values,
    ...(file.names && { names: file.names }),
  })
  // A session that was begun in the Lesson has the first lines of its script.
  const script = ownInterventions(lesson, parameters).map(interventionName)
  const all = ownInterventions(file, {})
  const first = all.findIndex((each, i) => interventionName(each) !== script[i])
  const { seed } = defaultInputs(file)
  const text = asTyped(file.story[0]?.text ?? '')
  return {
    inputs: {
      ...defaultInputs(lesson),
      parameters,
      seed,
      ...horizonOf(file),
      interventions: all.slice(first),
    },
    ownScenario: {
      title: file.title === UNTITLED ? '' : file.title,
      instructions: text === NO_INSTRUCTIONS ? '' : text.slice(0, TEXT_LIMITS.prose),
    },
  }
}

/** The scenario that gives exactly this file. Null if the file has been edited, or its lesson has changed since. */
export function scenarioOfFile(
  file: ScenarioDocument,
  lesson: ScenarioDocument,
): SavedScenario | null {
  const read = orRefused(() => ({ ok: true, ...contentsOf(file, lesson) }) as const)
  if (!read.ok) return null
  // A file of an earlier release lacks the checks that the lesson has gained since. They change no run.
  const checks = (lesson.checks ?? []).filter((id) => file.checks?.includes(id))
  const text = JSON.stringify(scenarioFile({ ...lesson, checks }, read.inputs, read.ownScenario))
  const again = loadDocument(text, { hosts: HOST_LIMITS.file })
  return again.ok && dequal(again.document, file) ? read : null
}
