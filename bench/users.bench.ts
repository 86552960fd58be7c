/**
 * The whole system with three other users: what a second and an action cost in processor time, and a session's memory.
 * An action continues the nearer trailing run, and counts until the page has the model and the pace of its first second.
 * The memory is that of the trace, the model and the worker's three simulations.
 */
import { execFileSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { sessionPaceOf } from '../src/analysis/sandbox/session-pace.ts'
import { atOnce } from '../src/base/parts.ts'
import { WHOLE } from '../src/scenario/registry/simulation.ts'
import { defaultInputs } from '../src/scenario/runner/run.ts'
import { TrailingRun } from '../src/scenario/runner/trailing-run.ts'
import type { Intervention, RunInputs } from '../src/simulation/trace/run-inputs.ts'
import { Trace } from '../src/simulation/trace/trace.ts'
import { wholeSystem } from '../src/systems/shell/scenarios/whole-system/document.ts'
import { type Recording, recordRun, type Trial, trialOf } from '../src/testing/runs/trial.ts'
import { at, typed } from '../src/testing/shell/session.ts'
import { loadLessonModel } from '../src/ui/drawing/picture/load-model.ts'
import { AHEAD_NS, BEHIND_NS, SECONDS_BEHIND } from '../src/ui/store/runs/other-users-window.ts'
import { runViewOf } from '../src/ui/store/runs/run-view.ts'
import { checkout, RELEASE } from './released-site.ts'
import {
  cpuMs,
  detail,
  goal,
  limitedRatio,
  median,
  releaseRatio,
  row,
  usedBytes,
} from './statistics.ts'

const SECOND = 1e9
const ROUNDS = 3
const SESSION: RunInputs = {
  ...defaultInputs(wholeSystem),
  parameters: { ...wholeSystem.sessionParameters, otherUsers: 'on', workstations: 4 },
  interventions: [typed(0, '')],
}
const ACTIONS = {
  'A typed line': (seconds: number) => typed(seconds, 'make -B'),
  'A crash': (seconds: number) => at(seconds, 'crash', 'F1'),
}

/** What the page does with a run before it can play it at this instant. */
async function analyse(trial: Trial, inputs: RunInputs, seconds: number) {
  const run = runViewOf(inputs, wholeSystem, trial)
  const since = run.trace.firstAt(seconds * SECOND - BEHIND_NS.first)
  const model = await loadLessonModel({ ...run, since })
  sessionPaceOf(model)
  return model
}

function trailingAt(seconds: number): TrailingRun {
  const trailing = new TrailingRun(WHOLE, wholeSystem, SESSION, { level: 'everything' })
  while (trailing.advance(SESSION, seconds * SECOND));
  return trailing
}

/** The run on screen is simulated to 20 s after the action, as far as the page ever does. */
async function actionMs({ setup, chunks }: Recording, action: Intervention): Promise<number> {
  const seconds = action.time / SECOND
  const trailing = trailingAt(seconds - SECONDS_BEHIND.near)
  const shown = new Trace(chunks.filter((each) => each.simulatedNs <= action.time + AHEAD_NS.step))
  const interventions = [...SESSION.interventions, action]
  const inputs = { ...SESSION, interventions, horizonNs: action.time + AHEAD_NS.atOnce }
  // Garbage from the preparation must not be collected during the measurement.
  usedBytes()
  return cpuMs(() => {
    const trace = new Trace(chunks.slice(0, trailing.chunksDropped), shown)
    const summary = atOnce(trailing.finish(inputs, { chunk: (chunk) => trace.append(chunk) }))
    return analyse({ setup, trace, summary }, inputs, seconds)
  })
}

/** The release's own benchmark measures the same line. */
function releasedLineMs(): number {
  const cwd = checkout('release')
  try {
    const printed = execFileSync(process.execPath, ['scripts/bench.mjs', 'users'], { cwd })
    return Number(/^A typed line at 10 s and at 170 s.* (\d+) ms$/m.exec(String(printed))?.[1])
  } finally {
    rmSync(cwd, { recursive: true })
  }
}

export default async function users(): Promise<void> {
  const before = usedBytes()
  let shown: Recording
  const wholeMs = await cpuMs(() => {
    shown = recordRun(wholeSystem, SESSION)
    return analyse(trialOf(shown), SESSION, 0)
  })
  const perSecondMs = wholeMs / (shown.summary.simulatedNs / SECOND)
  goal('Simulating and analysing one second', perSecondMs, ' ms', 'at most', 50)
  const kept = [await analyse(trialOf(shown), SESSION, 180), ...[177, 179.5, 180].map(trailingAt)]
  goal(
    'Memory of the page and the worker after three minutes',
    (usedBytes() - before) / 1e6,
    ' MB',
    'at most',
    260,
  )
  kept.length = 0
  const lateMs: number[] = []
  for (const [name, actionAt] of Object.entries(ACTIONS)) {
    const [early, late] = [[], []]
    for (let round = 0; round < ROUNDS; round++) {
      early.push(await actionMs(shown, actionAt(10)))
      late.push(await actionMs(shown, actionAt(170)))
    }
    row(
      `${name} at 10 s and at 170 s`,
      `${median(early).toFixed(0)} and ${median(late).toFixed(0)} ms`,
    )
    limitedRatio(`${name} at 170 s, against one at 10 s`, median(late) / median(early), 1.5)
    lateMs.push(median(late))
  }
  const releasedMs = releasedLineMs()
  detail(`A typed line at 170 s in ${RELEASE.version}`, `${releasedMs} ms`)
  releaseRatio(`A typed line at 170 s, against ${RELEASE.version}`, lateMs[0] / releasedMs, 0.25)
}
