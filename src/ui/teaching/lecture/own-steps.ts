/** Edits a lecturer's own steps as rows, and stores them again in the annotations of their parts' links. */

import { dequal } from 'dequal'
import { usualRun } from '../../../scenario/document/annotation/annotated-runs.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type {
  AnnotatedRun,
  Annotation,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import { type OwnStep, ownStepsOf, withSteps } from '../../../sharing/links/annotated-steps.ts'
import { lecturePart } from '../../../sharing/links/lecture.ts'
import { encodeLink } from '../../../sharing/links/link.ts'
import type { LinkState } from '../../../sharing/links/state.ts'
import { decodedPart } from '../../store/story/lecture-part.ts'
import { haveSameLesson, lessonId, type Row } from './outline.ts'
import { insertRows, type RowEdit } from './row-edits.ts'

type Runs = NonNullable<Annotation['runs']>
type OwnLink = LinkState & { readonly annotation: Annotation }

/** `row` is an own step. */
const linkOf = (row: Row): OwnLink => decodedPart(row.part) as OwnLink

/** Gives all rows of the lesson of `host` another link. */
function withLink(
  rows: readonly Row[],
  host: Row,
  link: OwnLink,
  change = (row: Row) => row,
): Row[] {
  const annotation = { id: lessonId(host), ...link.annotation }
  const title = annotation.title.trim() || host.part.title
  const part = lecturePart(title, encodeLink({ ...link, annotation }))
  return rows.map((row) => (haveSameLesson(row, host) ? change({ ...row, part }) : row))
}

/** The lesson's named runs, and then its main run, which a step shows if it names none. */
function runsOf(row: Row): Runs {
  const { runs = [], run } = linkOf(row).annotation
  return [...runs, { title: '', ...(run as AnnotatedRun) }]
}

const runIndex = (row: Row): number => row.step?.run ?? runsOf(row).length - 1

export const runOfRow = (row: Row): Runs[number] => runsOf(row)[runIndex(row)] as Runs[number]

export const haveSameRun = (a: Row, b: Row): boolean =>
  Boolean(a.step && b.step) && haveSameLesson(a, b) && a.step?.run === b.step?.run

/** Replaces the runs that `runsOf` lists. All are named from then on, so that one can change without the others. */
function withRuns(rows: readonly Row[], host: Row, runs: Runs): Row[] {
  const { main: _main, changes: _changes, ...link } = linkOf(host)
  const base = host.opening?.base?.document
  if (!base) return [...rows]
  const annotation = { ...link.annotation, run: usualRun(base), runs }
  const main = runsOf(host).length - 1
  return withLink(rows, host, { ...link, inputs: defaultInputs(base), annotation }, (row) =>
    row.step ? { ...row, step: { run: main, ...row.step } } : row,
  )
}

/** An edit of the own step with this key, unless another tab has removed it. */
const editOf =
  (key: string, edit: (rows: readonly Row[], host: Row) => readonly Row[]): RowEdit =>
  (rows) => {
    const host = rows.find((row) => row.key === key)
    return host?.step ? edit(rows, host) : rows
  }

export const changeStep = (key: string, step: OwnStep): RowEdit =>
  editOf(key, (rows, host) => rows.map((row) => (row === host ? { ...row, step } : row)))

export const renameLesson = (key: string, title: string): RowEdit =>
  editOf(key, (rows, host) => {
    const link = linkOf(host)
    return withLink(rows, host, { ...link, annotation: { ...link.annotation, title } })
  })

export const renameRun = (key: string, title: string): RowEdit =>
  editOf(key, (rows, host) =>
    withRuns(rows, host, runsOf(host).with(runIndex(host), { ...runOfRow(host), title })),
  )

