import { questionId } from '../many-runs/practice/pool.ts'
import { addContinuation } from '../many-runs/practice/state.ts'
import { derivedMetrics } from '../many-runs/search/derive.ts'
import { applyFinishedParts } from '../scenario/document/annotation/unfinished-steps.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { inputsOf } from '../scenario/document/rules/rule-runs.ts'
import {
  answeredOn,
  answeringInputs,
  type LessonPage,
  lessonInputs,
  pageIndex,
  runOfPage,
} from '../scenario/document/story/pages.ts'
import { libraryDocument, practices } from '../scenario/registry/catalogue.ts'
import { runScenario } from '../scenario/runner/run.ts'
import { withLesson } from '../sharing/links/edited-lesson.ts'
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
import type { RunInputs } from '../simulation/trace/run-inputs.ts'
import { withFault } from '../simulation/trace/run-inputs.ts'
import { challengeNamed } from './challenge.ts'
import { scenarioNamed } from './scenario-named.ts'
import type { Selection } from './selection.ts'

export function linked(link: string): Selection {
  const decoded = decodeLink(link)
  if (!decoded.ok) throw new BadInput(decoded.sentence)
  const { inputs, annotation, challenge } = decoded.state
  const { document: own, edit, isLesson } = decoded.state
  const lesson =
    edit || isLesson
      ? withLesson(decoded.state, libraryDocument(inputs.scenario), editionsOf(inputs.scenario))
      : null
  if (lesson && !lesson.ok) throw new BadInput(lesson.sentence)
  if (lesson?.note) process.stderr.write(`${lesson.note}\n`)
  const base = lesson?.document ?? own ?? scenarioNamed(inputs.scenario)
  const load = annotation?.run
    ? applyFinishedParts(base, annotation)
    : ({ ok: true, document: base } as const)
  if (!load.ok) throw new BadInput(`This link cannot be opened: ${load.sentence}`)
  const { document } = load
  const revision = resolveRevision(inputs.revision, document.revision)
  if (!revision.ok) throw new BadInput(revision.sentence)
  const { page, practice } = decoded.state
  if (practice && (page || practice.length === 0))
    return { document, inputs: inputsOfQuestion(document, page) }
  if (page) return { document, inputs: inputsOfPage(document, page) }
  const former = annotation && formerRunOf(decoded.state, document, editionsOf(document.id))
  if (former?.isCertain) process.stderr.write(`${former.notice}\n`)
  const selection = {
    document: former?.isCertain ? former.document : document,
    inputs: { ...inputs, revision: document.revision },
    ownScenario: decoded.state.ownScenario,
    challenge: challenge === undefined ? undefined : challengeNamed(document, challenge),
  }
  const notice = revision.isRevised && revisionNotice(selection, decoded.state.fingerprint)
  if (notice) process.stderr.write(`${notice}\n`)
  return selection
}

/** For a link to an earlier revision. Null if its checksum shows that the run is the same. */
function revisionNotice({ document, inputs }: Selection, theirs?: string): string | null {
  if (!theirs) return RUN_MAY_DIFFER
  const { fingerprint } = runScenario(document, inputs, { level: 'nothing' })
  return runsDiffer(linkFingerprint(fingerprint), theirs, false) ? RUN_DIFFERS : null
}

/** The run of one question in a round of practice. */
function inputsOfQuestion(document: ScenarioDocument, page: LessonPage | undefined): RunInputs {
  for (const question of practices[document.id] ?? []) {
    const situation = question.situations.find((each) => questionId(each.id) === page?.step)
    if (!situation) continue
    const inputs = inputsOf(document, situation)
    if (!page?.isAnswer) return inputs
    if (question.kind === 'state' && 'atMs' in situation)
      return addContinuation(
        inputs,
        situation.atMs,
        question.continuations?.[situation.plays ?? ''],
      )
    return 'fault' in situation ? withFault(inputs, situation.fault) : inputs
  }
  throw new BadInput('This link to a round of practice names none of its questions. Share one.')
}

/** The run that a page of the lesson shows now. */
function inputsOfPage(document: ScenarioDocument, page: LessonPage): RunInputs {
  if (pageIndex(document, page) < 0)
    throw new BadInput(`This link cannot be opened: the lesson has no step “${page.step}”.`)
  const inputs = lessonInputs(document, runOfPage(document, page))
  const question = answeredOn(document, page)
  if (!question) return inputs
  const threshold = (asked: RunInputs): unknown =>
    derivedMetrics(document, asked)[question.metric ?? '']
  return answeringInputs(document, inputs, question, threshold)
}
