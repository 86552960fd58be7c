/** The gallery's list of the challenges that were written in this browser. */
import type { ReactElement } from 'react'
import { decodeLink } from '../../../sharing/links/link.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useAppStore } from '../../store/context.ts'
import { editedWords, notListed, useKeepingSentence } from '../../store/own-work/sentences.ts'
import { CHALLENGES, openChallenge, storedChallenges } from './stored-challenges.ts'

function nameOf(link: string): string {
  const decoded = decodeLink(link, 'ourselves')
  if (!decoded.ok) return 'A damaged challenge'
  const { title, challenge } = decoded.state.annotation ?? {}
  return [title?.trim(), challenge?.goal.trim()].filter(Boolean).join(': ') || 'Untitled'
}

export function OwnChallenges(): ReactElement | null {
  const store = useAppStore()
  const keeping = useKeepingSentence(CHALLENGES)
  CHALLENGES.useContents()
  const [challenges, { editedAt, unread }] = [storedChallenges(), CHALLENGES.latest()]
  if (challenges.length + unread.length === 0) return null
  return (
    <section className="shelf">
      <header>
        <h2>Your challenges</h2>
        <p>{unread.length > 0 ? notListed(CHALLENGES) : keeping}</p>
      </header>
      <ul className="lectures">
        {challenges.map(({ id, link }) => (
          <li key={id}>
            <Button look="line" onClick={() => openChallenge(store, id)}>
              <span>
                <bdi>{nameOf(link)}</bdi> <small>{editedWords(editedAt[id])}</small>
              </span>
            </Button>
          </li>
        ))}
      </ul>
    </section>
  )
}
