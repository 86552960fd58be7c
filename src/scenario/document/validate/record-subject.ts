/** Checks that a story names the kind of entity that its record is about, such as a Send instead of its process. */
import { quoteValue } from '../refusal.ts'

const OF_SENDS = [
  'sendOpen',
  'sendClose',
  'queued',
  'received',
  'replied',
  'executed',
  'forwarded',
  'replyQueued',
  'gotReply',
]
const OF_FRAMES = [
  'packetOut',
  'packetIn',
  'duplicate',
  'ignored',
  'frameQueued',
  'frameDone',
  'accepted',
  'overrun',
  'damaged',
  'lost',
  'frameHeld',
]

/** The error as the end of a sentence, with the likely name; null if the record can be about `entity`. */
export function subjectProblem(kind: string, entity: string): string | null {
  if (entity.includes('*')) return null
  const subject = OF_SENDS.includes(kind) ? 'a Send' : OF_FRAMES.includes(kind) ? 'a frame' : null
  const isBelow = subject === 'a frame' ? !/^[^/]+(\/send\d+)?$/.test(entity) : entity.includes('/')
  if (subject === null || isBelow) return null
  const any = /[./]/.test(entity) ? `${entity}/*` : `${entity}.*`
  return `${kind} is about ${subject}, which ${quoteValue(entity)} is not; ${quoteValue(any)} stands for any of it`
}
