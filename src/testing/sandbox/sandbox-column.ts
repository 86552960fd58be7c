/** Plays written steps in a sandbox, as “Show an answer” does, and reads the side column where they come to rest. */
import { sliceOf } from '../../analysis/lesson/slice.ts'
import { decisionsAt } from '../../analysis/lesson/work.ts'
import { reasonsOf } from '../../analysis/sandbox/deciding-reasons.ts'
import { faultEffectAt } from '../../analysis/sandbox/fault-effect.ts'
import { eventSentences } from '../../analysis/sandbox/named-events.ts'
import { askedIn } from '../../analysis/sandbox/operation-rows.ts'
import { userRowAt } from '../../analysis/sandbox/user-rows.ts'
import { withoutMarks } from '../../analysis/wording/marks.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { Values } from '../../scenario/document/parameters.ts'
import type { AnswerStep } from '../../scenario/document/schema/sandbox-schema.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { lessonModelOf } from '../../ui/drawing/picture/load-model.ts'
import { deadEndHere } from '../../ui/experimenting/sandbox/dead-ends.ts'
import { eventsSoFar, prefixOnScreen } from '../../ui/experimenting/sandbox/latest-events.tsx'
import { clockNote } from '../../ui/experimenting/sandbox/operations-panel.tsx'
import { rowsHere } from '../../ui/experimenting/sandbox/press-rows.ts'
import { violationsHere } from '../../ui/experimenting/sandbox/warnings.tsx'
import type { AppState } from '../../ui/store/app-state.ts'
import { userFaults } from '../../ui/store/changes/faults.ts'
import { showAnswer } from '../../ui/store/modes/sandbox-answer.ts'
import { testPage } from '../page/page.ts'

function otherUsersOf(state: AppState): string[] {
  const [model, prefix] = [lessonModelOf(state.run), prefixOnScreen(state)]
  const hosts = model?.setup.otherUsers?.hosts
  if (!hosts) return []
  const results = hosts.flatMap((host) => {
    const { ended, result } = userRowAt(model, host, prefix)
    return ended ? `${host}: “${ended.line}” ${result}` : []
  })
  const effect = faultEffectAt(model, userFaults(state), state.cursor.time, prefix)
  return effect ? [...results, `${effect.counts} ${effect.detail}`] : results
}

export function columnOf(state: AppState): string[] {
  const advice = deadEndHere(state)
  return [
    ...rowsHere(state).flatMap(({ label, words, reasons }) => [
      `${label}: ${words}`,
      ...reasons.map((reason) => `↳ ${reason}`),
    ]),
    ...otherUsersOf(state),
    ...violationsHere(state).map(({ heading, reason }) => `✕ ${heading} ${reason}`),
    ...(advice ? [advice.says, `[${advice.label ?? 'Start again'}]`] : []),
    ...eventsSoFar(state).map(({ sentence }) => sentence),
    clockNote(state),
  ].map(withoutMarks)
}

/** The transactions and the written values that a text names. */
const namesIn = (text: string): string[] =>
  text.replaceAll(' = ', '=').match(/\bT\d+\b|\bx=\d+/g) ?? []

/** The reasons that name only another row's operation, and those that follow their operation without depending on it. */
export function misplacedReasons(state: AppState): string[] {
  const { run, document } = state
  const model = lessonModelOf(run)
  const rows = rowsHere(state)
  const named = rows.flatMap(({ label }) => namesIn(label))
  const strangers = rows.flatMap(({ label, reasons }) =>
    reasons.filter((reason) => {
      const names = namesIn(reason.split(', because')[0]).filter((name) => named.includes(name))
      return names.length > 0 && !names.some((name) => namesIn(label).includes(name))
    }),
  )
  const asked = askedIn(model, run.inputs.interventions, run.summary.didNotApply)
  const unrelated = reasonsOf(model, asked, document.byHand.reasons ?? []).filter(
    ({ at, operation, isLater }) =>
      isLater &&
      !decisionsAt(model, at).some(({ about }) => about === operation.start) &&
      !sliceOf(model, [at]).has(operation.start),
  )
  return [...strangers, ...unrelated.map(({ sentence }) => sentence)]
}

/** Throws if a step cannot be placed or has no effect. */
export async function pageAfter(
  document: ScenarioDocument,
  steps: readonly AnswerStep[],
  values: Values = {},
): Promise<ReturnType<typeof testPage>> {
  const page = testPage(libraryDocument, { plays: false })
  const { store, state, act } = page
  await page.open(document, { entersSandbox: true })
  let lastTried = state().run
  const stop = store.subscribe(({ mode, run }) => {
    if (mode.answer && lessonModelOf(run)) lastTried = run
  })
  await act(() => showAnswer(store, { question: '', answer: '', steps, values }))
  stop()
  const { mode, notice, run } = state()
  if (!mode.answer || run.summary.didNotApply.length > 0) {
    const { interventions } = lastTried.inputs
    const later = eventSentences(lessonModelOf(lastTried))
      .filter(({ doneNs }) => doneNs >= (interventions.at(-1)?.time ?? 0))
      .map(({ sentence }) => sentence)
    const problem = notice?.sentence ?? `No effect: ${run.summary.didNotApply}`
    throw new Error(
      [problem, ...interventions.map(formatIntervention), ...new Set(later)].join('\n'),
    )
  }
  store.setState({ cursor: { time: mode.answer.endNs, ordinal: -1 }, playing: false })
  return page
}

export const columnAfter = async (...session: Parameters<typeof pageAfter>): Promise<string[]> =>
  columnOf((await pageAfter(...session)).state())
