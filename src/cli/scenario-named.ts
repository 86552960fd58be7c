import { existsSync } from 'node:fs'
import { nearest } from '../base/nearest.ts'
import { questionId } from '../many-runs/practice/pool.ts'
import { addContinuation } from '../many-runs/practice/state.ts'
import { derivedMetrics } from '../many-runs/search/derive.ts'
import { applyFinishedParts } from '../scenario/document/annotation/unfinished-steps.ts'
import { bindDocument } from '../scenario/document/binding/bind.ts'
import { defaultInputs } from '../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { inputsOf } from '../scenario/document/rules/rule-runs.ts'
import type { Challenge } from '../scenario/document/schema/challenge-schema.ts'
import {
  answeredOn,
  answeringInputs,
  type LessonPage,
  lessonInputs,
  pageIndex,
  runOfPage,
} from '../scenario/document/story/pages.ts'
import { gallery, libraryDocument, practices } from '../scenario/registry/catalogue.ts'
import { runScenario } from '../scenario/runner/run.ts'
import type { ResolvedText } from '../scenario/text/resolved-text.ts'
import { readAssignment, readPair } from '../sharing/links/assignments.ts'
import { withLesson } from '../sharing/links/edited-lesson.ts'
import {
  type ParsedIntervention,
  parseIntervention,
  parseTypedLine,
} from '../sharing/links/interventions.ts'
import { decodeLink } from '../sharing/links/link.ts'
import { resolveRevision } from '../sharing/links/revision.ts'
import {
  linkFingerprint,
  RUN_DIFFERS,
  RUN_MAY_DIFFER,
  runsDiffer,
} from '../sharing/links/same-run.ts'
import { editionsOf } from '../sharing/upgrade/editions.ts'
import { formerRunOf } from '../sharing/upgrade/former-run.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import type { Intervention, ParameterValue, RunInputs } from '../simulation/trace/run-inputs.ts'
import { isFromTerminal, withFault } from '../simulation/trace/run-inputs.ts'
import { typedFault } from '../simulation/trace/typed-faults.ts'
import { type Parsed, wholeNumber } from './arguments.ts'
import { challengeNamed } from './challenge.ts'
import { loadFile } from './files.ts'
import { TextFile } from './text-file.ts'


/** Refuses an unknown word, and says what may have been meant. */
export function scenarioNamed(word: string): ScenarioDocument {
  const document = libraryDocument(word)
  if (document) return document
  if (word.includes('#s=')) throw new BadInput('To run a link, write --link before it.')
  if (/[./\\]/.test(word) || existsSync(word))
    throw new BadInput(`There is no scenario “${word}”. To run a file, write --file ${word}.`)
  const ids = gallery.map(({ id }) => id)
  throw new BadInput(
    `There is no scenario “${word}”${nearest(word, ids) || `: ${ids.join(', ')}`}.`,
  )
}

