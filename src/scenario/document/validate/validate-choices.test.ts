import { expect, test } from 'vitest'
import type { Prediction, PredictionTest } from '../document.ts'
import { checkChoices } from './validate-choices.ts'

const AT_ONCE = 'choices[0] and choices[1] can both be right at once'

test.each<[PredictionTest, PredictionTest, string | null]>([
  [{ is: '=', value: 2 }, { is: '>', value: 2 }, null],
  [{ is: '=', value: 2 }, { is: '>=', value: 2 }, AT_ONCE],
  [{ is: '<', value: 2 }, { is: '>=', value: 2 }, null],
  [{ is: '>', value: 1 }, { is: '>', value: 2 }, AT_ONCE],
  [{ from: 1, to: 5 }, { from: 5, to: 9 }, AT_ONCE],
  [{ from: 1, to: 5 }, { is: '>', value: 5 }, null],
  [{ is: '=', value: 2, within: 0.5 }, { from: 2.4, to: 3 }, AT_ONCE],
  [{ is: '=', value: 'a' }, { is: '=', value: 'b' }, null],
  [{ is: '<', metric: 'other' }, { is: '>', metric: 'other' }, null],
  [{ from: 5, to: 1 }, { is: '=', value: 9 }, 'choices[0] tests from 5 to 1, which is empty'],
])('%j beside %j', (one, other, problem) => {
  const choices = [one, other].map((its) => ({ text: 'x', test: its }))
  const check = () => checkChoices({ choices } as unknown as Prediction, '')
  if (problem === null) expect(check).not.toThrow()
  else expect(check).toThrow(problem)
})
