// Numbers, predictions and published figures as the chrome tells them.
import { expect, test } from 'vitest'
import { countWords, figureRows, measurementSources, metricRows } from './metrics-view.ts'
import { answerOf, guessIsClose, passes, wantsNumber } from './story/predictions.ts'
import { figure, labelOf, length, moment, unitOf, valueWords } from './wording/numbers.ts'

test('lengths and moments keep to the unit that suits them', () => {
  expect(length(9000)).toBe('9 µs')
  expect(length(900_000)).toBe('900 µs')
  expect(length(1_500_000_000)).toBe('1.5 s')
  expect(moment(41_020_000)).toBe('41.02 ms')
  expect(figure(1428)).toBe('1,428')
  expect(figure(0.0064)).toBe('0.0064')
  expect(figure(-2.5)).toBe('−2.5')
})

test('metrics are named by their words and their unit', () => {
  expect(labelOf('framesPerExchange')).toBe('Frames per exchange')
  expect(unitOf('exchangeMs')).toBe('ms')
  expect(labelOf('exchangeMs')).toBe('Exchange')
  expect(valueWords(12.5, '%')).toBe('12.5 %')
  expect(valueWords(null, 'ms')).toBe('none')
})

test('a prediction’s answer is what the metrics say', () => {
  const question = {
    metric: 'frames',
    choices: [
      { test: { is: '=', value: 2 } },
      { test: { is: '=', value: 4 } },
      { test: { is: '>', value: 4 } },
    ],
  }
  expect(answerOf(question, { frames: 4 })).toEqual({ choice: 1, value: 4 })
  expect(answerOf(question, { frames: 9 })).toEqual({ choice: 2, value: 9 })
  expect(answerOf(question, { frames: 3 })).toEqual({ choice: null, value: 3 })
  expect(answerOf(question, {})).toEqual({ choice: null, value: null })
})

test.each([
  [{ is: '=', value: 2.5, within: 0.1 }, 2.54, true],
  [{ is: '=', value: 2.5 }, 2.54, false],
  [{ from: 1, to: 2 }, 2, true],
  [{ from: 1, to: 2 }, 2.1, false],
  [{ is: '<', metric: 'other' }, 4, true],
  [{ is: '=', value: 'replied' }, 'replied', true],
  [{ is: '!=', value: 'replied' }, 'failed', true],
  [{ is: '>', value: 1 }, null, false],
  [{ is: '=', value: 'none' }, null, true],
  [{ is: '=', value: 'none' }, undefined, false],
  [{ is: '=', value: 'none' }, 6651, false],
])('%o of %s is %s', (test, value, holds) => {
  expect(passes(test, value, { other: 5 })).toBe(holds)
})

test('a guess is close within a tenth', () => {
  expect(guessIsClose(95, 100)).toBe(true)
  expect(guessIsClose(80, 100)).toBe(false)
})

test('a figure for the default parameters is not compared with another run', () => {
  const figures = [{ metric: 'm', value: 2, unit: 'ms', source: 's', tag: 'F' }]
  const known = [{ key: 'clock', label: 'Clock', default: '10' }]
  const [row] = figureRows(figures, { m: 3 }, { clock: '8' }, [], known)
  expect(row).toMatchObject({ simulated: '', when: 'clock 10' })
})

test('a figure stands beside the run that it belongs to, and only there', () => {
  const row = (clock: string) =>
    figureRows(
      [
        {
          metric: 'exchangeMs',
          value: 2.5,
          unit: 'ms',
          source: 's',
          tag: 'M+',
          when: { clock: '8' },
        },
      ],
      { exchangeMs: 2.55 },
      { clock },
      [],
    )[0]
  expect(row('8')).toMatchObject({ simulated: '2.55 ms', difference: '+2 %', when: '' })
  expect(row('10')).toMatchObject({ simulated: '', difference: '', when: 'clock 8' })
})

test('two runs’ metrics are told apart where they differ', () => {
  const rows = metricRows({ a: 1, b: 2 }, [{ name: 'b', label: 'Bees' }], { a: 1, b: 3 })
  expect(rows.map(({ label, differs }) => [label, differs])).toEqual([
    ['Bees', true],
    ['A', false],
  ])
})

test('a number is asked for where no choice holds, and the run answers with one', () => {
  expect(wantsNumber({ choice: null, value: 7 })).toBe(true)
  expect(wantsNumber({ choice: null, value: 'in-doubt' })).toBe(false)
  expect(wantsNumber({ choice: null, value: null })).toBe(false)
  expect(wantsNumber({ choice: 0, value: 7 })).toBe(false)
  expect(wantsNumber(null)).toBe(false)
})

test('a range is shown as one, and a run is beside it or in it', () => {
  const figure = { metric: 'times', value: 3, to: 6, unit: 'times', source: 's', tag: '[ABS]' }
  const row = (times: number) => figureRows([figure], { times }, {}, [])[0]
  expect(row(4.65)).toMatchObject({ published: '3 to 6 times', difference: 'in the range' })
  expect(row(9)).toMatchObject({ difference: '+50 %' })
  expect(row(1.5)).toMatchObject({ difference: '−50 %' })
})

test('what was derived here is not counted as published', () => {
  const figure = { metric: 'times', value: 3, unit: 'times', source: 's' }
  const words = (...tags: readonly string[]) =>
    countWords(
      figureRows(
        tags.map((tag) => ({ ...figure, tag })),
        null,
        {},
        [],
      ),
    )
  expect(words('F', 'M †', 'D', 'X')).toBe('2 measurements, 1 recalled')
  expect(words('D')).toBe('')
})

test('each source of a measurement is listed once, and our own values are not', () => {
  const figures = [
    ['Table 1', 'F'],
    ['Table 1', 'F'],
    ['Table 2', 'M †'],
    ['A formula', 'D'],
  ].map(([source, tag]) => ({ metric: 'times', value: 3, unit: '', source, tag }))
  expect(measurementSources(figureRows(figures, null, {}, []))).toEqual([
    'Table 1 (published; predicted measurement)',
    'Table 2 (recalled; used for calibration)',
  ])
})
