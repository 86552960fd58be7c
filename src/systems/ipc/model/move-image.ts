/** Loading a program into a client's segment, for every server that holds one. */
import type { Message, Received, Segment, Step } from '../../../simulation/kernel/api.ts'
import { MoveTo, message, Result } from '../../../simulation/kernel/api.ts'

/** Moves `unit` bytes at a time. Returns the reply to send, and the reason if a transfer failed. */
export function* moveImage(
  { from, message: { grant } }: Received,
  image: Segment,
  unit: number,
): Step<{ reply: Message; failure?: string }> {
  const bytes = Math.min(image.length, grant?.length ?? 0)
  for (let moved = 0; grant && moved < bytes; moved += unit) {
    const count = Math.min(unit, bytes - moved)
    const result = yield* MoveTo(from, grant.start + moved, image.start + moved, count)
    if (result !== 'done') return { reply: message(Result.refused, moved), failure: result }
  }
  return { reply: message(Result.ok, bytes) }
}
