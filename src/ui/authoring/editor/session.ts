/** Keeps the problems and the preview up to date with the current draft. It outlives the screen, for Back. */

import { create } from 'zustand'
import { solutionWarnings } from '../../../many-runs/marking/solution-warnings.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { TEMPLATES } from '../../../scenario/registry/templates.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { SimulationClient } from '../../../worker/client.ts'
import type { RunView } from '../../store/app-state.ts'
import { collect } from '../../store/runs/run-view.ts'
import { pageSimulator } from '../../teaching/marking/simulator.ts'
import { checkDraft, type Verdict } from './check.ts'
import { followTitle, useDrafts } from './drafts.ts'
import { PreviewStore } from './preview-store.ts'
import { type Problem, problemAt } from './problem.ts'
import { highlightWarnings, nameWarnings, warningsOf } from './warnings.ts'

/** The pause in typing after which the draft is checked. */
const PAUSE_MS = 400

interface Checked {
  /** The text that `problems` refer to. */
  readonly text: string | null
  readonly problems: readonly Problem[]
  /** Whether a problem keeps that text out of the preview. */
  readonly isStale: boolean
}

const UNCHECKED: Checked = { text: null, problems: [], isStale: false }

export const useChecked = create<Checked>(() => UNCHECKED)

export const preview = new PreviewStore()
const simulator = new SimulationClient()
/** The value of `opened` for the draft in the preview. */
let shown = -1
/** The title of that draft's last valid text. */
let shownTitle: string | undefined

/** The named runs have a worker of their own, so that they never replace the check of a newer draft. */
let namedRuns: SimulationClient | undefined

function simulate(document: ScenarioDocument, inputs: RunInputs): Promise<RunView | null> {
  return new Promise((done) => {
    namedRuns ??= new SimulationClient()
    const listener = collect(inputs, document, done, () => done(null))
    namedRuns.run({ inputs, document, level: 'everything' }, listener)
  })
}

let judging: AbortController | undefined

/** A newer draft stops the worker of the one before. */
async function solutionProblems(text: string, document: ScenarioDocument): Promise<Problem[]> {
  judging?.abort()
  const controller = new AbortController()
  judging = controller
  const { judgeAttempt } = pageSimulator(controller.signal, () => controller.abort())
  const warnings = await solutionWarnings(document, judgeAttempt)
  if (controller.signal.aborted) return []
  controller.abort()
  return warnings.map(({ place, says }) => problemAt(text, place, says, 'warning'))
}

function take(text: string, verdict: Verdict): void {
  const errors = verdict.ok ? [] : [verdict.problem, ...(verdict.others ?? [])]
  const inOrder = errors.sort((a, b) => a.from - b.from)
  useChecked.setState({ text, problems: inOrder, isStale: !verdict.ok })
  if (!verdict.ok) return
  const { document, ignored = [] } = verdict
  followTitle(document.title, [shownTitle ?? [], TEMPLATES.map(({ title }) => title)].flat())
  shownTitle = document.title
  preview.show(document, async (state) => {
    const shown = { ...state, document, ignored }
    // The preview reports a picture that fails to load.
    const highlights = await highlightWarnings(text, shown).catch(() => [])
    const isCurrent = (): boolean => useChecked.getState().text === text && state.refused === null
    if (!isCurrent()) return
    const problems = [...warningsOf(text, shown), ...highlights]
    useChecked.setState({ problems })
    const names = await nameWarnings(text, shown, async (inputs) =>
      isCurrent() ? simulate(document, inputs) : null,
    ).catch(() => [])
    if (!isCurrent()) return
    const later = [...names, ...(await solutionProblems(text, document))]
    if (isCurrent() && later.length > 0) useChecked.setState({ problems: [...problems, ...later] })
  })
}

/** Returns a function that stops it. */
export function followDraft(): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let cancel: (() => void) | undefined
  const stop = (): void => {
    clearTimeout(timer)
    cancel?.()
  }
  const schedule = (): void => {
    stop()
    const { current, opened } = useDrafts.getState()
    const isNew = opened !== shown
    shown = opened
    if (isNew) {
      preview.clear()
      shownTitle = undefined
      useChecked.setState(UNCHECKED)
    }
    if (!current || current.text === useChecked.getState().text) return
    const { text } = current
    const check = (): void => {
      cancel = checkDraft(text, simulator, (verdict) => take(text, verdict))
    }
    timer = setTimeout(check, isNew ? 0 : PAUSE_MS)
  }
  schedule()
  const unsubscribe = useDrafts.subscribe((now, before) => {
    if (now.opened !== before.opened || now.current?.text !== before.current?.text) schedule()
  })
  return () => {
    stop()
    unsubscribe()
  }
}
