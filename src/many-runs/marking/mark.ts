/** Marks a class's links against the teacher's. The page and `sim mark` share it. */
import { applyAnnotation } from '../../scenario/document/annotation/annotation.ts'
import { Refusal } from '../../scenario/document/refusal.ts'
import { withLesson } from '../../sharing/links/edited-lesson.ts'
import { decodeLink, encodeStudentsLink, offerLink } from '../../sharing/links/link.ts'
import { CARRIER } from '../../sharing/links/payloads.ts'
import { resolveRevision } from '../../sharing/links/revision.ts'
import { challengeForStudents } from '../../sharing/links/students-challenge.ts'
import { studentsCopy } from '../../sharing/links/students-copy.ts'
import { addressAt, type StudentsAddress } from '../../sharing/links/students-link.ts'
import { WITHOUT_NOTES } from '../../sharing/links/students-steps.ts'
import { openAnswerFile, type TeacherLink } from './answer-files.ts'
import {
  type Assignment,
  type AssignmentKind,
  type OpenedLink,
  type Simulator,
  sentenceOf,
  type Work,
} from './assignment.ts'
import { type AttemptPolicy, chooseAnswer, chooseAttempt, HOLDS, type Judged } from './attempts.ts'
import { challengeAssignment } from './challenge.ts'
import { changesOf } from './changes.ts'
import { exerciseAssignment } from './exercise.ts'
import { type Attempt, groupBy } from './intake/entry.ts'
import { withoutFilters } from './intake/mail-filters.ts'
import { personOf, type Submission } from './intake/students.ts'

const KINDS: readonly AssignmentKind[] = [challengeAssignment, exerciseAssignment]
/** Of one attempt. */
const ANSWERS_MAX = 20
const CHANGED = 'This answer was made in another version of the task, which may have given help.'

export interface Mark {
  readonly name: string
  readonly id: string
  readonly met: boolean
  readonly verdict: 'solved' | 'not solved' | 'not marked: too slow' | 'damaged link' | 'no link'
  readonly faultsUsed: number | null
  readonly reason: string
  readonly definitionChanged: boolean
  /** Students with the same number have identical solutions. */
  readonly identicalGroup: number | null
  /** The run that was judged, if it fits in a link. */
  readonly link: StudentsAddress | null
  /** Which of the student's attempts was marked, from 1. */
  readonly attempt: number | null
  readonly attempts: number
  /** The student's faults, seed and parameters, or changed lines of code; one on each line. */
  readonly changes: string
  /** Why the teacher should look at this row, or empty. */
  readonly review: string
}
type Result = Omit<Mark, 'name' | 'id' | 'identicalGroup' | 'attempt' | 'attempts' | 'review'> &
  Judged & { readonly solution: string | null }
type OpenedAssignment = Assignment & { readonly teacher: TeacherLink }

export interface MarkOptions {
  readonly simulator: Simulator
  /** The site's address, with which the links to the runs begin. */
  readonly site: string
  /** Which of a student's attempts counts; by default the last. */
  readonly attempt?: AttemptPolicy
  /** How many rows the simulator can judge at the same time; by default one. */
  readonly rowsAtOnce?: number
  /** After an abort, the rows that were finished are returned. */
  readonly signal?: AbortSignal
  /** The number of rows done, with a fraction for the current one. */
  readonly progress?: (done: number) => void
}

/** A sentence if the link cannot be read. */
async function open(link: string, simulator: Simulator): Promise<OpenedLink | string> {
  const decoded = decodeLink(link)
  if (!decoded.ok) return decoded.sentence
  let { state } = decoded
  if (state.edit) {
    const { editionsOf } = await import('../../sharing/upgrade/editions.ts')
    const edited = withLesson(state, null, editionsOf(state.inputs.scenario))
    if (!edited.ok) return edited.sentence
    state = { ...state, document: edited.document }
  }
  const found = state.document ?? simulator.findScenario(state.inputs.scenario)
  // A student's link may be to a scenario that does not load; the other rows do not need it.
  const base = (await Promise.resolve(found).catch(() => null)) ?? null
  if (!base || !state.annotation?.run) return { state, document: base }
  const load = applyAnnotation(base, state.annotation)
  return { state, document: load.ok ? load.document : null }
}

export async function openAssignment(
  link: string,
  simulator: Simulator,
): Promise<OpenedAssignment> {
  const refuse = (problem: string): never => {
    throw new Refusal('', `The teacher’s link cannot be used. ${problem}`)
  }
  const opened = await open(withoutFilters(link), simulator)
  if (typeof opened === 'string') return refuse(opened)
  const { state, document } = opened
  if (!document) return refuse(`Its scenario “${state.inputs.scenario}” cannot be opened here.`)
  const revision = resolveRevision(state.inputs.revision, document.revision)
  if (!revision.ok) return refuse(revision.sentence)
  if (state.annotation && !state.annotation.run)
    return refuse('It is a draft: open it, and copy the link from Share.')
  // The links in marks and feedback are made from this, and they reach students.
  const handedOut = challengeForStudents(state)
  const [assignment] = KINDS.flatMap((kind) => kind(handedOut, document) ?? [])
  return assignment
    ? { ...assignment, teacher: { state: handedOut, document } }
    : refuse('It names no challenge or repair exercise: open one, and copy the link from Share.')
}

