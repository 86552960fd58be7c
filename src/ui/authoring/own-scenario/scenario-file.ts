/** A scenario's file is a saved session with its title, and with its instructions as the text of its only step. */
import { asTyped, literal } from '../../../analysis/wording/marks.ts'
import { ownInterventions } from '../../../scenario/document/binding/placed-faults.ts'
import { runsShell } from '../../../scenario/document/by-hand.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { horizonOf } from '../../../scenario/document/horizon.ts'
import { changedParameters } from '../../../scenario/document/parameters.ts'
import { orRefused } from '../../../scenario/document/refusal.ts'
import { TEXT_LIMITS } from '../../../scenario/document/schema/annotation-schema.ts'
import { SAVED_SCENARIO, withSession } from '../../../scenario/document/with-session.ts'
import { lecturePart } from '../../../sharing/links/lecture.ts'
import { decodeLink } from '../../../sharing/links/link.ts'
import { scenarioForStudents } from '../../../sharing/links/own-scenario.ts'
import type { OwnScenario } from '../../../sharing/links/state.ts'
import { UNMARKED_FILE_CHECKSUM } from '../../../sharing/upgrade/scenario-files.ts'
import { interventionName, type RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { Source } from '../../store/app-state.ts'
import { shownTitle, UNTITLED } from '../../store/own-scenario.ts'
import { versionOfData } from '../../store/own-work/versions.ts'
import { reworded } from './scenario-text.ts'
import { linkToStore } from './stored-scenarios.ts'

const NO_INSTRUCTIONS = 'All saved actions have run.'
const NO_TYPED_INSTRUCTIONS = `${NO_INSTRUCTIONS} Type to continue.`

/** Covers all but the words, values and actions, which are read from the file. */
function systemChecksum(file: ScenarioDocument): string {
  const { saved, title, names, interventions, seed, horizonNs, protocolDefaults, ...system } = file
  return versionOfData({
    ...system,
    switches: file.switches.map(({ default: _value, ...each }) => each),
    story: file.story.map(({ text, ...each }) => each),
  })
}

const instructionsInFile = ({ instructions }: OwnScenario): string =>
  instructions.trim().slice(0, TEXT_LIMITS.prose)

/** It is the students' copy. A system that is not the library's gets no checksum, because only its file has it. */
export function scenarioFile(
  { document, authored }: Source,
  inputs: RunInputs,
  own: OwnScenario,
): ScenarioDocument {
  const { saved: _earlier, ...session } = withSession(document, inputs)
  const text =
    literal(instructionsInFile(own)) ||
    (runsShell(document) ? NO_TYPED_INSTRUCTIONS : NO_INSTRUCTIONS)
  const file = {
    ...session,
    title: shownTitle(own),
    story: session.story.map((step) => ({ ...step, title: SAVED_SCENARIO, text })),
  }
  if (authored) return file
  const ownScenario = scenarioForStudents(own)
  const { link } = lecturePart('', linkToStore({ document, authored, inputs, ownScenario }))
  return { ...file, saved: { checksum: systemChecksum(file), ...(own.resolved && { link }) } }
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
      interventions: first < 0 ? [] : all.slice(first),
    },
    ownScenario: {
      title: file.title === UNTITLED ? '' : file.title,
      instructions: [NO_INSTRUCTIONS, NO_TYPED_INSTRUCTIONS].includes(text)
        ? ''
        : text.slice(0, TEXT_LIMITS.prose),
    },
  }
}

/** The text that the file's link holds, with the words that the file has now. */
function withTextOf(file: ScenarioDocument, words: OwnScenario): OwnScenario {
  const decoded = file.saved?.link && decodeLink(file.saved.link.join(''), 'ourselves')
  const own = decoded?.ok ? decoded.state.ownScenario : undefined
  if (!own) return words
  const isAsSaved =
    own.title.trim() === words.title && instructionsInFile(own) === words.instructions
  return isAsSaved ? own : reworded(own, words)
}

function checksumAsWritten(json: string): string | null {
  try {
    return systemChecksum(JSON.parse(json))
  } catch {
    return null
  }
}

/**
 * The scenario of a file, in today's lesson. `json` is the file as it was read, before any upgrade. Null if its system has
 * been edited, because then only the file itself gives its run. The same holds for another revision of the lesson, but a
 * text can be read only in the library's lesson, and must not be lost.
 */
export function scenarioOfFile(
  file: ScenarioDocument,
  json: string,
  lesson: ScenarioDocument,
): SavedScenario | null {
  const isUnedited = checksumAsWritten(json) === (file.saved?.checksum ?? UNMARKED_FILE_CHECKSUM)
  if (!isUnedited || (file.revision !== lesson.revision && !file.saved?.link)) return null
  const read = orRefused(() => ({ ok: true, ...contentsOf(file, lesson) }) as const)
  return read.ok ? { inputs: read.inputs, ownScenario: withTextOf(file, read.ownScenario) } : null
}
