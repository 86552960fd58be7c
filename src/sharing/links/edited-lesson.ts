/**
 * A library lesson with the user's code. Its link holds the changes to the code, and names the edition of the lesson
 * that supplies the rest. An edition is a lesson with one text of its code and display code.
 */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { NEWER_VERSION } from '../../scenario/document/refusal.ts'
import { loadProtocol } from '../../simulation/protocol/load.ts'
import { RULES_FIGURE } from '../../simulation/trace/run-rules.ts'
import { nearestEdition } from '../upgrade/unnamed-edition.ts'
import { checksum } from './encoding.ts'
import { type Copy, type Original, ownCopy } from './own-copy.ts'
import type { LessonEdit, LinkState } from './state.ts'
import { changesBetween, withChanges } from './text-changes.ts'

const DEFAULT_PICTURE =
  'The lesson’s steps and picture no longer fit this code, so it is shown with the default picture.'
const PARTS_LEFT_OUT = 'Some of the lesson’s steps do not fit this code, and are left out.'
const UNKNOWN_EDITION = `This link changes an edition of the lesson that does not exist here. Either that edition was never published, or the link needs ${NEWER_VERSION}.`
const QUOTED_CHARS_MAX = 300

/** For each copy, the library's lesson that it was made from. */
const lessons = new WeakMap<Original, Original>()
/** The page writes its link again at every step. */
const edits = new WeakMap<Original, LessonEdit>()

export const editionOf = ({ protocol, protocolDisplay }: Original): string =>
  checksum(JSON.stringify([protocol, protocolDisplay]))

/** An exercise's link holds its task, which marking compares with the teacher's. */
export const hasEditions = ({ protocol, exercise }: Original): boolean =>
  protocol !== undefined && !exercise

/** `original` may be a copy itself. */
export function editedCopy(original: Original, protocol: string, isLibrary: boolean): Copy {
  const lesson = isLibrary && hasEditions(original) ? original : lessons.get(original)
  const copy = ownCopy(lesson ?? original, protocol)
  if (copy.ok && lesson) lessons.set(copy.document, lesson)
  return copy
}

/** A link holds these, because a lesson may change them within an edition. */
const runPartOf = ({ seed, interventions }: Pick<LessonEdit, 'seed' | 'interventions'>) => ({
  ...(seed !== undefined && { seed }),
  ...(interventions && { interventions }),
})

/** What a link holds of a document that is not the library's. */
export function documentForLink(document: ScenarioDocument): Pick<LinkState, 'document' | 'edit'> {
  const lesson = lessons.get(document)
  if (!lesson) return { document }
  const edit = edits.get(document) ?? {
    edition: editionOf(lesson),
    changes: changesBetween(lesson.protocol ?? '', document.protocol ?? ''),
    ...runPartOf(document),
  }
  edits.set(document, edit)
  return { edit }
}

/** Whether the link opens without the stored editions. */
export const editsCurrent = ({ edit }: LinkState, current?: ScenarioDocument | null): boolean =>
  Boolean(edit && current && edit.edition === editionOf(current))

export type OpenedEdit =
  | { readonly ok: true; readonly document: ScenarioDocument; readonly note: string | null }
  | { readonly ok: false; readonly sentence: string; readonly ownLines?: string }

/** The changes fit only their own edition, but the lines that the user wrote can still be recovered. */
function withoutEdition({ changes }: LessonEdit): OpenedEdit {
  const ownLines = changes.filter((change) => typeof change === 'string').join('')
  const text = ownLines.trim()
  if (text === '') return { ok: false, sentence: UNKNOWN_EDITION }
  const quoted = text.length > QUOTED_CHARS_MAX ? `${text.slice(0, QUOTED_CHARS_MAX)}…` : text
  return { ok: false, sentence: `${UNKNOWN_EDITION} Its changed lines are “${quoted}”.`, ownLines }
}

/** The document that a link with `edit` or `isLesson` opens, and a sentence if the lesson does not fit. */
export function withLesson(
  { edit, document: whole, inputs }: LinkState,
  current: ScenarioDocument | null | undefined,
  editions: readonly ScenarioDocument[],
): OpenedEdit {
  // The library's own lesson comes first, because its story may have been improved.
  const named = (edition: string): ScenarioDocument | undefined =>
    [current ?? [], editions].flat().find((each) => editionOf(each) === edition)
  if (!edit) {
    const own = whole as ScenarioDocument
    const edition = nearestEdition(editions, own.protocol ?? '')
    return inLesson(own, edition && named(editionOf(edition)))
  }
  const lesson = named(edit.edition)
  if (!lesson || !hasEditions(lesson)) return withoutEdition(edit)
  const { scenario: id, revision } = inputs
  const protocol = withChanges(lesson.protocol ?? '', edit.changes)
  const title = lesson.story.length > 0 && { title: lesson.title }
  const fields = { id, revision, ...title, ...runPartOf(edit), protocol }
  const own = loadDocument(fields, { hosts: HOST_LIMITS.link })
  if (own.ok) return inLesson(own.document, lesson)
  return { ok: false, sentence: `This link cannot be opened: ${own.sentence.replace(/\.$/, '')}.` }
}

function inLesson(own: ScenarioDocument, edition: ScenarioDocument | undefined): OpenedEdit {
  const plain = { ok: true, document: own, note: DEFAULT_PICTURE } as const
  if (!edition) return plain
  const { seed, interventions, ...lesson } = edition
  const original = { ...lesson, revision: own.revision, ...runPartOf(own) }
  const copy = editedCopy(original, own.protocol ?? '', true)
  if (!copy.ok || loadProtocol(copy.document as { protocol: string }).display.problem) return plain
  const { document } = copy
  // Any edit loses the step that shows the rules, so that one needs no notice.
  const expected = lesson.story.filter(({ figures }) => !figures?.includes(RULES_FIGURE))
  const note = document.story.length < expected.length ? PARTS_LEFT_OUT : null
  return { ok: true, document, note }
}