/** Gives the steps that share this one's run another run. `follow` places them in it. */
export const replaceRun = (
  key: string,
  run: AnnotatedRun,
  follow = (steps: readonly OwnStep[]) => steps,
): RowEdit =>
  editOf(key, (rows, host) => {
    const its = rows.filter((row) => haveSameRun(row, host))
    const steps = follow(its.flatMap(({ step }) => step ?? []))
    const moved = rows.map((row) => {
      const step = steps[its.indexOf(row)]
      return step ? { ...row, step } : row
    })
    const named = { ...run, title: runOfRow(host).title }
    return withRuns(moved, host, runsOf(host).with(runIndex(host), named))
  })

/** All steps of a lesson number their transactions from the end of one setup. */
const haveSameScenario = (a: Row, b: Row): boolean =>
  a.step !== undefined &&
  dequal(a.opening?.base?.document, b.opening?.base?.document) &&
  a.opening?.annotation?.setupEndNs === b.opening?.annotation?.setupEndNs

/** Whether the steps of `host`'s run show the same in `run`, because that only goes on after them. */
function fitsRun(rows: readonly Row[], host: Row, run: AnnotatedRun): boolean {
  const { switches, seed, interventions } = runOfRow(host)
  const [earlier, later] = [
    run.interventions.slice(0, interventions.length),
    run.interventions.slice(interventions.length),
  ]
  const steps = rows.flatMap((row) => (haveSameRun(row, host) && row.step) || [])
  // The answer to a question, and the second run of a comparison, are played to the end.
  const isCompared = linkOf(host).annotation.steps.some(({ compare }) => compare !== undefined)
  return (
    dequal([switches, seed, interventions], [run.switches, run.seed, earlier]) &&
    later.every(
      ({ time }) => !isCompared && steps.every((step) => !step.question && step.time < time),
    )
  )
}

/** Inserts new steps of one run after the row with the key `after`. They join own steps of the same scenario, if there are any. */
export const insertSteps =
  (added: readonly Row[], after: string | undefined): RowEdit =>
  (rows) => {
    const [first] = added as [Row]
    const run = runOfRow(first)
    const selected = rows.filter((row) => row.key === after && haveSameScenario(row, first))
    const sharing = [...selected, ...rows.filter((row) => haveSameScenario(row, first))].find(
      (row) => fitsRun(rows, row, run),
    )
    const host = sharing ?? selected[0]
    if (!host) return insertRows(added, after)(rows)
    const horizonNs = Math.max(run.horizonNs ?? 0, runOfRow(host).horizonNs ?? 0)
    const all = sharing
      ? replaceRun(host.key, { ...run, ...(horizonNs > 0 && { horizonNs }) })(rows)
      : withRuns(rows, host, [...runsOf(host), run])
    const { part, opening } = all[rows.indexOf(host)] as Row
    const index = sharing ? runIndex(host) : runsOf(host).length
    const joined = added.map((row) => ({
      ...row,
      ...{ part, opening },
      // It gets its id when it is stored.
      step: { ...(row.step as OwnStep), id: -1, run: index },
    }))
    return insertRows(joined, after)(all)
  }

function withLessonStored(rows: readonly Row[], host: Row): readonly Row[] {
  const link = decodedPart(host.part)
  if (!link?.annotation) return rows
  const its = rows.filter((row) => row.step && haveSameLesson(row, host))
  const annotation = withSteps(
    link.annotation,
    its.flatMap(({ step }) => step ?? []),
  )
  if (dequal(annotation, { ...link.annotation, steps: ownStepsOf(link.annotation) })) return rows
  const lesson = [...its.map((_, i) => `step-${i + 1}`), TAKEAWAY]
  return withLink(rows, host, { ...link, annotation }, (row) => {
    const index = its.findIndex(({ key }) => key === row.key)
    const step = annotation.steps[index] as OwnStep | undefined
    return step ? { ...row, lesson, step, page: lesson[index] as string } : { ...row, lesson }
  })
}

/** Makes each own lesson's link hold the steps of its rows, in the outline's order. */
export function withStepsStored(rows: readonly Row[]): readonly Row[] {
  const own = rows.filter(({ step }) => step)
  const firsts = own.filter((row) => own.find((each) => haveSameLesson(each, row)) === row)
  return firsts.reduce(withLessonStored, rows)
}
