// Any parameters give a run that keeps the simulator's own invariants, or one clear sentence.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import type { Parameter, ScenarioDocument } from '../../scenario/document/document.ts'
import { holds, parameterOf } from '../../scenario/document/parameters.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import type { ParameterValue } from '../../simulation/trace/run-inputs.ts'
import { sweepSize } from '../harness/sweep-size.ts'
import { digestsOf } from '../release/digest.ts'
import { trial } from '../runs/trial.ts'

/** Promises of the machine room, whatever is turned; the others are the switches' to break. */
const ALWAYS = ['conservation', 'no-intact-overlap', 'attempts-within-limit', 'cause-first']
const ENDS = ['quiescent', 'time', 'eventBudget', 'eventsAtOneInstant']
/** One sentence that begins with a capital or with the name of the part that it is about. */
export const SENTENCE = /^[^\n]{10,400}$/

interface Tried {
  readonly ended: string
  readonly wrong: readonly string[]
}

export function tryParameters(
  document: ScenarioDocument,
  parameters: Record<string, ParameterValue>,
  seed: number,
): Tried {
  try {
    const { summary } = trial(document, { parameters, seed }, 'nothing', {
      checks: true,
      limits: { eventsMax: 15_000, eventsAtOneInstantMax: 5_000 },
    })
    const { endReason, metrics, violations } = summary
    const numbers = Object.entries(metrics).filter(([, value]) => Number.isNaN(value))
    return {
      ended: endReason,
      wrong: [
        ...(ENDS.includes(endReason) ? [] : [`ended by ${endReason}`]),
        ...numbers.map(([name]) => `${name} is no number`),
        ...violations.filter(({ check }) => ALWAYS.includes(check)).map(({ says }) => says),
      ],
    }
  } catch (error) {
    const { message, stack } = error as Error
    const clear = error instanceof BadInput && SENTENCE.test(message)
    return { ended: 'refused', wrong: clear ? [] : [stack ?? message] }
  }
}

/** Ends of the range more often than the middle of it. */
function turnedTo(each: Parameter): fc.Arbitrary<ParameterValue> {
  if (each.kind === 'choice') return fc.constantFrom(...each.values.map(({ value }) => value))
  return fc.oneof(
    fc.constantFrom(each.min, each.max),
    fc.integer({ min: Math.ceil(each.min), max: Math.floor(each.max) }),
  )
}

const valuesOfParameter = (each: Parameter): ParameterValue[] =>
  each.kind === 'choice'
    ? each.values.map(({ value }) => value)
    : [each.min, each.default, each.max]

/** Of the beginning of the run, or nothing if the values do not go together. */
function digestOf(
  document: ScenarioDocument,
  parameters: Record<string, ParameterValue>,
): string[] {
  if (!bindDocument(document, parameters).ok) return []
  const limits = { eventsMax: 3_000, eventsAtOneInstantMax: 3_000 }
  return [digestsOf(trial(document, { parameters }, 'everything', { limits }).trace, false).digest]
}

function testUnusedParameters(document: ScenarioDocument): void {
  for (const each of document.switches)
    for (const condition of each.usedWhen ?? [])
      test(`${each.key} changes no record unless its condition on ${condition.switch} holds`, () => {
        const others = valuesOfParameter(parameterOf(document, condition.switch, ''))
          .map((value) => ({ [condition.switch]: value }))
          .filter((values) => !holds(condition, values))
        for (const other of others) {
          const digests = valuesOfParameter(each).flatMap((value) =>
            digestOf(document, { ...other, [each.key]: value }),
          )
          expect(new Set(digests).size, JSON.stringify(other)).toBe(1)
        }
      })
}

export function testParameters(document) {
  testUnusedParameters(document)
  test('runs or is refused in a sentence, whatever the parameters', async () => {
    const turned = fc.record(
      Object.fromEntries(document.switches.map((each) => [each.key, turnedTo(each)])),
      { requiredKeys: [] },
    )
    await fc.assert(
      fc.property(turned, fc.nat(1_000_000), (parameters, seed) => {
        const { ended, wrong } = tryParameters(
          document,
          parameters as Record<string, ParameterValue>,
          seed,
        )
        expect(wrong).toEqual([])
        // Only a run with a changed parameter counts, so others are drawn until there are enough.
        const isChanged = document.switches.some(
          (each) => (parameters[each.key] ?? each.default) !== each.default,
        )
        fc.pre(isChanged && ended !== 'refused')
      }),
      { numRuns: sweepSize({ tiers: 2, full: 8 }), seed: 5 },
    )
  })
}
