// @slow
// The enumerator against runs made by hand: no instant at which a crash point matters is left out.
import { describe, expect, test } from 'vitest'
import {
  crashPointInputs,
  crashPointPlan,
  withoutCrashPoint,
} from '../../scenario/document/binding/crash-points.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { loadDocument } from '../../scenario/document/loading/load.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { defaultInputs, runScenario } from '../../scenario/runner/run.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { lostReply } from '../../systems/ipc/scenarios/lost-reply/document.ts'
import { slowOrDead } from '../../systems/ipc/scenarios/slow-or-dead/document.ts'
import { enumerate, tryCrashPoints } from './crash-points.ts'
import { derivedMetrics } from './derive.ts'
import { columnsOf, type Enumeration } from './results/crash-points.ts'

function outcomesOf(document: ScenarioDocument, parameters: RunInputs['parameters'] = {}) {
  const inputs = { ...defaultInputs(document), parameters }
  const found = enumerate(document, inputs, false)
  return { found, outcomes: tryCrashPoints(document, found), inputs }
}

const instantsOf = ({ rows }: Enumeration) => rows[0]?.instants ?? []
const baseOf = ({ rows }: Enumeration) => rows[0]?.base as RunInputs

describe('lost-reply', () => {
  const kept = outcomesOf(lostReply)
  const forgetful = outcomesOf(lostReply, { duplicateTable: 'volatile' })

  test('a kept table: never twice; a volatile one: twice, from the work to the copy', () => {
    expect(columnsOf(kept.outcomes).map(({ state }) => state)).toEqual([1, 0])
    expect(kept.outcomes.flatMap(({ broken }) => broken)).toEqual([])
    const [once, twice] = columnsOf(forgetful.outcomes)
    expect([once?.state, twice?.state]).toEqual([1, 2])
    expect([...(twice?.broken ?? [])]).toEqual([
      ['executed-at-most-once', twice?.crashPoints.length],
    ])
  })

  test('a crash point anywhere between two instants leads to where the instant before it leads', () => {
    const { found, outcomes } = kept
    instantsOf(found)
      .slice(0, -1)
      .forEach(({ time }, i) => {
        const next = instantsOf(found)[i + 1]?.time ?? time
        if (next - time < 4) return
        const middle = time + Math.floor((next - time) / 2)
        for (const at of [time + 1, middle, next - 1]) {
          const inputs = crashPointInputs(baseOf(found), found.plan, { time: at })
          const { metrics } = runScenario(lostReply, inputs, { level: 'nothing' })
          expect([at, metrics.executions]).toEqual([at, outcomes[i]?.state])
        }
      })
  })

  test('only from and until the instants that a document gives', () => {
    const crashPoints = { ...lostReply.cuts, fromMs: 2, untilMs: 5 } as ScenarioDocument['cuts']
    const some = outcomesOf({ ...lostReply, ...(crashPoints ? { cuts: crashPoints } : {}) }).found
    const within = instantsOf(kept.found).filter(({ time }) => time >= 2e6 && time <= 5e6)
    expect(within.length).toBeGreaterThan(2)
    expect(instantsOf(some)).toEqual(within)
  })

  test('a crash point that the run holds already is left out, or kept for a second one', () => {
    const { found, inputs } = kept
    const once = crashPointInputs(inputs, found.plan, { time: 2_000_000 })
    expect(withoutCrashPoint(once, found.plan, false).interventions).toEqual([])
    expect(instantsOf(enumerate(lostReply, once, false))).toEqual(instantsOf(found))
    const second = enumerate(lostReply, once, true)
    expect(baseOf(second).interventions).toHaveLength(2)
    const dark = instantsOf(second).filter(({ time }) => time > 2_000_000 && time < 52_000_000)
    expect(dark).toEqual([])
    expect(instantsOf(second).some(({ time }) => time > 52_000_000)).toBe(true)
  })
})

test('slow-or-dead: two worlds that its client cannot tell apart, whatever world is turned on', () => {
  for (const world of ['slow', 'dead-before', 'client-dies']) {
    const { outcomes, found } = outcomesOf(slowOrDead, { world })
    expect(columnsOf(outcomes).map(({ state }) => state)).toEqual([0, 1])
    expect(baseOf(found).parameters.world).toBe('slow')
    expect(found.plan.restartNs).toBeNull()
  }
})

