import { expect, test } from 'vitest'
import { EntityType } from '../../trace/entities.ts'
import { PacketType } from '../../trace/kinds.ts'
import { NONE } from '../../trace/record.ts'
import { Trace } from '../../trace/trace.ts'
import { TraceWriter } from '../../trace/writer.ts'
import { FrameBook } from './frames.ts'

test('the frame that makes the book grow keeps its type like the others', () => {
  const trace = new Trace()
  const writer = new TraceWriter((chunk) => trace.append(chunk))
  const frames = Array.from({ length: 300 }, (_, i) =>
    writer.entity(EntityType.frame, NONE, `${i}`),
  )
  writer.flush(0, true)
  const book = new FrameBook(trace)
  for (const frame of frames) book.typed(frame, PacketType.REPLY)
  expect(frames.filter((frame) => !book.isReply(frame))).toEqual([])
})