function unjudged(verdict: Mark['verdict'], reason: string): Result {
  const nothing = { faultsUsed: null, definitionChanged: false, link: null, solution: null }
  const holds = verdict === 'no link' ? HOLDS.nothing : HOLDS.damage
  return { met: false, verdict, reason, ...nothing, changes: '', holds, review: [] }
}

async function markOne(
  assignment: OpenedAssignment,
  student: OpenedLink,
  site: string,
  work: Work,
): Promise<Result> {
  const unchanged = assignment.isUnchanged(student)
  const { met, deservesCredit, isTooSlow, doubt, faultsUsed, reason, solution, run } =
    await assignment
      .judge(student.state, work)
      // The teacher's scenario may refuse a fault or a parameter.
      .catch((error: unknown) => ({
        ...unjudged('not solved', `This solution cannot be run: ${sentenceOf(error)}`),
        isTooSlow: false,
        doubt: undefined,
        run: null,
      }))
  const { revision } = student.state.inputs
  const feedback = run && studentsCopy(CARRIER, run, WITHOUT_NOTES)
  const offer = feedback && offerLink(feedback)
  const notes = [
    run && !unchanged && 'The link’s definition differs from the teacher’s, which was used.',
    run &&
      revision !== run.inputs.revision &&
      `The link is to revision ${revision} of the scenario, and was run with revision ${run.inputs.revision}.`,
    offer?.problem,
  ]
  const changes = changesOf(assignment.teacher.state, assignment.teacher.document, student.state)
  // An answer that cannot be run has no `solution`.
  const hasWork = solution !== null || (!run && changes !== '')
  const [fitting, other] = hasWork ? [HOLDS.work, HOLDS.otherWork] : [HOLDS.task, HOLDS.nothing]
  const result: Result = {
    met,
    deservesCredit,
    verdict: met ? 'solved' : isTooSlow ? 'not marked: too slow' : 'not solved',
    faultsUsed,
    reason: [reason, ...notes.filter(Boolean)].join(' '),
    definitionChanged: !unchanged,
    link: offer?.link ? addressAt(site, encodeStudentsLink(feedback)) : null,
    solution,
    changes,
    holds: unchanged ? fitting : other,
    review: [
      ...(isTooSlow
        ? ['This answer may be right, and needs a teacher’s mark.']
        : [doubt ?? []].flat()),
      ...(!unchanged && hasWork ? [CHANGED] : []),
    ],
  }
  if (hasWork || !met) return result
  const review = ['The task passes as it was handed out.']
  return {
    ...result,
    met: false,
    verdict: 'not solved',
    reason: 'The answer adds nothing to the task.',
    review,
  }
}

async function markAttempt(
  assignment: OpenedAssignment,
  { links, files = [] }: Attempt,
  site: string,
  work: Work,
): Promise<Result> {
  const results: Result[] = []
  for (const answer of [...links, ...files].slice(-ANSWERS_MAX)) {
    const isLink = typeof answer === 'string'
    const opened = isLink
      ? await open(answer, work.simulator)
      : openAnswerFile(answer, assignment.teacher)
    if (typeof opened !== 'string') results.push(await markOne(assignment, opened, site, work))
    else if (isLink) results.push(unjudged('damaged link', opened))
    else
      results.push({ ...unjudged('not solved', opened), review: ['A file could not be marked.'] })
  }
  return results.length > 0
    ? chooseAnswer(results)
    : unjudged('no link', 'This row has no link with “#s=” in it.')
}

/** One mark for each submission, in their order. */
export async function markClass(
  assignment: OpenedAssignment,
  submissions: readonly Submission[],
  { simulator, site, signal, progress, attempt: policy = 'last', rowsAtOnce = 1 }: MarkOptions,
): Promise<Mark[]> {
  const marked: (Omit<Mark, 'identicalGroup'> & Pick<Result, 'solution'>)[] = []
  const parts = Array.from({ length: rowsAtOnce }, () => 0)
  let done = 0
  const waiting = submissions.entries()
  const markRows = async (_: number, lane: number): Promise<void> => {
    const report = (part: number): void => {
      parts[lane] = part
      progress?.(parts.reduce((sum, each) => sum + each, done))
    }
    const work: Work = { simulator, signal, progress: report }
    for (const [index, submission] of waiting) {
      const { name, id, earlier = [], doubts = [], isUnordered } = submission
      const results: Result[] = []
      for (const attempt of [...earlier, submission])
        results.push(await markAttempt(assignment, attempt, site, work))
      if (signal?.aborted) return
      const { holds, deservesCredit, review, ...result } = chooseAttempt(
        results,
        policy,
        isUnordered,
      )
      marked[index] = { name, id, ...result, review: [...review, ...doubts].join(' ') }
      done++
      report(0)
    }
  }
  await Promise.all(parts.map(markRows))
  const rows = marked.filter(Boolean)
  const shared = groupBy(rows, ({ solution }) => solution).filter(
    (group) => group[0]?.solution !== null && new Set(group.map(personOf)).size > 1,
  )
  const groups = new Map(shared.map(([first], i) => [first?.solution, i + 1]))
  return rows.map(({ solution, link, ...row }) => ({
    ...row,
    identicalGroup: groups.get(solution) ?? null,
    link,
  }))
}
