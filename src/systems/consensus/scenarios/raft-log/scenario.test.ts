// @slow
import { expect, test } from 'vitest'
import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { inputsOf } from '../../../../testing/library/slides.ts'
import { runVariant } from '../../../../testing/library/variant.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { document } from './document.ts'

function run(id, parameters = {}) {
  const inputs = inputsOf(document, id)
  return trial(document, { ...inputs, parameters: { ...inputs.parameters, ...parameters } })
}
const violated = ({ summary }) => summary.violations.map(({ check }) => check)

test('a command takes one round trip to each follower', () => {
  const { trace } = run('clean')
  const names = records(trace, Kind.accepted)
    .filter((i) => trace.time(i) > 76.9e6 && trace.time(i) < 83.3e6)
    .map((i) => /\/(\w+)\./.exec(trace.nameOf(trace.entity(i)))[1])
  expect(names).toEqual(['request', 'append', 'append', 'appended', 'appended', 'reply'])
})

test('in Figure 8 the entry is overwritten either way, but only the bug has committed it', () => {
  const [bug, correct] = [run('overwritten'), run('overwritten', { bug: 'none' })]
  expect(violated(bug)).toContain('state_machine_safety')
  expect(violated(correct)).toEqual([])
  expect(bug.summary.metrics).toMatchObject({ secondTerm: 3, conflicts: 1 })
  expect(correct.summary.metrics).toMatchObject({ secondTerm: 3, conflicts: 0, answered: 6 })
})

test('a leader that is cut off returns a stale value only if reads bypass the log', () => {
  expect(violated(run('local-reads'))).toEqual(['linearizability'])
  expect(violated(run('logged-reads'))).toEqual([])
})

test('losing every log violates Leader Completeness, although no index is applied twice', () => {
  const faults = ['S1', 'S2', 'S3'].map((server) => `450ms:reboot:${server}`)
  const { violations } = runVariant('raft-log', { parameters: { bug: 'log-lost' }, faults })
  expect(violations.map(({ check }) => check)).toEqual(['leader_completeness'])
})

test('a restarted client ignores the reply to a call that it has forgotten', () => {
  const inputs = inputsOf(document, 'overwritten')
  // C2's first request is then still unanswered.
  const restart = { time: 133_477_000, action: 'reboot', target: 'C2' }
  const interventions = [...inputs.interventions, restart].sort((a, b) => a.time - b.time)
  expect(trial(document, { ...inputs, interventions }).summary.error).toBeUndefined()
})

test('a cluster of two servers commits too', () => {
  const protocol = document.protocol.replace('"servers", [3, 5]', '"servers", [2]')
  const { summary } = trial(protocolDocument({ ...document, protocol }))
  expect(summary.metrics.answered).toBe(6)
})
