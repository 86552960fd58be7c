/**
 * How a link carries a document, annotation or lecture: packed, and validated when it is read. Few links do, so the
 * page loads this on demand.
 */

import * as v from 'valibot'
import { lessonOfDraft } from '../document/annotation/annotated-runs.ts'
import { applyFinishedParts } from '../document/annotation/unfinished-steps.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { HOST_LIMITS, loadDocument } from '../document/loading/load.ts'
import type { Plain } from '../document/loading/plain.ts'
import { Refusal } from '../document/refusal.ts'
import { type Annotation, annotation } from '../document/schema/annotation-schema.ts'
import { objectOf, text } from '../document/schema/base-schemas.ts'
import { parseWithSchema } from '../document/schema/parse-with-schema.ts'
import type { RunInputs } from '../trace/run-inputs.ts'
import { documentForLink, editsCurrent, withLesson } from './edited-lesson.ts'
import { formerRunOf } from './former-run.ts'
import { lecture, type OwnLecture } from './lecture.ts'
import { formatPacked, INFLATED_MAX, OWN_INFLATED_MAX, parsePacked } from './packed.ts'
import type { Packed, PackedRaw, Raw } from './raw.ts'
import { withReleasedRules } from './released-rules.ts'
import type { LessonEdit } from './state.ts'
import { studentsEdition } from './students-edition.ts'

export interface Carrier {
  format(raw: Raw): string
  /** `isOwn` means that this page wrote the link, which may then be as large as a file. */
  parse(text: string, isOwn: boolean): unknown
  load(raw: PackedRaw, inputs: RunInputs, isOwn: boolean): Packed
  readonly annotated: typeof applyFinishedParts
  readonly lessonOfDraft: typeof lessonOfDraft
  readonly carried: typeof documentForLink
  readonly editsCurrent: typeof editsCurrent
  readonly formerRunOf: typeof formerRunOf
  readonly studentsEdition: typeof studentsEdition
  readonly withLesson: typeof withLesson
}

function documentOf(raw: object, isOwn: boolean): ScenarioDocument {
  const load = loadDocument(raw, { hosts: isOwn ? HOST_LIMITS.file : HOST_LIMITS.link })
  if (!load.ok) throw new Refusal('the scenario in it', load.sentence)
  return load.document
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

/** A scenario in the link has its own rules, whose numbers have not changed. */
function annotationOf(raw: PackedRaw, inputs: RunInputs): Annotation {
  const parsed = parseWithSchema(annotation, raw.annotation as Plain)
  return raw.document ? parsed : withReleasedRules(parsed, inputs)
}

function lectureOf(raw: object): OwnLecture {
  const parsed = parseWithSchema(lecture, raw as Plain)
  if (parsed.index >= parsed.lessons.length) throw new Refusal('its lecture', 'has no such lesson')
  return parsed
}

export const CARRIER: Carrier = {
  format: formatPacked,
  parse: (text, isOwn) => parsePacked(text, isOwn ? OWN_INFLATED_MAX : INFLATED_MAX),
  load: (raw, inputs, isOwn) => ({
    ...(raw.document ? { document: documentOf(raw.document, isOwn) } : {}),
    ...(raw.edit ? { edit: parseWithSchema(edit, raw.edit as Plain) as LessonEdit } : {}),
    ...(raw.annotation ? { annotation: annotationOf(raw, inputs) } : {}),
    ...(raw.lecture ? { lecture: lectureOf(raw.lecture) } : {}),
  }),
  annotated: applyFinishedParts,
  lessonOfDraft,
  carried: documentForLink,
  editsCurrent,
  formerRunOf,
  studentsEdition,
  withLesson,
}
