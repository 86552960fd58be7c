// @slow
// What the sweep draws, counts and catches.
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { failedLines, failsStill } from '../../cli/sweep.ts'
import type { ScenarioDocument, Tolerance } from '../../scenario/document/document.ts'
import { library } from '../../scenario/registry/catalogue.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import { decodeLink } from '../../sharing/links/link.ts'
import { lostReply } from '../../systems/ipc/scenarios/lost-reply/document.ts'
import { sweepSize } from '../../testing/harness/sweep-size.ts'
import type { Baseline } from './random/baseline.ts'
import { drawSwarm, drawTolerated, FAULTS } from './random/draw.ts'
import { drawParameters } from './random/parameters.ts'
import { emptyCells, emptyTally, hitLines, merge } from './random/tally.ts'
import { runSeed, swarmInputs } from './swarm.ts'
import { sweepSeeds } from './sweep-seeds.ts'

const swept = library.filter(({ tolerates = [] }) => tolerates.length > 0)

test('recorded failing seeds now pass', () => {
  const file = fileURLToPath(new URL('./random/failed.txt', import.meta.url))
  expect(failedLines(file).filter((line) => failsStill(line.split(' ')[2] ?? ''))).toEqual([])
})

describe('a seed that fails', () => {
  // The fix is turned off, but the invariant is still guaranteed.
  const { 'executed-at-most-once': _, ...rest } = lostReply.promisedWhen ?? {}
  const broken: ScenarioDocument = {
    ...lostReply,
    switches: lostReply.switches.map((each) =>
      each.key === 'duplicateTable' && each.kind === 'choice'
        ? { ...each, default: 'volatile', fix: 'volatile' }
        : each,
    ),
    promisedWhen: rest,
  }
  const { failed } = sweepSeeds(broken, { from: 1, count: 60, step: 1 })

  test('is found, and its link opens the failing moment with no more faults than it takes', () => {
    expect(failed.length).toBeGreaterThan(0)
    for (const { check, link, time } of failed) {
      expect(check).toBe('executed-at-most-once')
      const decoded = decodeLink(link)
      if (!decoded.ok) throw new Error(decoded.sentence)
      const { inputs, cursor } = decoded.state
      expect(cursor.time).toBe(time)
      // A link leaves out what stands at its default: here the fix that is off.
      const again = runSeed(broken, inputs)
      expect(again.failures.map((each) => [each.check, each.time])).toContainEqual([check, time])
      expect(inputs.interventions.length).toBeLessThanOrEqual(2)
      for (let i = 0; i < inputs.interventions.length; i++) {
        const interventions = inputs.interventions.filter((_, at) => at !== i)
        expect(runSeed(broken, { ...inputs, interventions }).failures).toEqual([])
      }
    }
  })
})

describe('what is drawn', () => {
  const baseline: Baseline = {
    hosts: ['A', 'M1', 'M2', 'S'].map((name, i) => ({ name, metre: 50 * i })),
    disks: [
      { name: 'S/disk', blocks: [3, 4] },
      { name: 'A/disk', blocks: [9] },
    ],
    metres: 200,
    instants: [0, 1_000_000, 5_000_000, 5_000_007],
    frames: 100,
    endNs: 5_000_007,
    writes: [
      { host: 'S', fromNs: 1_000_000, toNs: 2_000_000 },
      { host: 'A', fromNs: 3_000_000, toNs: 3_500_000 },
    ],
  }
  const all: readonly Tolerance[] = FAULTS.map((fault) => ({ fault }))
  const seeds = Array.from({ length: 300 }, (_, i) => i + 1)
  const drawn = (tolerates: readonly Tolerance[]) =>
    seeds.map((seed) => drawSwarm(seed, tolerates, baseline))

  test('is the same for the same seed, and fits in a link', () => {
    expect(drawn(all)).toEqual(drawn(all))
    for (const { faults, healing } of drawn(all))
      expect(faults.length + healing.length).toBeLessThanOrEqual(64)
  })

  test('is every kind, alone and together, and none that is not tolerated', () => {
    const actions = drawn(all).map(({ faults }) => new Set(faults.map(({ action }) => action)))
    const met = new Set(actions.flatMap((its) => [...its]))
    for (const fault of FAULTS) if (fault !== 'spoil') expect([...met]).toContain(fault)
    expect(actions.some((its) => its.size === 1)).toBe(true)
    expect(actions.some((its) => its.size > 6)).toBe(true)
    const lossOnly = drawn([{ fault: 'lose' }]).flatMap(({ faults }) => faults)
    expect(new Set(lossOnly.map(({ action }) => action))).toEqual(new Set(['lose']))
  })

  test('for each message stays inside what is tolerated too', () => {
    const arrivals = Array.from({ length: 40 }, (_, i) => ({
      name: `m${i}`,
      receiver: baseline.hosts[i % 4].name,
      time: i * 1e6,
    }))
    const messages = { arrivals, sentNs: new Map(arrivals.map(({ name, time }) => [name, time])) }
    const tolerates = [
      { fault: 'reboot', at: ['M'], most: 1 },
      { fault: 'delay', longestMs: 2 },
      { fault: 'lose', highestRatePercent: 10 },
      { fault: 'duplicate', without: ['lose'] },
    ]
    const runs = seeds.map((seed) => drawTolerated(seed, tolerates, messages).flat())
    const of = (faults, kind) => faults.filter(({ action }) => action === kind)
    const most = (kind) => Math.max(...runs.map((faults) => of(faults, kind).length))
    expect(['reboot', 'lose', 'duplicate'].map(most)).toEqual([1, 4, 0])
    for (const { target } of of(runs.flat(), 'reboot')) expect(target).toMatch(/^M\d$/)
    for (const { amount } of of(runs.flat(), 'delay')) expect(amount).toBeLessThanOrEqual(2000)
  })

  test('stays inside what is tolerated', () => {
    const some = drawn([
      { fault: 'reboot', at: ['M'], most: 1 },
      { fault: 'delay', longestMs: 2 },
      { fault: 'tear', at: ['S'] },
      { fault: 'decay', at: ['S'] },
      { fault: 'lose', highestRatePercent: 3 },
    ])
    for (const { faults } of some) {
      const of = (action: string) => faults.filter((each) => each.action === action)
      expect(of('lose').length).toBeLessThanOrEqual(15)
      for (const { amount = 0 } of of('delay')) expect(amount).toBeLessThanOrEqual(2000)
      for (const { target, amount } of of('decay'))
        expect([target, [3, 4].includes(amount ?? 0)]).toEqual(['S/disk', true])
      for (const { target, time } of of('crash')) {
        expect(target).toBe('S')
        expect(time >= 1_000_000 && time <= 2_000_000).toBe(true)
      }
      const machines = of('reboot').filter(({ target }) => target !== 'S')
      expect(machines.length).toBeLessThanOrEqual(1)
      for (const { target } of machines) expect(target).toMatch(/^M[12]$/)
    }
  })

  test('a partition isolates only the named hosts, and respects excluded combinations', () => {
    const some = drawn([{ fault: 'crash' }, { fault: 'cut', at: ['S'], without: ['crash'] }])
    const metres = some.flatMap(({ faults }) =>
      faults.flatMap(({ action, amount }) => (action === 'cut' ? [amount ?? 0] : [])),
    )
    expect(metres.length).toBeGreaterThan(0)
    // S stands last, at 150 m.
    expect(metres.filter((metre) => metre < 100)).toEqual([])
    for (const { faults } of some)
      expect(
        new Set(faults.map(({ action }) => action)).has('cut') &&
          faults.some(({ action }) => action === 'crash'),
      ).toBe(false)
  })

  test('ends with every fault repaired', () => {
    for (const { faults, healing, healedNs } of drawn(all)) {
      const off = new Set<string>()
      let cut = false
      let slow = false
      const acts = [...faults, ...healing].sort((one, other) => one.time - other.time)
      for (const { action, target, amount, time } of acts) {
        expect(time).toBeLessThanOrEqual(healedNs)
        if (action === 'crash' || action === 'halt') off.add(target)
        if (action === 'reboot') off.delete(target)
        if (action === 'cut') cut = true
        if (action === 'heal') cut = false
        if (action === 'slow') slow = amount !== 100
      }
      expect([[...off], cut, slow]).toEqual([[], false, false])
    }
  })
})

