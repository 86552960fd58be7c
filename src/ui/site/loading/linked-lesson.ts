/** Finds the lesson of a link before the link decoder has loaded, so that the opening frame can name it. */
import { useEffect, useState } from 'react'
import { packedLessonIf } from '../../store/links/packed-contents.ts'
import { scenarioIn } from '../../store/links/plain-links.ts'

/** The library lesson to which a packed link adds a teacher's work. It is empty if the link has a scenario of its own, or is damaged. */
export const packedLessonIn = (hash: string): Promise<string> =>
  packedLessonIf(hash, ({ own }) => !own)

export function useLinkedLesson(hash: string): string {
  const [packed, setPacked] = useState({ hash: '', id: '' })
  useEffect(() => void packedLessonIn(hash).then((id) => setPacked({ hash, id })), [hash])
  return scenarioIn(hash) || (packed.hash === hash ? packed.id : '')
}
