/**
 * How a link carries a document, annotation or lecture: packed, and validated when it is read. Few links do, so the
 * page loads this on demand.
 */

import * as v from 'valibot'
import { applyFinishedParts } from '../../scenario/document/annotation/unfinished-steps.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import type { Plain } from '../../scenario/document/loading/plain.ts'
import { Refusal } from '../../scenario/document/refusal.ts'
import { objectOf, text } from '../../scenario/document/schema/base-schemas.ts'
import { parseWithSchema } from '../../scenario/document/schema/parse-with-schema.ts'
import type { UpgradedScenario } from '../../scenario/upgrade/scenario.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { upgradeAnnotation } from '../upgrade/annotation.ts'
import { withFinishedDraft } from '../upgrade/draft-steps.ts'
import { withFormerRun } from '../upgrade/former-opening.ts'
import { atPageInCurrentOrder } from '../upgrade/former-order.ts'
import { documentForLink, editsCurrent, withLesson } from './edited-lesson.ts'
import { lecture, type OwnLecture } from './lecture.ts'
import type { NamedStep, PackedRaw, Raw, Unpacked } from './raw.ts'
import { SCENARIO_CARRIER } from './scenario-carrier.ts'
import type { LessonEdit } from './state.ts'
import { studentsCopy } from './students-copy.ts'

export interface Carrier {
  format(raw: Raw): string
  /** `isOwn` means that this page wrote the link, which may then be as large as a file. */
  parse(text: string, isOwn: boolean): unknown
  load(raw: PackedRaw & NamedStep, inputs: RunInputs, isOwn: boolean): Unpacked
  readonly studentsCopy: typeof studentsCopy
}

export interface WholeCarrier extends Carrier {
  readonly annotated: typeof applyFinishedParts
  readonly withFinishedDraft: typeof withFinishedDraft
  readonly carried: typeof documentForLink
  readonly editsCurrent: typeof editsCurrent
  readonly withFormerRun: typeof withFormerRun
  readonly withLesson: typeof withLesson
}

function documentOf(raw: object, isOwn: boolean): UpgradedScenario {
  const load = loadDocument(raw, { hosts: isOwn ? HOST_LIMITS.file : HOST_LIMITS.link })
  if (!load.ok) throw new Refusal('the scenario in it', load.sentence)
  return load
}

/** The seed and the faults are validated with the scenario that the edit gives. */
const edit = objectOf({
  edition: text(6),
  changes: v.array(
    v.union([v.pipe(v.number(), v.safeInteger()), v.string()], 'must be a whole number or text'),
    'must be a list',
  ),
  seed: v.exactOptional(v.unknown()),
  interventions: v.exactOptional(v.unknown()),
})

function lectureOf(raw: object, page: string | undefined): OwnLecture {
  const parsed = parseWithSchema(lecture, raw as Plain)
  if (parsed.index >= parsed.lessons.length) throw new Refusal('its lecture', 'has no such lesson')
  return atPageInCurrentOrder(parsed, page)
}

function load(raw: PackedRaw & NamedStep, inputs: RunInputs, isOwn: boolean): Unpacked {
  const { document, ignored = [] } = raw.document ? documentOf(raw.document, isOwn) : {}
  // Only the fields of a step ever changed what the reader of a link saw.
  const ofSteps = ignored.filter(({ place }) => place.startsWith('story'))
  return {
    ...(ofSteps.length > 0 && { ignored: [...new Set(ofSteps.map(({ says }) => says))] }),
    ...(document && { document }),
    ...(raw.edit ? { edit: parseWithSchema(edit, raw.edit as Plain) as LessonEdit } : {}),
    ...(raw.annotation ? { annotation: upgradeAnnotation(raw.annotation, inputs, document) } : {}),
    ...(raw.lecture ? { lecture: lectureOf(raw.lecture, raw.page ?? raw.step) } : {}),
    ...SCENARIO_CARRIER.load(raw, inputs, isOwn),
  }
}

export const CARRIER: WholeCarrier = {
  ...SCENARIO_CARRIER,
  load,
  annotated: applyFinishedParts,
  withFinishedDraft,
  carried: documentForLink,
  editsCurrent,
  withFormerRun,
  studentsCopy,
  withLesson,
}
