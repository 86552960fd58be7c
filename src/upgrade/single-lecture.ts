/** Earlier releases kept one lecture in the browser. It is read, but never changed, because such a release may still be in use. */
import { checksum } from '../share/encoding.ts'

export const SINGLE_KEY = 'own-lecture'

/** The texts that the list of lectures lacks. The list stores `migrated`, the checksum of the lecture that it has taken over. */
export function singleLecture(
  read: (key: string) => string | null,
  migrated: unknown,
): { readonly texts: readonly string[]; readonly migrated: string } {
  const text = read(SINGLE_KEY)
  if (text === null) return { texts: [], migrated: '' }
  const sum = checksum(text)
  return { texts: sum === migrated ? [] : [text], migrated: sum }
}
