import { expect, test, vi } from 'vitest'
import { goal, limitedRatio } from './statistics.ts'

function printed(measure) {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  // A benchmark also sends its rows to its parent, which here is Vitest.
  const { send } = process
  process.send = undefined
  try {
    measure()
    return log.mock.calls.join('\n')
  } finally {
    process.send = send
    log.mockRestore()
  }
}

test('a goal is printed as met or missed, and neither fails the benchmark', () => {
  expect(printed(() => limitedRatio('A', 1.5, 1.5))).toContain('1.50× (goal: at most 1.5×, met)')
  expect(printed(() => limitedRatio('A', 3.27, 1.5))).toContain(
    '3.27× (goal: at most 1.5×, missed)',
  )
  expect(printed(() => goal('A', 1.2, '×', 'at least', 1.7))).toContain('at least 1.7×, missed')
  expect(process.exitCode).toBeFalsy()
})

test.each([Number.NaN, Number.POSITIVE_INFINITY, 0])(
  'a ratio of %d was not measured, and fails',
  (ratio) => {
    expect(() => limitedRatio('A', ratio, 1)).toThrow('“A” could not be measured.')
  },
)
