/** The students' copy of each part of a lecture. */

import type { Annotation } from '../../scenario/document/schema/annotation-schema.ts'
import { type LecturePart, lecturePart, type PageWords } from './lecture.ts'
import { isOwnPageLink, isSkippedIn, linkOfPart } from './lecture-pages.ts'
import { lackOf } from './lecture-words.ts'
import { decodePart, encodeWith, isSameText } from './link-text.ts'
import { withStudentsScenario } from './own-scenario.ts'
import type { Carrier } from './payloads.ts'
import { LINK, PAGE_WORDS, PART, publicPart } from './public-fields.ts'
import type { LinkState } from './state.ts'
import { challengeForStudents } from './students-challenge.ts'
import type { StudentsPart } from './students-link.ts'
import { type Disclosure, pagesOfSteps, stepsForStudents } from './students-steps.ts'

export interface CopiedPart {
  readonly part: StudentsPart
  /** If the part has own steps: the new id of each page that is left, by its former id. */
  readonly pages?: ReadonlyMap<string, string>
}

function wordsForStudents(written: PageWords, disclosure: Disclosure): PageWords | [] {
  const words = publicPart(written, PAGE_WORDS, disclosure)
  const { question, ...withoutQuestion } = words
  const shown = question && lackOf(question) === null ? words : withoutQuestion
  const { page, checksum, ...fields } = shown
  return Object.keys(fields).length > 0 ? shown : []
}

/** Leaves out the notes, and all that the teacher has written on skipped pages. */
function withoutPrivateWords(written: LecturePart, disclosure: Disclosure): LecturePart {
  const open = publicPart(written, PART, disclosure)
  const { words: all = [], ...part } = open
  const words = all.flatMap((each) =>
    isSkippedIn(written, each.page) ? [] : wordsForStudents(each, disclosure),
  )
  return isSameText(words, all) ? open : { ...part, ...(words.length > 0 && { words }) }
}

function shownSteps(annotation: Annotation, part: LecturePart): string[] {
  const pages = pagesOfSteps(annotation)
  const [start, end] = [pages.indexOf(part.from ?? ''), pages.indexOf(part.before ?? '')]
  return pages
    .slice(Math.max(0, start), end < 0 ? undefined : end)
    .filter((page) => !isSkippedIn(part, page))
}

/** The part with the new ids of its pages. `shown` is not empty, and has those ids already. */
function renumbered(
  { from, before, skips, words, ...part }: StudentsPart,
  shown: readonly string[],
  all: readonly string[],
  pages: ReadonlyMap<string, string>,
): StudentsPart {
  const [start, end] = [all.indexOf(shown[0] ?? ''), all.indexOf(shown.at(-1) ?? '') + 1]
  const [first, next] = [all[start], all[end]]
  const between = all.slice(start, end).filter((page) => !shown.includes(page))
  const moved = words?.flatMap((each) => {
    const page = pages.get(each.page)
    return page ? { ...each, page } : []
  })
  const renamed: LecturePart = {
    ...part,
    ...(start > 0 && first && { from: first }),
    ...(next && { before: next }),
    ...(between.length > 0 && { skips: between }),
    ...(moved?.length && { words: moved }),
  }
  return renamed as StudentsPart
}

const isOfLibrary = (link: LinkState): boolean =>
  !(link.annotation ?? link.document ?? link.edit ?? link.challenge ?? link.practice) &&
  !isOwnPageLink(link)

/** Null if students do not get the part. A link that cannot be read may hold anything, and would not open for them either. */
export function partForStudents(
  carrier: Carrier,
  written: LecturePart,
  lessons: readonly LecturePart[],
  disclosure: Disclosure,
): CopiedPart | null {
  const own = decodePart(carrier, written)
  if (!own || (written.isSkipped && !isOfLibrary(own))) return null
  const part = withoutPrivateWords(written, disclosure)
  const withLink = (changed: LinkState): StudentsPart => {
    const link = publicPart(changed, LINK, disclosure)
    const encoded = link !== own && lecturePart(part.title, encodeWith(carrier, link))
    return (encoded ? { ...part, ...encoded } : part) as StudentsPart
  }
  const link = challengeForStudents(withStudentsScenario(own))
  const { annotation: steps, step } = link
  if (!steps || steps.challenge) return { part: withLink(link) }
  if (isOwnPageLink(link)) {
    // Its link holds the whole lesson in which it was made. Only Compare has the words of its step.
    const shown = step && link.view.compare && link.experiment === undefined ? [step] : []
    const { annotation, pages } = stepsForStudents(steps, shown, disclosure, step)
    return { part: withLink(atRenamedStep({ ...link, annotation }, pages)), pages }
  }
  const parts = lessons.filter((each) => linkOfPart(each) === linkOfPart(written))
  const shown = parts.flatMap((each) => shownSteps(steps, each))
  const { annotation, pages } = stepsForStudents(steps, shown, disclosure)
  const here = shownSteps(steps, written).flatMap((page) => pages.get(page) ?? [])
  if (here.length === 0) return null
  if (annotation === steps) return { part: withLink(link), pages }
  const reduced = withLink(atRenamedStep({ ...link, annotation }, pages))
  return { part: renumbered(reduced, here, pagesOfSteps(annotation), pages), pages }
}

export function atRenamedStep(link: LinkState, pages: ReadonlyMap<string, string>): LinkState {
  const { step: former, ...rest } = link
  const step = pages.get(former ?? '')
  return step ? { ...rest, step } : rest
}
