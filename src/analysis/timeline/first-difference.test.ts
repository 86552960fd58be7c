import { expect, test } from 'vitest'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind, type KindName } from '../../simulation/trace/kinds.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { Trace } from '../../simulation/trace/trace.ts'
import { TraceWriter } from '../../simulation/trace/writer.ts'
import { firstDifference } from './first-difference.ts'

/** One record about a program; `order` is that in which this run came to know them. */
function runOf(kind: KindName, order: readonly string[], name: string): Trace {
  const trace = new Trace()
  const writer = new TraceWriter((chunk) => trace.append(chunk))
  const root = writer.entity(EntityType.run, NONE, 'run')
  const programs = order.map((each) => writer.entity(EntityType.process, root, each))
  const about = programs[order.indexOf(name)] as number
  writer.record(0, Kind[kind], root, NONE, NONE, NONE, about, 0)
  writer.flush(0, true)
  return trace
}

test.each(['itemSeen', 'controlAsked', 'openedFor'] as const)(
  '%s names a process, not its number in a table',
  (kind) => {
    const one = runOf(kind, ['reader', 'writer'], 'reader')
    expect(firstDifference(one, runOf(kind, ['writer', 'reader'], 'reader'), true)).toBeNull()
    expect(firstDifference(one, runOf(kind, ['writer', 'reader'], 'writer'), true)).not.toBeNull()
  },
)
