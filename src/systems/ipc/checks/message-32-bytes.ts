import type { Checker, EntityId, FoldContext } from '../../../simulation/checks/api.ts'

const MESSAGE_BYTES = 32

/** The sizes of a packet and of its message, excluding the frame header. */
function packetBytes({ setup }: FoldContext): {
  readonly packet: number
  readonly message: number
} {
  let packet = 0
  let message = 0
  for (const { part, bytes } of setup.formats[0]?.fields ?? []) {
    if (part === 'message') message += bytes
    if (part === 'message' || part === 'V packet') packet += bytes
  }
  return { packet, message }
}

/** The interface is given a length in bytes, and the formats say how it divides. */
export const message32Bytes: Checker = {
  id: 'message-32-bytes',
  label: 'every message has 32 bytes',
  says: 'Every message is exactly 32 bytes long.',
  start(context, verdict) {
    const { packet, message } = packetBytes(context)
    const frames = new Set<EntityId>()
    const data = new Map<EntityId, number>()
    context.on('packetOut', ({ entity, packetType }) => {
      if (packetType === 'SEND' || packetType === 'REPLY') frames.add(entity)
    })
    context.on('carried', ({ entity, bytes }) => data.set(entity, bytes))
    context.on('frameQueued', ({ entity, bytes, index }) => {
      // Piggybacked data is not part of the message.
      const beside = data.get(entity) ?? 0
      data.delete(entity)
      if (!frames.delete(entity)) return
      verdict.exercised()
      const size = bytes - beside - (packet - message)
      if (size === MESSAGE_BYTES) return
      verdict.broken(`${context.nameOf(entity)} carries a message of ${size} bytes.`, index)
    })
  },
}
