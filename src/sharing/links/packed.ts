/** Codec `d`: JSON, deflated, in base64url; for a link that carries a whole document. */
import { base64urlnopad } from '@scure/base'
import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate'
import { parseJson } from '../../scenario/document/loading/json.ts'
import { Refusal } from '../../scenario/document/refusal.ts'

export const INFLATED_MAX = 256 * 1024
/** The limit for a link that this page wrote from a file, whose size was checked when it was opened. */
export const OWN_INFLATED_MAX = 2 * 1024 * 1024
/** Text deflates by a factor of about ten, so a factor of a hundred indicates a decompression bomb. */
const RATIO_MAX = 100
/** A byte inflates to at most about a thousand, so one step's output is always small. */
const INPUT_STEP_BYTES = 64

export function formatPacked(raw: object): string {
  // The parser takes a bare replacement character for a wrong encoding.
  const json = JSON.stringify(raw).replaceAll('\ufffd', '\\ufffd')
  return base64urlnopad.encode(deflateSync(strToU8(json), { level: 9 }))
}

export function parsePacked(text: string, bytesMax = INFLATED_MAX): unknown {
  return parseJson(strFromU8(inflate(fromBase64Url(text), bytesMax)))
}

function fromBase64Url(text: string): Uint8Array {
  try {
    return base64urlnopad.decode(text)
  } catch {
    throw new Refusal('', 'it contains an invalid character, or lacks one')
  }
}

/** Stops as soon as the output exceeds the limit. */
export function inflate(bytes: Uint8Array, bytesMax = INFLATED_MAX): Uint8Array {
  const limit = bytesMax > INFLATED_MAX ? bytesMax : Math.min(bytesMax, bytes.length * RATIO_MAX)
  const chunks: Uint8Array[] = []
  let size = 0
  let ended = false
  const stream = new Inflate((data, final) => {
    size += data.length
    if (size > limit) throw new Refusal('', 'it unpacks to more than the size limit of a scenario')
    chunks.push(data)
    ended = final
  })
  try {
    for (let at = 0; at < bytes.length; at += INPUT_STEP_BYTES)
      stream.push(bytes.subarray(at, at + INPUT_STEP_BYTES), at + INPUT_STEP_BYTES >= bytes.length)
  } catch (error) {
    if (error instanceof Refusal) throw error
    throw new Refusal('', 'it cannot be unpacked')
  }
  if (!ended) throw new Refusal('', 'it cannot be unpacked')
  const result = new Uint8Array(size)
  let used = 0
  for (const chunk of chunks) {
    result.set(chunk, used)
    used += chunk.length
  }
  return result
}
