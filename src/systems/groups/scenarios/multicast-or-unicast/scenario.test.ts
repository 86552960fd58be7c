import { describe, expect, test } from 'vitest'
import type { ParameterValue } from '../../../../simulation/trace/run-inputs.ts'
import { spreadSeeds } from '../../../../testing/harness/sweep-size.ts'
import { SweptFaults } from '../../../../testing/runs/applied-faults.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { multicastOrUnicast } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const metrics = (parameters: ParameterValues) =>
  trial(multicastOrUnicast, { parameters }, 'nothing').summary.metrics

describe('one frame or n', () => {
  test.each([1, 2, 5, 8, 17, 32])('1 + n frames against 2n, with %i members', (members) => {
    expect(metrics({ members }).framesPerQuery).toBe(1 + members)
    expect(metrics({ members, transport: 'unicast' }).framesPerQuery).toBe(2 * members)
  })
  test('n exchanges take n times as long; replies to one Send come one after the other', () => {
    const alone = Number(metrics({ transport: 'unicast' }).firstReplyMs)
    expect(metrics({ transport: 'unicast' }).allRepliesMs).toBeCloseTo(8 * alone, 0)
    const sizes = [4, 8, 16, 32].map((members) => Number(metrics({ members }).allRepliesMs))
    expect(sizes).toEqual([...sizes].sort((a, b) => a - b))
    expect(sizes[3]).toBeLessThan(32 * alone)
  })
})

describe('who pays', () => {
  test.each([
    ['exact', 0],
    ['hash', 1],
    ['none', 8],
  ])('with a filter that is %s, software at %i bystanders has to look', (filter, looks) => {
    expect(metrics({ filter }).softwareFiltered).toBe(looks)
  })
  test('groups with the same address are told apart by the kernel, whatever the filter', () => {
    expect(metrics({ idsSharing16Bits: 3 }).softwareFiltered).toBe(3)
  })
  test('the 3 Mb/s cable has no group addresses', () => {
    expect(metrics({ network: 'eth3' }).softwareFiltered).toBe(8)
  })
  test('unicast costs bystanders nothing, and they do not affect latency', () => {
    expect(metrics({ transport: 'unicast', filter: 'none' }).bystanderCpuMs).toBe(0)
    const { allRepliesMs } = metrics({ bystanders: 0 })
    expect(metrics({ bystanders: 32, filter: 'none' }).allRepliesMs).toBe(allRepliesMs)
  })
})

test('loss, crashes and cuts violate no invariant', { timeout: 60_000 }, () => {
  const faults = new SweptFaults()
  for (const seed of spreadSeeds({ tiers: 9, full: 60 })) {
    const parameters = {
      transport: seed % 2 ? 'group' : 'unicast',
      filter: ['exact', 'hash', 'none'][seed % 3] as string,
      idsSharing16Bits: seed % 5,
    }
    const interventions = [
      { time: seed * 1e6, action: seed % 4 ? 'crash' : 'reboot', target: `M${1 + (seed % 8)}` },
      { time: seed * 7e5, action: 'duplicate', target: '*/SEND.*' },
      { time: seed * 5e5, action: 'delay', target: '*/REPLY.*', amount: 3000 },
      { time: seed * 9e5, action: 'cut', target: 'cable', amount: 42 },
      { time: seed * 9e5 + 2e8, action: 'heal', target: 'cable' },
    ]
    const document = {
      ...multicastOrUnicast,
      network: { ...multicastOrUnicast.network, lossPercent: 10 },
    }
    const { summary } = trial(document, { seed, parameters, interventions }, 'summaries')
    expect([seed, summary.violations]).toEqual([seed, []])
    faults.add(interventions, summary)
  }
  faults.expectEachKindApplied()
})
