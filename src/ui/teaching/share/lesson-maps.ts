/** Makes a lesson's “What if?” maps away from the screen, for an export. `mapPages` draws them. */

import { filledText } from '../../../analysis/story/placeholders.ts'
import { paragraphsOf } from '../../../base/marked-text.ts'
import { type FaultPoint, stretchOf } from '../../../explanation/fault-points.ts'
import {
  linesOf,
  type MapLine,
  type MapProgress,
} from '../../../many-runs/what-if/results/window-list.ts'
import {
  type FaultOutcome,
  type MapJob,
  RUNS_MAX,
} from '../../../many-runs/what-if/results/windows.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { FAULT_KINDS, type FaultKind } from '../../../scenario/document/fault-kinds.ts'
import type { CaseRound } from '../../../scenario/document/schema/case-schema.ts'
import { inputsOfRound, roundsInOrder } from '../../../scenario/document/story/case-rounds.ts'
import { runOfStep } from '../../../scenario/document/story/pictures.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { SimulationClient } from '../../../worker/client.ts'
import { runMap } from '../../../worker/client-pool.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import { textOf } from '../../experimenting/what-if/case-words.ts'
import { KIND_QUESTIONS } from '../../experimenting/what-if/kinds.ts'
import type { TriedMap } from '../../experimenting/what-if/map-pages.tsx'
import { endOfPoints } from '../../experimenting/what-if/window-places.ts'
import type { RunView } from '../../store/app-state.ts'
import { collect } from '../../store/runs/run-view.ts'
import { figuresOfRun } from '../../store/story/page-text.ts'

export interface MapCase {
  readonly line: MapLine
  /** What the screen shows under the line. Each may contain `**bold**`, and is meant for `Bold`. */
  readonly paragraphs: readonly string[]
}

export interface LessonMap extends TriedMap {
  readonly heading: string
  /** The mapped run, and its id if it is a named one. */
  readonly inputs: RunInputs
  readonly named: string | null
  /** The title of the mapped run, if it is a named one. */
  readonly runTitle: string | undefined
  readonly cases: readonly MapCase[]
  /** Whether the limit on runs may have left faults untried. */
  readonly isPartial: boolean
}

/** Says which run a map shows. `values` are those that the user has changed in the lesson's steps. */
export function mappedRunSentence({ runTitle }: LessonMap, values: string): string {
  const run = runTitle ? `the run “${runTitle}”` : 'the lesson’s default run'
  return `The map shows ${run}${values && `, without the changed parameters (${values})`}.`
}

// One for all exports, because a client keeps its worker.
const client = new SimulationClient()

function simulate(
  document: ScenarioDocument,
  inputs: RunInputs,
  signal: AbortSignal,
): Promise<RunView> {
  return new Promise((resolve, reject) => {
    const listener = collect(inputs, document, resolve, (sentence) => reject(new Error(sentence)))
    const cancel = client.run({ inputs, document, level: 'everything' }, listener)
    signal.addEventListener('abort', () => {
      cancel()
      reject(signal.reason)
    })
  })
}

/** Tries the faults that the map tries when it opens. */
function tryFaults(job: MapJob, fromNs: number | null, signal: AbortSignal): Promise<MapProgress> {
  signal.throwIfAborted()
  return new Promise((resolve, reject) => {
    let points: readonly FaultPoint[] = []
    const outcomes = new Map<number, FaultOutcome>()
    const cancel = runMap(
      { job, fromNs, tried: [] },
      {
        found: (all) => {
          points = all
        },
        tried: (index, outcome) => void outcomes.set(index, outcome),
        failed: (sentence) => reject(new Error(sentence)),
        ended: () =>
          signal.aborted
            ? reject(signal.reason)
            : resolve({ points, outcomes, expected: null, failure: null }),
      },
    )
    signal.addEventListener('abort', cancel)
  })
}

function casesOf(document: ScenarioDocument, run: RunView, lines: readonly MapLine[]): MapCase[] {
  const values = figuresOfRun({ document, run, prepared: new Map() })
  return lines.map((line) => ({
    line,
    paragraphs: paragraphsOf(filledText(textOf(line), values)),
  }))
}

/** The ids of the written cases that describe a kind of fault. */
const casesOfKind = ({ whatIf }: ScenarioDocument, kind: FaultKind): string[] =>
  (whatIf?.cases ?? [])
    .filter(({ domains }) =>
      domains.some((domain) =>
        'lose' in domain ? kind === 'lose' : domain.faults.some((each) => each === kind),
      ),
    )
    .map(({ id }) => id)

function firstRound(document: ScenarioDocument): CaseRound {
  const run = document.story[0] && runOfStep(document, document.story[0])
  return run ? { run } : {}
}

/**
 * The maps that show the lesson's written cases, in the runs for which they were written. A later run's map must add a case.
 * A lesson without cases gets one map, of `otherwise` in the run of its first step.
 */
export async function lessonMaps(
  document: ScenarioDocument,
  otherwise: FaultKind,
  signal: AbortSignal,
): Promise<LessonMap[]> {
  const { whatIf } = document
  const maps: LessonMap[] = []
  const unseen = new Map(FAULT_KINDS.map((kind) => [kind, new Set(casesOfKind(document, kind))]))
  for (const written of whatIf ? roundsInOrder(document) : [firstRound(document)]) {
    const kinds = whatIf ? FAULT_KINDS.filter((kind) => unseen.get(kind)?.size) : [otherwise]
    if (kinds.length === 0) break
    signal.throwIfAborted()
    const inputs = inputsOfRound(document, written)
    const run = await simulate(document, inputs, signal)
    const model = await loadLessonModel(run)
    const round = whatIf && stretchOf(model, written)
    const runTitle = document.runs?.find(({ id }) => id === written.run)?.title
    for (const kind of kinds) {
      const job = { document, inputs, kind, baseline: inputs, showsCode: false }
      const progress = await tryFaults(job, round ? null : 0, signal)
      const lines = linesOf(whatIf?.cases ?? [], progress)
      const added = lines.filter(({ windows }) =>
        unseen.get(kind)?.delete(windows[0]?.outcome.case ?? ''),
      )
      if ((whatIf ? added : lines).length === 0) continue
      maps.push({
        ...{ model, kind, lines, round, runTitle, inputs },
        named: written.run ?? null,
        endNs: endOfPoints(progress.points ?? []),
        heading: KIND_QUESTIONS[kind],
        cases: casesOf(document, run, lines),
        isPartial: progress.outcomes.size === RUNS_MAX,
      })
    }
  }
  return maps
}
