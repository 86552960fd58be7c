import { livenessCheck } from '../../../checks/liveness.ts'
import type { Checker, FoldContext } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import type { EntityId } from '../../../trace/record.ts'
import { streamByte, streamHash } from '../records.ts'

interface End {
  readonly isMessage: boolean
  /** Stream offsets at which writes end. */
  readonly boundaries: number[]
  peer: End | undefined
  /** The first endpoint that read from this one. */
  reader?: End
  read: number
  reads: number
}

/** Each process's current endpoint. Observers added later see it after the record has been applied. */
function trackEnds(context: FoldContext): (process: EntityId) => End {
  const byId = new Map<number, End>()
  const current = new Map<EntityId, End>()
  const endOf = (process: EntityId): End => current.get(process) as End
  context.observe([Kind.linkCreated], ({ entity, a, b }) => {
    const end = {
      isMessage: context.stringOf(b) === 'message',
      boundaries: [],
      peer: undefined,
      read: 0,
      reads: 0,
    }
    byId.set(a, end)
    current.set(entity, end)
  })
  context.observe([Kind.linkState, Kind.linkWritten, Kind.linkRead], ({ kind, entity, a }) => {
    const end = endOf(entity)
    if (kind === Kind.linkState) end.peer = byId.get(a)
    else if (kind === Kind.linkWritten) end.boundaries.push((end.boundaries.at(-1) ?? 0) + a)
    else {
      end.read += a
      end.reads++
      if (end.peer) end.peer.reader ??= end
    }
  })
  return endOf
}

const streamPrefix: Checker = {
  id: 'stream-prefix',
  label: 'bytes arrive once and in order',
  says: 'The bytes read are a prefix of the bytes written, and all of them when a circuit closes normally.',
  start(context, verdict) {
    const endOf = trackEnds(context)
    context.observe([Kind.linkRead], ({ entity, a, b, index }) => {
      verdict.exercised()
      const end = endOf(entity)
      const { read, peer } = end
      const expected = Uint8Array.from({ length: a }, (_, i) => streamByte(read - a + i))
      const what = `${context.nameOf(entity)} read bytes ${read - a + 1} to ${read}`
      if (read > (peer?.boundaries.at(-1) ?? 0) || streamHash(expected) !== b)
        verdict.broken(`${what}, which differ from those written.`, index)
      else if (peer?.reader === end) return
      else if (end.isMessage)
        verdict.assumptionFailed({
          limit: 'message-state-lost',
          says: `${what} as new, after losing its state. Without a handshake it cannot recognise a duplicate.`,
          because: index,
        })
      else verdict.broken(`${what} on a second circuit.`, index)
    })
    context.observe([Kind.linkState], ({ entity, b, index }) => {
      const { isMessage, read, peer } = endOf(entity)
      const written = peer?.boundaries.at(-1) ?? 0
      if (!isMessage && context.stringOf(b) === 'closed' && read < written)
        verdict.broken(`${context.nameOf(entity)} closed after ${read} of ${written} bytes.`, index)
    })
    return {}
  },
}

const messageWhole: Checker = {
  id: 'message-whole',
  label: 'messages keep their boundaries',
  says: 'No packet carries parts of two messages, and each read returns exactly one.',
  start(context, verdict) {
    const endOf = trackEnds(context)
    const filled = new Map<End, { readonly bytes: number; readonly messages: number }>()
    context.observe([Kind.packetFilled], ({ entity, a, b, index }) => {
      const end = endOf(entity)
      if (!end.isMessage) return
      const { bytes = 0, messages = 0 } = filled.get(end) ?? {}
      const boundary = end.boundaries[messages] ?? 0
      if (bytes + b > boundary)
        verdict.broken(`Packet ${a} of ${context.nameOf(entity)} spans two messages.`, index)
      filled.set(end, { bytes: bytes + b, messages: messages + Number(bytes + b >= boundary) })
    })
    context.observe([Kind.linkRead], ({ entity, index }) => {
      const { isMessage, read, reads, peer } = endOf(entity)
      if (!isMessage) return
      verdict.exercised()
      if (peer?.boundaries[reads - 1] !== read)
        verdict.broken(
          `Read ${reads} of ${context.nameOf(entity)} is not one whole message.`,
          index,
        )
    })
    return {}
  },
}

const linksEnd = livenessCheck({
  id: 'links-end',
  label: 'both ends finish and free their buffers',
  says: 'Every surviving endpoint closes or reports an error, and then holds no buffers.',
  deadlineMs: 10_000,
  track(context, operations) {
    const held = new Map<EntityId, number>()
    context.observe([Kind.linkCreated], (at) =>
      operations.begin([at.entity], at, { what: 'the connection' }),
    )
    context.observe([Kind.linkBuffers], (at) => {
      held.set(at.entity, at.a)
      operations.progress([at.entity], at)
    })
    context.observe([Kind.linkState], ({ entity, b }) => {
      if (['closed', 'broken'].includes(context.stringOf(b)) && !held.get(entity))
        operations.finish([entity])
    })
  },
})

export const checkers: readonly Checker[] = [streamPrefix, messageWhole, linksEnd]
