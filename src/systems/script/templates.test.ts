// @slow
import { describe, expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { activeSteps } from '../../scenario/document/story/active-steps.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { watchSteps } from '../../scenario/runner/missing-steps.ts'
import type { Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import { TEMPLATES } from '../../testing/fixtures/templates.ts'
import { trial } from '../../testing/runs/trial.ts'

const SEEDS = Array.from({ length: 12 }, (_, i) => i + 1)

function template(id: string): ScenarioDocument {
  const { text } = TEMPLATES.find((each) => each.id === id)!
  const load = loadDocument(text, { hosts: HOST_LIMITS.link }, knownNames())
  if (!load.ok) throw new Error(load.sentence)
  return load.document
}

/** For each seed, the checks that are violated and the metrics. */
function overSeeds(id: string, inputs: (seed: number) => Partial<RunInputs> = () => ({})) {
  const document = template(id)
  return SEEDS.map((seed) => {
    const { summary } = trial(document, { seed, ...inputs(seed) }, 'nothing', { checks: true })
    const violated = [...new Set(summary.violations.map(({ check }) => check))].sort()
    return {
      seed,
      violated,
      limits: (summary.limits ?? []).map(({ limit }) => limit),
      ...summary.metrics,
    }
  })
}
const expectEach = (runs: object[], expected: object): void =>
  expect(runs).toMatchObject(SEEDS.map(() => ({ limits: [], ...expected })))
const fault = (ms: number, action: string, target: string, amount?: number): Intervention => ({
  time: ms * 1e6,
  action,
  target,
  ...(amount ? { amount } : {}),
})

test.each(TEMPLATES.map(({ id }) => id))('%s reaches every step of each variant', (id) => {
  const document = template(id)
  const pair = document.switches.find(({ key }) => key === document.pair)
  const variants =
    pair?.kind === 'choice' ? pair.values.map(({ value }) => ({ [pair.key]: value })) : [{}]
  for (const parameters of variants)
    for (const seed of SEEDS.slice(0, 4)) {
      let missing = (_: unknown): readonly string[] => ['not watched']
      const observer = (context) => {
        missing = watchSteps(context, activeSteps(document, parameters))
      }
      const { summary } = trial(document, { parameters, seed }, 'everything', { observer })
      expect(missing(summary), JSON.stringify({ parameters, seed })).toEqual([])
    }
})

test('the small department commits its transfer, and every worker answers the group’s request', () => {
  const { trace, summary } = trial(template('small-department'))
  const all = Array.from({ length: trace.length }, (_, i) => trace.read(i))
  const lastValue = (name: string) =>
    all.findLast(({ entity }) => trace.localName(entity) === name)?.after
  const repliers = all.flatMap((each) =>
    each.type === 'replied' ? trace.nameOf(each.replier) : [],
  )
  expect(summary).toMatchObject({ endReason: 'quiescent', violations: [], warnings: [] })
  expect([lastValue('outcome'), lastValue('balance'), lastValue('answer')]).toEqual([
    'committed',
    20,
    42,
  ])
  expect(repliers).toEqual([...Array(5).fill('F.bank'), 'P1.worker', 'P2.worker', 'P3.worker'])
})

describe('Lamport clocks', () => {
  const id = 'lamport-clocks'
  test('clocks increase along the ring', () => {
    expectEach(overSeeds(id), { violated: [], afterReceive: 5, finalClock: 9 })
  })
  test('ignoring timestamps violates the clock condition', () => {
    const runs = overSeeds(id, () => ({ parameters: { rule: 'ignore' } }))
    expectEach(runs, { violated: ['clock-condition'], afterReceive: 2 })
  })
  test('a lost message never returns', () => {
    const runs = overSeeds(id, () => ({ interventions: [fault(0, 'lose', 'P2.node/MSG*')] }))
    expectEach(runs, { violated: ['message-returns'], finalClock: 4 })
  })
})

describe('bully election', () => {
  const id = 'bully-election'
  const withFaults = (faults: (seed: number) => Intervention[]) =>
    overSeeds(id, (seed) => ({ interventions: faults(seed) }))
  test('the highest survivor wins', () => {
    expectEach(overSeeds(id), { violated: [], winner: 3 })
  })
  test('also if the winner crashes, during the election or after it', () => {
    expectEach(
      withFaults((seed) => [fault(80 + 5 * seed, 'crash', 'P3')]),
      { violated: [], winner: 2 },
    )
  })
  test('a restarted process takes over', () => {
    expectEach(
      withFaults((seed) => [fault(70 + 7 * seed, 'reboot', 'P4')]),
      { violated: [], winner: 4 },
    )
  })
  test('a timeout below the round trip lets a lower process win', () => {
    const runs = overSeeds(id, () => ({ parameters: { timeoutMs: '1' } }))
    for (const { violated } of runs) expect(violated).toContain('highest-wins')
  })
  test('a partition leaves two coordinators', () => {
    const runs = withFaults(() => [fault(140, 'cut', 'cable', 250)])
    expectEach(runs, { violated: ['highest-wins', 'leader-agreed'], winner: 2 })
  })
  test('a crash just before the end is too late to judge', () => {
    expectEach(
      withFaults(() => [fault(490, 'crash', 'P3')]),
      { violated: [], limits: ['run-too-short'] },
    )
  })
})

describe('Ricart–Agrawala', () => {
  const id = 'ricart-agrawala'
  test('the lower number wins a tie', () => {
    expectEach(overSeeds(id), { violated: [], holders: 1, firstHolder: 1 })
  })
  test('requests at random times enter one by one, in an order that depends on the seed', () => {
    const runs = overSeeds(id, (seed) => ({ parameters: { contenders: 3, spreadMs: seed } }))
    expectEach(runs, { violated: [], holders: 1 })
    expect(new Set(runs.map(({ firstHolder }) => firstHolder)).size).toBeGreaterThan(1)
  })
  test('granting on a tie violates mutual exclusion', () => {
    const runs = overSeeds(id, () => ({ parameters: { tie: 'grant' } }))
    expectEach(runs, { violated: ['mutual-exclusion'], holders: 2 })
  })
  test.each<[string, Partial<RunInputs>]>([
    ['deferring on a tie', { parameters: { tie: 'defer' } }],
    ['the crash of a bystander', { interventions: [fault(2, 'crash', 'P3')] }],
  ])('%s blocks every request', (_, inputs) => {
    expectEach(
      overSeeds(id, () => inputs),
      { violated: ['requests-granted'], holders: 0 },
    )
  })
})
