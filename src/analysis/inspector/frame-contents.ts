/** A frame's bits and bytes at an instant, for the inspector and for looking inside. */
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { networkOfFrame } from '../../simulation/trace/networks.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import { readStrip, type Strip } from './byte-strip.ts'
import type { Looked } from './inspection.ts'

export function sentBits(
  { trace, prefix, time, setup }: Looked,
  frame: EntityId,
): { sent: number; planned: number } | null {
  const attempts = trace.childrenOf(frame).filter((id) => trace.typeOf(id) === EntityType.attempt)
  for (const attempt of [...attempts].reverse()) {
    const records = trace.recordsOf(attempt, 0, prefix)
    const open = records.find((i) => trace.kind(i) === Kind.transmitOpen)
    if (open === undefined) continue
    const planned = trace.field(open, 'transmitOpen', 'bits')
    const close = records.find((i) => trace.kind(i) === Kind.transmitClose)
    const now = Math.floor((time - trace.time(open)) / networkOfFrame(trace, setup, frame).bitNs)
    return {
      planned,
      sent:
        close === undefined ? Math.min(planned, now) : trace.field(close, 'transmitClose', 'bits'),
    }
  }
  return null
}

export function stripOf(at: Looked, frame: EntityId): Strip | null {
  const { trace, prefix, setup } = at
  const out = trace.recordsOf(frame, 0, prefix).find((i) => trace.kind(i) === Kind.packetOut)
  const bytes =
    out === undefined ? undefined : trace.bytes(trace.field(out, 'packetOut', 'contents'))
  const format = bytes ? setup.formats[bytes.format] : undefined
  // The bytes are laid out as on an Ethernet, but a line transmits fewer.
  const isOnLine = !!sentBits(at, frame) && networkOfFrame(trace, setup, frame).kind === 'line'
  return bytes && format && !isOnLine ? readStrip(format, bytes.data) : null
}
