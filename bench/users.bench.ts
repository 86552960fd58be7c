/**
 * The whole system with three other users: what a second and an action cost in processor time, and a session's memory.
 * An action continues the nearer trailing run, and counts until the page has the model and the pace of its first second.
 * The memory is that of the trace, the model and the worker's three simulations.
 * The release and the working tree take turns at the late typed line.
 */
import type { Intervention, RunInputs } from '../src/simulation/trace/run-inputs.ts'
import type { Recording, Trial } from '../src/testing/runs/trial.ts'
import { RELEASE } from './released-site.ts'
import { inTurns, type Simulator, simulators } from './simulators.ts'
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

function sessionIn(simulator: Simulator) {
  const { AHEAD_NS, BEHIND_NS, SECONDS_BEHIND, Trace, TrailingRun, WHOLE } = simulator
  const document = simulator.libraryDocument('whole-system')
  const session: RunInputs = {
    ...simulator.defaultInputs(document),
    parameters: { ...document.sessionParameters, otherUsers: 'on', workstations: 4 },
    interventions: [simulator.typed(0, '')],
  }

  /** What the page does with a run before it can play it at this instant. */
  async function analyse(trial: Trial, seconds: number, inputs = session) {
    const run = simulator.runViewOf(inputs, document, trial)
    const since = run.trace.firstAt(seconds * SECOND - BEHIND_NS.first)
    const model = await simulator.loadLessonModel({ ...run, since })
    simulator.sessionPaceOf(model)
    return model
  }

  function trailingAt(seconds: number) {
    const trailing = new TrailingRun(WHOLE, document, session, { level: 'everything' })
    while (trailing.advance(session, seconds * SECOND));
    return trailing
  }

  /** The run on screen is simulated to 20 s after the action, as far as the page ever does. */
  async function actionMs({ setup, chunks }: Recording, action: Intervention): Promise<number> {
    const seconds = action.time / SECOND
    const trailing = trailingAt(seconds - SECONDS_BEHIND.near)
    const shown = new Trace(
      chunks.filter((each) => each.simulatedNs <= action.time + AHEAD_NS.step),
    )
    const interventions = [...session.interventions, action]
    const inputs = { ...session, interventions, horizonNs: action.time + AHEAD_NS.atOnce }
    // Garbage from the preparation must not be collected during the measurement.
    usedBytes()
    return cpuMs(() => {
      const trace = new Trace(chunks.slice(0, trailing.chunksDropped), shown)
      const summary = simulator.atOnce(
        trailing.finish(inputs, { chunk: (chunk) => trace.append(chunk) }),
      )
      return analyse({ setup, trace, summary }, seconds, inputs)
    })
  }
  return { record: () => simulator.recordRun(document, session), analyse, trailingAt, actionMs }
}

async function ownRows(today: Simulator): Promise<void> {
  const { record, analyse, trailingAt, actionMs } = sessionIn(today)
  const before = usedBytes()
  let shown: Recording
  const wholeMs = await cpuMs(() => {
    shown = record()
    return analyse(today.trialOf(shown), 0)
  })
  const perSecondMs = wholeMs / (shown.summary.simulatedNs / SECOND)
  goal('Simulating and analysing one second', perSecondMs, ' ms', 'at most', 50)
  const kept = [await analyse(today.trialOf(shown), 180), ...[177, 179.5, 180].map(trailingAt)]
  goal(
    'Memory of the page and the worker after three minutes',
    (usedBytes() - before) / 1e6,
    ' MB',
    'at most',
    260,
  )
  kept.length = 0
  const actions = {
    'A typed line': (seconds: number) => today.typed(seconds, 'make -B'),
    'A crash': (seconds: number) => today.at(seconds, 'crash', 'F1'),
  }
  for (const [name, actionAt] of Object.entries(actions)) {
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

function lateLineIn(simulator: Simulator): () => Promise<number> {
  const { record, actionMs } = sessionIn(simulator)
  const shown = record()
  return () => actionMs(shown, simulator.typed(170, 'make -B'))
}

export default async function users(): Promise<void> {
  const { released, today } = await simulators()
  await ownRows(today)
  const lines = { released: lateLineIn(released), today: lateLineIn(today) }
  const ms = await inTurns({ warmUp: 2, counted: 9 }, lines)
  const name = 'A typed line at 170 s'
  detail(name, `${ms.today.toFixed(0)} ms (${RELEASE.version}: ${ms.released.toFixed(0)} ms)`)
  releaseRatio(`${name}, against ${RELEASE.version}`, ms.ratio, 0.7)
}
