/** What the editor says of each line: its result in each run, its instant and its reasons. All are those of the final picture. */
import { diffArrays } from 'diff'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { type ActionResult, missedActions } from '../../../analysis/sandbox/action-results.ts'
import { reasonsOf } from '../../../analysis/sandbox/deciding-reasons.ts'
import { eventLinesOf } from '../../../analysis/sandbox/event-lines.ts'
import { askedIn } from '../../../analysis/sandbox/operation-rows.ts'
import { crossed } from '../../../analysis/wording/crossed.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { cached } from '../../../base/cached.ts'
import { lineResults } from '../../../many-runs/text/results/line-results.ts'
import { type Remark, remarksOn } from '../../../many-runs/text/results/remarks.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { withHorizonOf } from '../../../scenario/document/horizon.ts'
import { parseText, withoutComments } from '../../../scenario/text/parse.ts'
import type { Step } from '../../../scenario/text/parsed-text.ts'
import type { ResolvedRun } from '../../../scenario/text/resolved-text.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState, RunView } from '../../store/app-state.ts'
import { isSameRun } from '../../store/changes/values.ts'

/** One step in one run. */
export interface Fate extends ActionResult {
  readonly ns: number
  /** They may contain `**bold**`. */
  readonly reasons: () => readonly string[]
}

export interface Outcome {
  readonly state: Fate['state'] | 'missing' | 'wrong' | 'instant' | 'plain'
  readonly words: string
}

export interface LineNote {
  readonly line: number
  readonly outcomes: readonly Outcome[]
  readonly isWrong?: boolean
}

const MOST_REASONS = 4

/** The decisions that its operation's result rests on, or else those that follow it before the next line. */
function reasonFinder(
  document: ScenarioDocument,
  run: RunView,
  model: LessonModel,
  { lines, endNs }: ResolvedRun,
): (ns: number, result: ActionResult) => string[] {
  const { interventions: all = run.inputs.interventions, given = 0 } = run
  const missed = missedActions(run)
  const asked = askedIn(model, run.inputs.interventions, missed)
  const deciding = reasonsOf(model, asked, document.byHand?.reasons ?? [])
  const events = eventLinesOf(model, { all, given, missed }).filter(({ kind }) => kind !== 'action')
  return (ns, { operation }) => {
    const nextNs = Math.min(endNs + 1, ...lines.flatMap((each) => (each.ns > ns ? each.ns : [])))
    const own = deciding.filter(
      (each) => each.operation.start === operation?.start && run.trace.time(each.at) <= endNs,
    )
    const following = events.filter(({ cursor }) => ns <= cursor.time && cursor.time < nextNs)
    const sentences = (own.length > 0 ? own : following).map(({ sentence }) => sentence)
    return [...new Set(sentences)].slice(-MOST_REASONS)
  }
}

/** Null unless `run` is the one that was resolved. */
function fatesIn(
  document: ScenarioDocument,
  run: RunView | null,
  resolved: ResolvedRun,
  steps: readonly Step[],
): Fate[] | null {
  const model = lessonModelOf(run)
  if (!run || !model) return null
  if (!isSameRun(document, withHorizonOf(run.inputs, resolved.inputs), resolved.inputs)) return null
  let find: ReturnType<typeof reasonFinder> | undefined
  return lineResults(run, model, resolved, steps)().map((result, i) => {
    const { ns = 0, missing } = resolved.lines[i] ?? {}
    const reasons = (): string[] => {
      find ??= reasonFinder(document, run, model, resolved)
      return missing ? [] : find(ns, result)
    }
    return { ...result, ns, reasons }
  })
}

interface Fates {
  readonly steps: readonly Step[]
  /** For each run on screen, one for each step. */
  readonly runs: readonly (readonly Fate[])[]
  /** The text may have other comments than when it was resolved. After any other edit, it has no remarks until it has run. */
  readonly remarksOn: (text: string) => readonly Remark[]
}

