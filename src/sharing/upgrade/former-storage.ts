/**
 * Earlier releases kept a single lecture, and each challenge under a key of its own. Those keys are read, but never
 * changed, because such a release may still be in use.
 */

type Read = (key: string) => string | null

export interface FormerEntry {
  /** The text as it is stored. The list that takes the entry over notes its checksum, and so does that only once. */
  readonly text: string
  readonly entry: unknown
  /** Milliseconds since 1970, or 0 if the release did not store the time. */
  readonly editedAt: number
}

export const SINGLE_KEY = 'own-lecture'
export const CHALLENGE_PREFIX = 'challenge.'

export function singleLecture(read: Read): FormerEntry[] {
  const text = read(SINGLE_KEY)
  if (text === null) return []
  try {
    return [{ text, entry: JSON.parse(text), editedAt: 0 }]
  } catch {
    return [{ text, entry: text, editedAt: 0 }]
  }
}

/** A key ends with the challenge's id. Its value is the time of the last edit, followed by the link. */
export const separateChallenges = (keys: readonly string[], read: Read): FormerEntry[] =>
  keys.map((key) => {
    const text = read(key) ?? ''
    const entry = { id: key.slice(CHALLENGE_PREFIX.length), link: text.replace(/^\d+/, '') }
    return { text, entry, editedAt: Number.parseInt(text, 10) || 0 }
  })
