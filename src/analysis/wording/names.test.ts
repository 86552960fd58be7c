import { describe, expect, test } from 'vitest'
import { Kind } from '../../simulation/trace/kinds.ts'
import { ethernetCollision } from '../../systems/ethernet/scenarios/ethernet-collision/document.ts'
import { replyImplosion } from '../../systems/groups/scenarios/reply-implosion/document.ts'
import { records, trial } from '../../testing/runs/trial.ts'
import { recordText } from './describe-record.ts'
import { frameName } from './names.ts'

describe('a Send to a group', () => {
  const run = trial(replyImplosion)
  const { trace } = run

  test('is work that each member does for the first time', () => {
    const done = records(trace, Kind.executed)
    expect(done.length).toBeGreaterThan(2)
    for (const i of done) expect(recordText(run, i)).toMatch(/ for the first time\.$/)
  })
  test('has answers that are called by who answers, and are no copies of one another', () => {
    const sent = records(trace, Kind.transmitOpen, /\/REPLY\.\d+\/try1$/)
    const names = sent.map((i) => frameName(trace, trace.entity(i)))
    const senders = sent.map((i) => trace.localName(trace.b(i)))
    expect(names).toEqual(senders.map((name) => `${name}’s REPLY 1 to A’s client`))
  })
})

test('frames of two stations have two names', () => {
  const { trace } = trial(ethernetCollision)
  const names = records(trace, Kind.frameQueued).map((i) => frameName(trace, trace.entity(i)))
  expect(names).toEqual(['S1’s frame', 'S2’s frame'])
})