describe('a document', () => {
  const { cuts: crashPoints, metrics } = lostReply
  const load = (change: Partial<ScenarioDocument>) => {
    const loaded = loadDocument({ ...lostReply, ...change }, { hosts: 64 }, knownNames())
    return loaded.ok ? 'it loads' : loaded.sentence
  }
  const part = (change: object) => load({ cuts: { ...crashPoints, ...change } as never })

  test.each([
    [{}, 'it loads'],
    [{ target: 'S.server' }, 'it loads'],
    [{ target: 'Z' }, 'cuts: there is no machine "Z" to crash'],
    [{ target: 7 }, 'cuts: target must be text in quotes; write "7"'],
    [{ action: 'explode' }, /cuts: action must be one of lose, /],
    [{ action: 'delay' }, 'cuts: delay needs an amount, so it cannot be tried at every instant'],
    [{ restartMs: -1 }, 'cuts: restartMs must be 0 to 1000000000'],
    [{ fromMs: 'soon' }, /^cuts: fromMs /],
    [{ outcome: 'joy' }, 'cuts: outcome "joy" is not one of its metrics'],
    [{ set: { wind: 1 } }, /cuts: set: .*no parameter "wind"/],
    [{ set: { lossPercent: 900 } }, 'cuts: set: lossPercent takes 0 to 30 %, not 900'],
    [{ over: { switch: 'wind' } }, 'cuts.over: there is no parameter "wind"'],
    [{ over: { switch: 'lossPercent' } }, 'cuts.over: lossPercent has more than 8 values'],
    [{ colour: 'red' }, 'cuts: colour is not a known field'],
  ])('with %j: %s', (change, sentence) => {
    if (typeof sentence === 'string') expect(part(change)).toBe(sentence)
    else expect(part(change)).toMatch(sentence)
  })

  test('counts over cuts only where it declares some', () => {
    const counted = {
      name: 'statesReachable',
      kind: 'sweep',
      label: 'States',
      cuts: 'states',
    } as const
    const document = { ...lostReply, metrics: [...metrics, counted] }
    expect(load({ metrics: document.metrics })).toBe('it loads')
    expect(derivedMetrics(document, defaultInputs(document)).statesReachable).toBe(2)
    const { cuts: _, ...without } = document
    const loaded = loadDocument(without, { hosts: 64 }, knownNames())
    expect(loaded).toMatchObject({
      ok: false,
      sentence: `metrics[${metrics.length}]: it counts crash points, but the document has no "cuts"`,
    })
  })

  test('tries every value of a parameter that stands for what nobody foresees', () => {
    const over = {
      ...lostReply,
      cuts: {
        ...crashPoints,
        over: {
          switch: 'duplicateTable',
          when: [{ switch: 'binding', is: '=', value: 'unchecked' }],
        },
      },
    } as ScenarioDocument
    const { found, outcomes } = outcomesOf(over)
    expect(found.rows.map(({ base }) => base.parameters.duplicateTable)).toEqual([
      'off',
      'volatile',
      'kept',
    ])
    const last = found.rows[2] as Enumeration['rows'][number]
    expect(last.first + last.instants.length).toBe(found.count)
    expect(
      columnsOf(outcomes)
        .map(({ state }) => state)
        .sort(),
    ).toEqual([0, 1, 2, 3])
    const alone = outcomesOf(lostReply).outcomes.map(({ state }) => state)
    expect(outcomes.slice(last.first).map(({ state }) => state)).toEqual(alone)
    expect(outcomesOf(over, { binding: 'checked' }).found.rows).toHaveLength(1)
  })

  test('says what its crash points are as the parameters stand', () => {
    const bound = {
      ...lostReply,
      cuts: {
        target: 'S',
        action: 'crash',
        restartMs: { switch: 'retransmitMs' },
        outcome: 'executions',
      },
    } as const
    expect(crashPointPlan(bound, { retransmitMs: 30 })?.restartNs).toBe(30_000_000)
    expect(crashPointPlan({ ...lostReply, cuts: undefined as never })).toBeNull()
  })
})
