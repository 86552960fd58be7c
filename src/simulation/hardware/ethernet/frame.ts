import type { BytesId, EntityId, RecordIndex } from '../../trace/record.ts'

/** A link-layer frame, which carries one packet. */
export interface Frame {
  readonly entity: EntityId
  readonly to: number
  readonly from: number
  /** Opaque to the network and the interfaces. */
  readonly packet: unknown
  /** The type field; absent for V's interkernel protocol. */
  readonly protocol?: string
  /** On a timed-token ring: sent from the station's reserved time. */
  readonly synchronous?: boolean
  readonly payloadBytes: number
  readonly bytes: BytesId
  /** The length on the wire, including the preamble. */
  readonly bits: number
  /** Transmission attempts so far. On an Ethernet the sixteenth collision abandons the frame. */
  attempts: number
  queuedRecord: RecordIndex
  /** Called when the sending interface has sent or abandoned the frame. */
  readonly left?: (() => void) | undefined
}

/** An injected frame fault. Once armed, it hits the first frame that matches. */
export interface FrameTrap {
  readonly action: 'lose' | 'corrupt' | 'delay' | 'hold' | 'duplicate'
  /** Tests a frame's entity name against the fault's pattern. */
  readonly matches: (frameName: string) => boolean
  /** The only receiver affected, or null for all. */
  readonly host: string | null
  /** Used by `delay` and `hold` only. */
  readonly delayNs: number
  readonly record: RecordIndex
  frame: EntityId | null
  /** For `hold`: the copies that it also catches, and when it releases them. */
  series?: string
  releaseNs?: number
  /** Called when the fault hits a frame. */
  readonly taken: () => void
}
