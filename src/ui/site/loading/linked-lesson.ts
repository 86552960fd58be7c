/** Finds the lesson of a link before the link decoder has loaded, so that the opening frame can name it. */
import { useEffect, useState } from 'react'
import { scenarioIn } from '../../store/links/plain-links.ts'

/** A longer payload could unpack to many megabytes, so it is left to the decoder and its limits. */
const PACKED = /^#s=\d+d\.([\w-]{1,8000})\./

/** The library lesson to which a packed link adds a teacher's work. It is empty if the link has a scenario of its own, or is damaged. */
export async function packedLessonIn(hash: string): Promise<string> {
  const payload = PACKED.exec(hash)?.[1]
  if (!payload) return ''
  try {
    const binary = atob(payload.replaceAll('-', '+').replaceAll('_', '/'))
    const bytes = new Blob([Uint8Array.from(binary, (byte) => byte.charCodeAt(0))])
    const text = bytes.stream().pipeThrough(new DecompressionStream('deflate-raw'))
    const { scenario, document, own } = await new Response(text).json()
    return document || own ? '' : scenario.split('@')[0]
  } catch {
    // The decoder reports the damage.
    return ''
  }
}

export function useLinkedLesson(hash: string): string {
  const [packed, setPacked] = useState({ hash: '', id: '' })
  useEffect(() => void packedLessonIn(hash).then((id) => setPacked({ hash, id })), [hash])
  return scenarioIn(hash) || (packed.hash === hash ? packed.id : '')
}
