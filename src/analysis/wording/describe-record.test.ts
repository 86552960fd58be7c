import { expect, test } from 'vitest'
import { EntityType } from '../../simulation/trace/entities.ts'
import { CHANGE, Field } from '../../simulation/trace/fields.ts'
import { Kind, kindInfo } from '../../simulation/trace/kinds.ts'
import { findRecord } from '../../simulation/trace/matching.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import { Trace } from '../../simulation/trace/trace.ts'
import { TraceWriter } from '../../simulation/trace/writer.ts'
import { recordSentence, recordText } from './describe-record.ts'

const setup = { hosts: [], checks: [], formats: [], costs: [] } as unknown as RunSetup

/** One record of each kind and of each change, about a frame of a Send, with small numbers in its columns. */
function oneOfEach(a: number, b: number): Trace {
  const trace = new Trace()
  const writer = new TraceWriter((chunk) => trace.append(chunk))
  const run = writer.entity(EntityType.run, NONE, 'run')
  const host = writer.entity(EntityType.host, run, 'A')
  const process = writer.entity(EntityType.process, host, 'client')
  const exchange = writer.entity(EntityType.exchange, process, 'send1')
  const frame = writer.entity(EntityType.frame, exchange, 'SEND.2')
  const attempt = writer.entity(EntityType.attempt, frame, 'try1')
  writer.string('a line')
  writer.string('another')
  let time = 0
  const kinds = [...Object.values(Kind), ...Object.values(Field).map((field) => CHANGE + field)]
  for (const kind of kinds)
    for (const entity of [host, process, exchange, attempt])
      writer.record(time++, kind, entity, NONE, NONE, NONE, a, b)
  writer.flush(time, true)
  return trace
}

test.each([
  [0, 0],
  [1, 1],
  [-1, -1],
  [3, 2],
])('every kind and every change has a sentence, whatever is in it (%i, %i)', (a, b) => {
  const trace = oneOfEach(a, b)
  const malformed = new Map()
  for (let i = 0; i < trace.length; i++) {
    const words = recordSentence({ trace, setup }, i)
    const isWellFormed =
      /^(\*\*)?[A-Z“0-9].*\.$/s.test(words) &&
      !/undefined|NaN|null/.test(words) &&
      words.split('**').length % 2 === 1 &&
      !recordText({ trace, setup }, i).includes('**')
    if (!isWellFormed) malformed.set(kindInfo(trace.kind(i))?.name ?? trace.kind(i), words)
  }
  expect(Object.fromEntries(malformed)).toEqual({})
})

test.each(['Sold out', 'Sold out.', 'Was it done?'])('a note that says “%s” ends once', (line) => {
  const trace = new Trace()
  const writer = new TraceWriter((chunk) => trace.append(chunk))
  const host = writer.entity(EntityType.host, NONE, 'A')
  const shop = writer.entity(EntityType.process, host, 'shop')
  writer.record(0, Kind.note, shop, NONE, NONE, NONE, 0, writer.string(line))
  writer.flush(0, true)
  expect(recordText({ trace, setup }, 0)).toMatch(/logs: (Sold out\.|Was it done\?)$/)
})

test('a variable keeps its negative value', () => {
  const trace = oneOfEach(0, -3)
  const index = findRecord(trace, { kind: 'change:value' })
  expect(recordText({ trace, setup }, index)).toMatch(/is set to -3\.$/)
})
