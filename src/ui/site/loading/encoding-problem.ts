import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-browser.js'

/**
 * Why a scenario's text cannot be read, or null. Its words are drawn, so a byte that is no character must not pass.
 * Other files are read leniently, because a makefile, for example, runs whatever its comments hold.
 */
export function encodingProblem(bytes: Uint8Array): string | null {
  try {
    new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes)
    return null
  } catch {
    return 'The text is not in UTF-8. Save it again with that encoding.'
  }
}
