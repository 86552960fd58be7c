import { expect, test } from 'vitest'
import { message, Request } from '../../../../simulation/kernel/message.ts'
import {
  encodeReport,
  hostFor,
  memoryText,
  needsOf,
  needsText,
  parseReport,
} from './load-report.ts'

const most = { freeKB: 16_384, textKB: 500, cached: 0xfffff }

test('a load report round-trips within one message', () => {
  const told = encodeReport(9_999, memoryText(most))
  expect(message(Request.register, 19, told).text).toBe(told)
  expect(parseReport(told)).toEqual({ load: 9_999, memory: most })
  expect(needsOf(needsText({ neededKB: 400, program: 20 }))).toEqual({ neededKB: 400, program: 20 })
})

test('memory is optional', () => {
  expect(parseReport(encodeReport(3, ''))).toEqual({ load: 3, memory: null })
  expect(needsOf('')).toBe(null)
})

test('decodes the bit mask of cached programs', () => {
  const news = { load: 1, memory: { freeKB: 700, textKB: 100, cached: 0b101 } }
  expect([1, 2, 3, 4].map((program) => hostFor(news, program).cachedKB)).toEqual([100, 0, 100, 0])
  expect(hostFor(news, 0)).toEqual({ load: 1, freeKB: 700, cachedKB: 0 })
  expect(hostFor({ load: 1, memory: null }, 1)).toEqual({ load: 1, freeKB: null, cachedKB: 0 })
})