describe('what is counted', () => {
  test('a fault counts where it struck, in the phase that the run was in', () => {
    const interventions = [
      { time: 2_500_000, action: 'pause', target: 'A', amount: 1 },
      { time: 3_500_000, action: 'reboot', target: 'S' },
      { time: 900_000_000_000, action: 'heal', target: 'cable' },
    ]
    const { hits } = runSeed(lostReply, { ...defaultInputs(lostReply), interventions })
    expect(hits).toEqual([
      { fault: 'pause', phase: 'asked' },
      { fault: 'reboot', phase: 'at work' },
    ])
    const phases = [
      { name: 'running', begins: { kind: 'change:state', where: { b: 'running' } } },
      { name: 'work done', begins: { kind: 'executed', entity: 'A.client/*' } },
    ]
    const late = [{ time: 4_000_000, action: 'reboot', target: 'S' }]
    const inputs = { ...defaultInputs(lostReply), interventions: late }
    expect(runSeed({ ...lostReply, phases }, inputs).hits[0]?.phase).toBe('work done')
  })

  test('merged slices equal the whole sweep', () => {
    const whole = sweepSeeds(lostReply, { from: 1, count: 20, step: 1 })
    const parts = emptyTally('lost-reply')
    merge(parts, sweepSeeds(lostReply, { from: 11, count: 10, step: 1 }))
    merge(parts, sweepSeeds(lostReply, { from: 1, count: 10, step: 1 }))
    expect(parts).toEqual(whole)
  })

  test('a combination that never arose is named', () => {
    const tally = { ...emptyTally('x'), hits: { lose: { asked: 3 }, crash: { quiet: 1 } } }
    expect(emptyCells(tally, ['lose', 'tear', 'cut'], ['asked', 'quiet'])).toEqual([
      'lose × quiet',
      'crash × asked',
      'cut × asked',
      'cut × quiet',
    ])
    expect(hitLines(tally, ['asked', 'quiet'])).toEqual([
      '       asked  quiet',
      'crash      0      1',
      'lose       3      0',
    ])
  })
})

test('parameters are drawn with every fix on', () => {
  const seen = new Set<string>()
  for (let seed = 1; seed <= sweepSize({ tiers: 40, full: 200 }); seed++)
    for (const document of swept) {
      const drawn = drawParameters(document, seed)
      expect(drawn).toEqual(drawParameters(document, seed))
      for (const each of document.switches)
        if (document.swept?.[each.key])
          expect(document.swept[each.key]).toContain(drawn[each.key] ?? each.default)
        else if (each.kind === 'choice' && each.fix !== undefined)
          expect(drawn[each.key] ?? each.default).toBe(each.fix)
      for (const key of Object.keys(drawn)) seen.add(`${document.id} ${key}`)
    }
  expect(seen).toContain('slow-or-dead liveness')
  expect(seen).toContain('stale-cache policy')
  expect(() => swarmInputs(lostReply, 1, { wind: 1 })).toThrow(/no parameter "wind"/)
})
