import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../document/document.ts'
import { libraryDocument } from '../../registry/catalogue.ts'
import { records, trial } from '../../testing/trial.ts'
import { Kind, PacketType } from '../../trace/kinds.ts'
import { stageAt } from './stage-at.ts'

/** What both interfaces say while the first packet of this type passes, W’s first. */
function heard(direction: string, type: number): string[] {
  const document = libraryDocument('page-read') as ScenarioDocument
  const run = trial(document, { parameters: { segments: 'off', direction } })
  const { trace } = run
  const out = records(trace, Kind.packetOut).find((record) => trace.a(record) === type) as number
  const sent = records(trace, Kind.transmitClose).find((record) => record > out) as number
  const time = trace.time(sent) - 1000
  const { hosts } = stageAt(run, trace.prefix({ time, ordinal: -1 }), time)
  return hosts.map(({ interface: { word } }) => word)
}

test.each([
  ['read', PacketType.DATA, ['receiving', 'sending']],
  ['read', PacketType.MOVE_ACK, ['sending', 'receiving']],
  ['write', PacketType.MOVE_FROM, ['receiving', 'sending']],
  ['write', PacketType.DATA, ['sending', 'receiving']],
])('to %s a page, packet %d is for the one that does not send it', (direction, type, words) => {
  expect(heard(direction, type)).toEqual(words)
})
