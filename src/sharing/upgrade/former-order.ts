/**
 * A lecture's part names only the pages at which it begins and ends, so its pages depend on the order of its lesson.
 * This divides a part that was stored before the library reordered that lesson, so that it keeps its pages and their order.
 */
import { FORMAT } from '../../scenario/document/format.ts'
import { TAKEAWAY } from '../../scenario/document/story/pictures.ts'
import type { LectureContents, LecturePart, OwnLecture } from '../links/lecture.ts'
import { linkOfPart } from '../links/lecture-pages.ts'

const ENDING = ['inside-transaction', 'inside-message', 'inside-frame', 'other-users', TAKEAWAY]
const CRASH = ['make', 'crash', 'behind', 'caught-up']

/** The pages of The whole system in format 1 and in format 2. No other lesson has been reordered. */
const FORMER = ['start', 'write', 'read', 'group', ...CRASH, ...ENDING]
export const REORDERED = ['save', 'read', 'start', ...CRASH, 'group', 'write', ...ENDING]

/** A part that is the whole lesson as the library has it follows the library, in any order. */
function dependsOnOrder(part: LecturePart): boolean {
  const isEdited = (part.from ?? part.before ?? part.skips ?? part.words) !== undefined
  return isEdited && /#s=\d+p\.whole-system@/.test(linkOfPart(part))
}

/** Marks a part that is written in today's order. Other parts have no `format`, so that earlier releases still open them. */
export const inCurrentOrder = (part: LecturePart): LecturePart =>
  dependsOnOrder(part) ? { ...part, format: FORMAT } : part

const pageAfter = (page: string | undefined): string | undefined =>
  REORDERED[REORDERED.indexOf(page ?? '') + 1]

/** The former pages of a part, in runs that follow each other today too. */
function runsOf({ from = '', before = '' }: LecturePart): string[][] {
  const [start, end] = [Math.max(0, FORMER.indexOf(from)), FORMER.indexOf(before)]
  const runs: string[][] = []
  for (const page of FORMER.slice(start, end < 0 ? undefined : Math.max(end, start + 1))) {
    const run = runs.at(-1)
    if (run && pageAfter(run.at(-1)) === page) run.push(page)
    else runs.push([page])
  }
  return runs
}

function divided(part: LecturePart): LecturePart[] {
  if (part.format !== undefined || !dependsOnOrder(part)) return [part]
  const { from, before: _, skips = [], words = [], ...rest } = part
  const runs = runsOf(part)
  const pieces = runs.map((run, i): LecturePart => {
    const before = pageAfter(run.at(-1))
    const skipped = run.filter((page) => skips.includes(page))
    const isOwn = (page: string): boolean =>
      run.includes(page) || (i === 0 && !runs.flat().includes(page))
    const written = words.filter(({ page }) => isOwn(page))
    return {
      ...rest,
      from: run[0] as string,
      ...(before && { before }),
      ...(skipped.length === run.length ? { isSkipped: true } : skipped[0] && { skips: skipped }),
      ...(written.length > 0 && { words: written }),
    }
  })
  // The outline lists the new first page as skipped, so that the lecturer can choose to show it.
  const added: LecturePart[] = from ? [] : [{ ...rest, before: 'read', isSkipped: true }]
  return [...added, ...pieces].map(inCurrentOrder)
}

export const withCurrentOrder = <Lecture extends LectureContents>(lecture: Lecture): Lecture => ({
  ...lecture,
  lessons: lecture.lessons.flatMap(divided),
})

/** For a link, whose `index` must follow the page on screen. A link that names no page is at the first that its part shows. */
export function atPageInCurrentOrder(lecture: OwnLecture, page: string | undefined): OwnLecture {
  const earlier = lecture.lessons.slice(0, lecture.index).flatMap(divided)
  const pieces = divided(lecture.lessons[lecture.index] as LecturePart)
  const position = (id = ''): number => REORDERED.indexOf(id)
  const holdsPage = ({ from, before }: LecturePart): boolean =>
    position(page) >= Math.max(0, position(from)) && (!before || position(page) < position(before))
  const found = [pieces.findIndex(holdsPage), pieces.findIndex(({ isSkipped }) => !isSkipped)]
  return { ...withCurrentOrder(lecture), index: earlier.length + (found.find((i) => i >= 0) ?? 0) }
}
