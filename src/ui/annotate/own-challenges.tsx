/** The gallery's list of the challenges that were written in this browser. */
import type { ReactElement } from 'react'
import { decodeLink } from '../../share/link.ts'
import { Button } from '../controls/button.tsx'
import { findScenario } from '../loading/library.ts'
import { useAppStore } from '../store/context.ts'
import { readLink } from '../store/links/link.ts'
import { storedChallenges } from './stored-challenges.ts'

/** The time tells two versions of a challenge apart. */
const EDITED = { dateStyle: 'medium', timeStyle: 'short' } as const

function nameOf(link: string): string {
  const decoded = decodeLink(link, 'ourselves')
  const { title, challenge } = (decoded.ok && decoded.state.annotation) || {}
  return [title?.trim(), challenge?.goal.trim()].filter(Boolean).join(': ') || 'Untitled'
}

export function OwnChallenges(): ReactElement | null {
  const { getState } = useAppStore()
  const challenges = storedChallenges()
  if (challenges.length === 0) return null
  const open = async (link: string): Promise<void> => {
    const read = await readLink(link, findScenario, 'ourselves')
    if (read.ok) getState().openRun(read.opening)
    else getState().notify(read)
  }
  return (
    <section className="shelf">
      <header>
        <h2>Your challenges</h2>
        <p>Stored in this browser</p>
      </header>
      <ul className="lectures">
        {challenges.map(({ key, link, editedAt }) => (
          <li key={key}>
            <Button look="line" onClick={() => open(link)}>
              <span>
                <bdi>{nameOf(link)}</bdi>{' '}
                <small>Edited {new Date(editedAt).toLocaleString('en-GB', EDITED)}</small>
              </span>
            </Button>
          </li>
        ))}
      </ul>
    </section>
  )
}
