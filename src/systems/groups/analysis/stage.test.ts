import { expect, test } from 'vitest'
import { textsOfSlide } from '../../../testing/library/stage-texts.ts'

test.each([
  ['nobody-holds-the-list', 'crash', 'worker: stale | worker2: stale | helper |'],
  ['first-reply', 'sent', 'S3 | x = 1 | has #1'],
  ['first-reply', 'answer to missed', 'S3 | x = 1 | missed #1'],
  ['k-of-n-replies', 'answer to twice', 'R2 | x = 2 | #1 twice'],
  ['k-of-n-replies', 'end', 'R1 ? | R2 | R3'],
  ['job-as-a-group', 'end', 'W1 master: ACK | W1 worker: ACK'],
  ['multicast-or-unicast', 'answer to bystander', '0.348 ms'],
  ['multicast-or-unicast', 'answer to time', '+8 ms'],
  ['reply-implosion', 'taken', 'receive buffers | M6 | M5'],
])('%s, %s: the picture says “%s”', async (lesson, slide, texts) => {
  expect(await textsOfSlide(lesson, slide)).toContain(texts)
})
