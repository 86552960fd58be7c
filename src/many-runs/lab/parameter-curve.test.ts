import { expect, test } from 'vitest'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { parameterOf, valuesOf } from '../../scenario/document/parameters.ts'
import { library } from '../../scenario/registry/catalogue.ts'
import { simulateCurve } from '../../testing/runs/curve-points.ts'
import { curveValues, quantityOf } from './parameter-curve.ts'

const lesson = (id: string) => library.find((each) => each.id === id) as ScenarioDocument

test('the quantity is the first metric that the effects name, or else the scenario’s first', () => {
  const document = lesson('andrew-or-nfs')
  expect(quantityOf(document, 'serverSpeedup').name).toBe('benchmarkSeconds')
  const plain = { ...document, effects: [] }
  expect(quantityOf(plain, 'serverSpeedup')).toBe(document.metrics[0])
  expect(quantityOf({ ...plain, metrics: [] }, 'serverSpeedup').name).toBe('simulatedMs')
})

test.each([
  ['bare-timeout', 'falseSuspicions'],
  ['reply-pending', 'replyPendingFrames'],
])('with %s, the quantity is the named metric that moves', (liveness, name) => {
  const document = lesson('slow-or-dead')
  const inputs = { ...defaultInputs(document), parameters: { liveness } }
  const points = simulateCurve(document, inputs, parameterOf(document, 'serviceMs', ''))
  expect(quantityOf(document, 'serviceMs', points).name).toBe(name)
})

test('a slider’s values are distinct, allowed, and span its range', () => {
  const processors = parameterOf(lesson('parallel-make'), 'processors', '')
  expect(curveValues(processors)).toEqual([1, 3, 8, 17, 29, 45, 64])
  for (const document of library)
    for (const parameter of document.switches.filter((each) => each.kind === 'number')) {
      const values = curveValues(parameter)
      for (const value of values) valuesOf(document, { [parameter.key]: value })
      expect(new Set(values).size).toBe(values.length)
      expect(values[0]).toBe(parameter.min)
      expect(values.at(-1)).toBeGreaterThan(parameter.max - parameter.step)
    }
})

test('a refused run has a reason and no metrics', () => {
  const document = lesson('k-of-n-replies')
  const members = parameterOf(document, 'members', '')
  const inputs = {
    ...defaultInputs(document),
    interventions: [{ time: 0, action: 'crash', target: 'R4' }],
  }
  const [point, accepted] = simulateCurve(document, inputs, members, [3, 4])
  expect(point.failures.map(({ kind }) => kind)).toEqual(['refused'])
  expect(accepted.metrics.framesSent).toBeGreaterThan(0)
  expect(point.metrics).toEqual({})
})
