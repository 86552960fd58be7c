import type { Checker, EntityId, FoldContext } from '../../../simulation/checks/api.ts'
import { livenessCheck } from '../../../simulation/checks/api.ts'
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
  context.on('linkCreated', ({ entity, endpoint, service }) => {
    const end = {
      isMessage: service === 'message',
      boundaries: [],
      peer: undefined,
      read: 0,
      reads: 0,
    }
    byId.set(endpoint, end)
    current.set(entity, end)
  })
  context.on(['linkState', 'linkWritten', 'linkRead'], (record) => {
    const end = endOf(record.entity)
    if (record.type === 'linkState') end.peer = byId.get(record.peer)
    else if (record.type === 'linkWritten')
      end.boundaries.push((end.boundaries.at(-1) ?? 0) + record.bytes)
    else {
      end.read += record.bytes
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
    context.on('linkRead', ({ entity, bytes, digest, index }) => {
      verdict.exercised()
      const end = endOf(entity)
      const { read, peer } = end
      const expected = Uint8Array.from({ length: bytes }, (_, i) => streamByte(read - bytes + i))
      const what = `${context.nameOf(entity)} read bytes ${read - bytes + 1} to ${read}`
      if (read > (peer?.boundaries.at(-1) ?? 0) || streamHash(expected) !== digest)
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
    context.on('linkState', ({ entity, state, index }) => {
      const { isMessage, read, peer } = endOf(entity)
      const written = peer?.boundaries.at(-1) ?? 0
      if (!isMessage && state === 'closed' && read < written)
        verdict.broken(`${context.nameOf(entity)} closed after ${read} of ${written} bytes.`, index)
    })
  },
}

const messageWhole: Checker = {
  id: 'message-whole',
  label: 'messages keep their boundaries',
  says: 'No packet carries parts of two messages, and each read returns exactly one.',
  start(context, verdict) {
    const endOf = trackEnds(context)
    const filled = new Map<End, { readonly offset: number; readonly messages: number }>()
    context.on('packetFilled', ({ entity, sequence, bytes, index }) => {
      const end = endOf(entity)
      if (!end.isMessage) return
      const { offset = 0, messages = 0 } = filled.get(end) ?? {}
      const boundary = end.boundaries[messages] ?? 0
      if (offset + bytes > boundary)
        verdict.broken(`Packet ${sequence} of ${context.nameOf(entity)} spans two messages.`, index)
      filled.set(end, {
        offset: offset + bytes,
        messages: messages + Number(offset + bytes >= boundary),
      })
    })
    context.on('linkRead', ({ entity, index }) => {
      const { isMessage, read, reads, peer } = endOf(entity)
      if (!isMessage) return
      verdict.exercised()
      if (peer?.boundaries[reads - 1] !== read)
        verdict.broken(
          `Read ${reads} of ${context.nameOf(entity)} is not one whole message.`,
          index,
        )
    })
  },
}

const linksEnd = livenessCheck({
  id: 'links-end',
  label: 'both ends finish and free their buffers',
  says: 'Every surviving endpoint closes or reports an error, and then holds no buffers.',
  deadlineMs: 10_000,
  track(context, operations) {
    const held = new Map<EntityId, number>()
    context.on('linkCreated', (at) => operations.begin([at.entity], at, { what: 'the connection' }))
    context.on('linkBuffers', (at) => {
      held.set(at.entity, at.buffers)
      operations.progress([at.entity], at)
    })
    context.on('linkState', ({ entity, state }) => {
      if (['closed', 'broken'].includes(state) && !held.get(entity)) operations.finish([entity])
    })
  },
})

export const checkers: readonly Checker[] = [streamPrefix, messageWhole, linksEnd]