const known = cached((_: object): { key?: readonly unknown[]; fates?: Fates | null } => ({}))

/** Null while the runs on screen are not yet the text's. It stays the same object until they change. */
export function fatesHere({
  document,
  ownScenario,
  run,
  other,
  comparison,
}: AppState): Fates | null {
  const resolved = ownScenario?.resolved
  if (!document || !resolved) return null
  const [last, key] = [known(resolved), [lessonModelOf(run), lessonModelOf(other), comparison]]
  if (last.key?.every((each, i) => each === key[i])) return last.fates ?? null
  const { steps } = parseText(resolved.text)
  const { main, compared } = resolved
  const runs = [
    fatesIn(document, run, main, steps),
    ...(compared && comparison?.kind === 'text' ? [fatesIn(document, other, compared, steps)] : []),
  ]
  const remarks = (text: string): Remark[] => {
    const [first, second] = [run, other].map((each) => {
      const model = lessonModelOf(each)
      return each && model && { ...each, model }
    })
    const hasAllRuns = !compared || runs.length > 1
    if (!first || !hasAllRuns || withoutComments(text) !== resolved.text) return []
    const others = compared && second ? [{ resolved: compared, run: second }] : []
    return remarksOn(document, text, [{ resolved: main, run: first }, ...others])
  }
  last.key = key
  last.fates = runs.every((each) => each !== null) ? { steps, runs, remarksOn: remarks } : null
  return last.fates
}

/** By their numbers, the lines of a text that are as they were resolved, each with its fate in every run. */
export function fatesByLine({ steps, runs }: Fates, text: string): Map<number, Fate[]> {
  const typed = parseText(text).steps
  const wordsOf = (all: readonly Step[]): string[] => all.map(({ line }) => line.text)
  const found = new Map<number, Fate[]>()
  let [old, now] = [0, 0]
  for (const { added, removed, count } of diffArrays(wordsOf(steps), wordsOf(typed))) {
    for (let i = 0; i < count && !added && !removed; i++)
      found.set(
        typed[now + i]?.line.number ?? 0,
        runs.flatMap((each) => each[old + i] ?? []),
      )
    if (!added) old += count
    if (!removed) now += count
  }
  return found
}

const warning = (words: string): Outcome => ({ state: 'missing', words: `⚠\ufe0e ${words}` })

export const noteOfRemark = ({ line, words }: Remark): LineNote => ({
  line,
  outcomes: [warning(words)],
})

/** Only an operation can succeed, so a fault that has struck is not shown as a success. */
function outcomeOf({ state: own, words, note, operation }: Fate): Outcome {
  const state =
    own === 'unconfirmed' && note ? 'missing' : own === 'done' && !operation ? 'plain' : own
  if (state === 'failed') return { state, words: crossed(words, operation?.isWrong) }
  return state === 'missing' ? warning(words) : { state, words }
}

/** Beside a wrong result, an operation that only fails is what the safeguard does, such as an abort. */
const isCure = (fate: Fate, fates: readonly Fate[]): boolean =>
  fate.state === 'failed' &&
  !fate.operation?.isWrong &&
  fates.some(({ operation }) => operation?.isWrong)

/** Where two runs agree, that is said once. */
export function outcomesOf(fates: readonly Fate[], hasInstants: boolean): Outcome[] {
  const numbered = (all: readonly Outcome[]): Outcome[] =>
    all.every(({ words }) => words === all[0]?.words)
      ? all.slice(0, 1)
      : all.map((each, i) => ({ ...each, words: `Run ${i + 1}: ${each.words}` }))
  const instants = fates.map(
    ({ ns }): Outcome => ({ state: 'instant', words: `at ${shortTime(ns)}` }),
  )
  const results = fates.map(
    (each): Outcome =>
      isCure(each, fates) ? { state: 'plain', words: each.words } : outcomeOf(each),
  )
  return [...(hasInstants ? numbered(instants) : []), ...numbered(results)]
}
