// Metrics and the fingerprint are the same whatever is recorded: they see emissions, not the trace.
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { METRICS } from '../../scenario/registry/metrics.ts'
import { defaultInputs, runScenario } from '../../scenario/runner/run.ts'
import { lostReply } from '../../systems/ipc/scenarios/lost-reply/document.ts'
import { messageExchange } from '../../systems/ipc/scenarios/message-exchange/document.ts'
import type { RecordingLevel } from '../trace/record.ts'
import type { Intervention, RunInputs } from '../trace/run-inputs.ts'

const LEVELS: readonly RecordingLevel[] = ['everything', 'summaries', 'nothing']
const crash: Intervention[] = [
  { time: 8_000_000, action: 'crash', target: 'S' },
  { time: 30_000_000, action: 'reboot', target: 'S' },
]

const all = (document: ScenarioDocument): ScenarioDocument => ({
  ...document,
  warmUpMs: 3,
  metrics: Object.keys(METRICS).map((name) => ({ name, kind: 'run', label: name })),
})

test.each<[string, ScenarioDocument, Partial<RunInputs>]>([
  ['eight clients', messageExchange, { parameters: { clients: 8, exchanges: 20 } }],
  ['a crash', messageExchange, { parameters: { exchanges: 20 }, interventions: crash }],
  ['loss', lostReply, { parameters: { lossPercent: 30, requests: 10, duplicateTable: 'off' } }],
])('three levels measure the same: %s', (_, document, inputs) => {
  const [first, ...others] = LEVELS.map((level) => {
    const { metrics, fingerprint, violations } = runScenario(
      all(document),
      { ...defaultInputs(document), ...inputs },
      { level, checks: true },
    )
    expect(Object.values(metrics)).not.toContain(Number.NaN)
    return { metrics, fingerprint, violations }
  })
  for (const other of others) expect(other).toEqual(first)
  expect(first?.metrics.exchangeMs).toBeGreaterThan(0)
})
