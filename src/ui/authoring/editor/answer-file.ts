/** An exercise's answer as a Python file. Its last line is a comment that holds the task and its locks. */
import {
  EXERCISE_COMMENT,
  packedExerciseIn,
} from '../../../scenario/document/loading/input-file.ts'
import { orRefused } from '../../../scenario/document/refusal.ts'
import { checksum } from '../../../sharing/links/encoding.ts'
import { formatPacked, parsePacked } from '../../../sharing/links/packed.ts'
import type { Draft } from './drafts.ts'

type Protocol = NonNullable<Draft['protocol']>

export function pythonFileText(code: string, protocol: Protocol): string {
  if (!protocol.exercise) return code
  const packed = formatPacked(protocol)
  return `${code}\n${EXERCISE_COMMENT}${packed}.${checksum(packed)}\n`
}

/** Empty for a plain protocol, and null if the comment is damaged. The exercise is validated when its draft is loaded. */
export function protocolOfFile(text: string): Protocol | null {
  const [packed, sum] = packedExerciseIn(text)?.split('.') ?? []
  if (packed === undefined) return {}
  if (checksum(packed) !== sum) return null
  const read = orRefused(() => ({ ok: true, raw: Object(parsePacked(packed)) }) as const)
  if (!read.ok) return null
  const { display, exercise } = read.raw
  return { ...(typeof display === 'string' && { display }), ...(exercise && { exercise }) }
}
