// @slow
// Each check of stable storage with its mechanism on, and with the mechanism off.
import { describe, expect, test } from 'vitest'
import { runScenario } from '../../../scenario/runner/run.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import type { Intervention, ParameterValue } from '../../../simulation/trace/run-inputs.ts'
import { sweepSize } from '../../../testing/harness/sweep-size.ts'
import { records, trial } from '../../../testing/runs/trial.ts'
import { stableStorage } from '../scenarios/stable-storage/document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const CHECKS = ['old-or-new', 'pair-equal', 'never-back', 'checksum-heeded']
const run = (
  parameters: ParameterValues = {},
  interventions: readonly Intervention[] = [],
  seed = 1,
) => trial(stableStorage, { parameters, interventions, seed })
const broken = (...asked: Parameters<typeof run>) => [
  ...new Set(run(...asked).summary.violations.map(({ check }) => check)),
]
const at = (ms: number, action: string, target = 'S', amount?: number): Intervention => ({
  time: ms * 1e6,
  action,
  target,
  ...(amount === undefined ? {} : { amount }),
})

test('a correct run exercises every check', () => {
  const all = run()
  expect(all.summary.violations).toEqual([])
  const looked = records(all.trace, Kind.exercised).map((i) =>
    all.trace.localName(all.trace.entity(i)),
  )
  for (const check of CHECKS) expect(looked).toContain(check)
})

describe('a check fails without its mechanism', () => {
  test('old-or-new: copies written at once', () => {
    expect(broken({ copies: 'concurrent' })).toContain('old-or-new')
    expect(broken()).toEqual([])
  })
  test('old-or-new: an unverified bad write, then a crash during the other', () => {
    const cut = [at(301, 'tear', 'S/disk1')]
    expect(broken({ readBack: 'off', cutAfter: 2 }, cut)).toContain('old-or-new')
    expect(broken({ readBack: 'on', cutAfter: 5 }, cut)).toEqual([])
  })
  test('pair-equal: no comparison at recovery', () => {
    expect(broken({ cleanupCompares: 'off', cutAfter: 2.5 })).toEqual(['pair-equal'])
    expect(broken({ cutAfter: 2.5 })).toEqual([])
  })
  test('never-back: without the comparison, when the new copy is lost later', () => {
    const later = [at(700, 'decay', 'S/disk1', 1), at(710, 'reboot')]
    expect(broken({ cleanupCompares: 'off', cutAfter: 2.5 }, later)).toContain('never-back')
    expect(broken({ cutAfter: 2.5 }, later)).toEqual([])
  })
  test('checksum-heeded: disks that do not check', () => {
    expect(broken({ checksums: 'off' })).toContain('checksum-heeded')
  })
})

/** Random crashes, halts and torn writes. */
function swarm(seed: number): Intervention[] {
  let state = seed * 2654435761
  const draw = (limit: number) => {
    state = Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) + 0x9e3779b9
    return (state >>> 8) % limit
  }
  const acts: Intervention[] = []
  let ms = draw(400)
  for (let n = draw(4); n >= 0; n--) {
    acts.push(at(ms + draw(1_000_000) / 1e6, draw(4) ? 'crash' : 'halt'))
    acts.push(at(ms + 20, 'reboot'))
    ms += 20 + draw(300)
  }
  // Two disks mask at most one disk fault per interval.
  const disk = `S/disk${1 + draw(2)}`
  const when = draw(600)
  if (draw(3) === 0) acts.push(at(when, 'tear', disk))
  return acts
}

test('only the faulty variants fail under many seeds of faults', () => {
  const violated = (seed: number, parameters: ParameterValues) =>
    runScenario(
      stableStorage,
      {
        scenario: 'stable-storage',
        revision: 1,
        seed,
        parameters: { cutAfter: 0, ...parameters },
        interventions: swarm(seed),
      },
      { level: 'nothing', checks: true, derived: false },
    ).violations.map(({ check }) => check)
  let concurrent = 0
  let unread = 0
  for (let seed = 1; seed <= sweepSize({ tiers: 60, full: 300 }); seed++) {
    expect([seed, violated(seed, {})]).toEqual([seed, []])
    if (violated(seed, { copies: 'concurrent' }).includes('old-or-new')) concurrent++
    if (violated(seed, { cleanupCompares: 'off' }).includes('pair-equal')) unread++
  }
  expect(concurrent).toBeGreaterThan(0)
  expect(unread).toBeGreaterThan(0)
}, 60_000)

test('a disk that fails just after a good read does not make that read corrupt', () => {
  const { trace } = run({ cutAfter: 0 })
  const time = trace.time(records(trace, Kind.stableGetClose).at(-1)) - 1
  expect(broken({ cutAfter: 0 }, [{ time, action: 'wreck', target: 'S/disk1' }])).toEqual([])
})

test('a disk that fails before the server starts is a failed assumption', () => {
  const { violations, limits } = run({}, [at(0.01, 'wreck', 'S/disk2'), at(76.7, 'reboot')]).summary
  expect(violations).toEqual([])
  expect(limits.map(({ limit }) => limit)).toContain('both-copies-lost')
})

test.each(['wreck', 'replace', 'decay'])(
  '%s of either disk at any time violates nothing',
  (action) => {
    for (const disk of ['S/disk1', 'S/disk2'])
      for (let ms = 0.01; ms < 560; ms += 12.5) {
        const fault = at(ms, action, disk, action === 'decay' ? 1 : undefined)
        expect(broken({ cutAfter: 2.5 }, [fault]), `${disk} at ${ms} ms`).toEqual([])
      }
  },
)
