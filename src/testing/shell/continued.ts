/** Types lines at the end of a run and continues it, as the worker does. */
import { WHOLE } from '../../scenario/registry/simulation.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import { runInParts } from '../../scenario/runner/run-in-parts.ts'
import { wholeSystem } from '../../systems/shell/scenarios/whole-system/document.ts'

export function continuedSession() {
  const state = {
    inputs: { ...defaultInputs(wholeSystem), parameters: { tour: 'off' } },
    chunks: [],
    resume: null,
    summary: null,
    restarts: -1,
  }
  const sink = {
    chunk: (chunk) => state.chunks.push(chunk),
    resumable: (resume) => Object.assign(state, { resume }),
  }
  function run() {
    const resumed = state.resume?.(state.inputs, sink)
    state.chunks.length = resumed ? state.chunks.length - 1 : 0
    if (!resumed) state.restarts++
    const parts =
      resumed ?? runInParts(WHOLE, wholeSystem, state.inputs, { level: 'everything' }, sink)
    do state.summary = parts.next().value
    while (!state.summary)
  }
  run()
  return Object.assign(state, {
    type(text, time = state.summary.simulatedNs) {
      state.inputs = {
        ...state.inputs,
        interventions: [
          ...state.inputs.interventions,
          { time, action: 'type', target: 'W1', text },
        ],
      }
      run()
    },
  })
}
