import { describe, expect, test } from 'vitest'
import { causeOf } from '../../../../analysis/inspector/why.ts'
import { EntityType } from '../../../../simulation/trace/entities.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../../../../simulation/trace/record.ts'
import type { Trace } from '../../../../simulation/trace/trace.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { messageExchange } from './document.ts'

/** The processes whose Sends stand in the chain of causes behind a record. */
function sendersBehind(trace: Trace, index: RecordIndex): ReadonlySet<string> {
  const senders = new Set<string>()
  for (let at = index; at !== NONE; at = causeOf(trace, at))
    if (trace.kind(at) === Kind.sendOpen) senders.add(senderOf(trace, at))
  return senders
}

function senderOf(trace: Trace, index: RecordIndex): string {
  return trace.nameOf(trace.within(trace.entity(index), EntityType.process))
}

describe('with several clients at once', () => {
  test.each([2, 3, 8])('%d: each frame came of its own client’s Send and of nobody else’s', (n) => {
    const { trace } = trial(messageExchange, { parameters: { clients: n } })
    let frames = 0
    for (let i = 0; i < trace.length; i++) {
      if (trace.kind(i) !== Kind.transmitOpen) continue
      frames++
      expect([...sendersBehind(trace, i)]).toEqual([senderOf(trace, i)])
    }
    expect(frames).toBeGreaterThanOrEqual(2 * n)
  })
})
