/**
 * The whole system with three other users: what a second and an action cost in processor time, and a session's memory.
 * An action continues the trailing run, and counts until the page has its model and its pace. The memory is that of the
 * trace, the model and the worker's two simulations.
 */
import { sessionPaceOf } from '../src/analysis/sandbox/session-pace.ts'
import { WHOLE } from '../src/registry/simulation.ts'
import { defaultInputs } from '../src/runner/run.ts'
import { TrailingRun } from '../src/runner/trailing-run.ts'
import { wholeSystem } from '../src/systems/shell/scenarios/whole-system/document.ts'
import { type Recording, recordRun, trialOf } from '../src/testing/runs/trial.ts'
import { at, typed } from '../src/testing/shell/session.ts'
import type { Chunk } from '../src/trace/record.ts'
import type { Intervention, RunInputs } from '../src/trace/run-inputs.ts'
import { loadLessonModel } from '../src/ui/picture/load-model.ts'
import { AHEAD_NS, BEHIND_NS } from '../src/ui/store/runs/other-users-window.ts'
import { runViewOf } from '../src/ui/store/runs/run-view.ts'
import { goal, limitedRatio, median, row, usedBytes } from './statistics.ts'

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

async function cpuMs(work: () => Promise<unknown>): Promise<number> {
  const start = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(start)
  return (user + system) / 1000
}

/** What the page does with a run's chunks before it can play them at this instant. */
async function analyse(recording: Recording, inputs: RunInputs, seconds: number) {
  const run = runViewOf(inputs, wholeSystem, trialOf(recording))
  const since = run.trace.firstAt(seconds * SECOND - BEHIND_NS.first)
  const model = await loadLessonModel({ ...run, since })
  sessionPaceOf(model)
  return model
}

/** The worker's second simulation, three seconds behind the cursor. */
function trailingAt(seconds: number): TrailingRun {
  const trailing = new TrailingRun(WHOLE, wholeSystem, SESSION, { level: 'everything' })
  while (trailing.advance(SESSION, (seconds - 3) * SECOND));
  return trailing
}

function actionMs(shown: Recording, action: Intervention): Promise<number> {
  const seconds = action.time / SECOND
  const trailing = trailingAt(seconds)
  const interventions = [...SESSION.interventions, action]
  const inputs = { ...SESSION, interventions, horizonNs: action.time + AHEAD_NS.afterAction }
  // Garbage from the preparation must not be collected during the measurement.
  usedBytes()
  return cpuMs(() => {
    const chunks = shown.chunks.slice(0, trailing.chunksDropped)
    const parts = trailing.finish(inputs, { chunk: (chunk: Chunk) => chunks.push(chunk) })
    let part = parts.next()
    while (!part.done) part = parts.next()
    return analyse({ setup: shown.setup, chunks, summary: part.value }, inputs, seconds)
  })
}

export default async function users(): Promise<void> {
  const before = usedBytes()
  let shown: Recording
  const wholeMs = await cpuMs(() => {
    shown = recordRun(wholeSystem, SESSION)
    return analyse(shown, SESSION, 0)
  })
  const perSecondMs = wholeMs / (shown.summary.simulatedNs / SECOND)
  goal('Simulating and analysing one second', perSecondMs, ' ms', 'at most', 50)
  const kept = [await analyse(shown, SESSION, 180), trailingAt(180), trailingAt(183)]
  goal(
    'Memory of the page and the worker after three minutes',
    (usedBytes() - before) / 1e6,
    ' MB',
    'at most',
    260,
  )
  kept.length = 0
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
  }
}
