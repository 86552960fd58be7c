import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { packetMishaps } from './packet-mishaps.ts'

const PACKET_BYTES = 1024

/** Two frames, plus a transfer for whatever is not piggybacked. */
function expected(segments: boolean, pageBytes: number): number {
  const moved = segments ? Math.max(0, pageBytes - PACKET_BYTES) : pageBytes
  return 2 + (moved > 0 ? Math.ceil(moved / PACKET_BYTES) + 1 : 0)
}

export const framesPerPageExact: Checker = {
  id: 'frames-per-page',
  label: 'a page uses the minimum of frames',
  says: 'While nothing is lost, a page takes two frames with segments and four without, and more only if it is larger than a packet.',
  start(context, verdict) {
    const { segments, pageBytes, byHand } = context.parameters
    if (pageBytes === undefined) return undefined
    const minimum = expected(segments !== 'off', Number(pageBytes))
    const frames = new Map<EntityId, number>()
    const mishaps = packetMishaps(context)
    const note = (part: EntityId, clause: string): void =>
      mishaps.note(context.parentOf(part), clause)
    context.on('aliensFull', ({ entity, receiver }) =>
      note(entity, `${context.nameOf(receiver)} had no room for the request`),
    )
    context.on(
      'timerEnd',
      ({ entity, outcome }) =>
        outcome === 'fired' && note(entity, 'An answer did not come in time'),
    )
    context.on('resumed', ({ entity }) => note(entity, 'The transfer was resumed after a gap'))
    context.on('crash', ({ entity }) => {
      for (const exchange of frames.keys())
        mishaps.note(exchange, `${context.nameOf(entity)} crashed`)
    })
    context.on('granted', ({ entity }) => frames.set(entity, 0))
    context.on('packetOut', ({ entity }) => {
      const exchange = context.parentOf(entity)
      const soFar = frames.get(exchange)
      if (soFar !== undefined) frames.set(exchange, soFar + 1)
    })
    context.on('sendClose', ({ entity, result, index }) => {
      const count = frames.get(entity)
      frames.delete(entity)
      if (count === undefined || result !== 'replied') return
      verdict.exercised()
      if (count === minimum) return
      const says = `${context.nameOf(entity)} took ${count} frames for its page, not ${minimum}.`
      if (!mishaps.of(entity)) return verdict.broken(says, index)
      // A sandbox lists the packets of each call, and recovery from the user's own fault is no failure.
      if (byHand === 'on') return
      verdict.assumptionFailed({
        limit: 'recovery-traffic',
        says: `${says} ${mishaps.of(entity)}.`,
        because: index,
      })
    })
  },
}
