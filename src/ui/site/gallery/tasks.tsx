/** The practice, challenges and exercises of some lessons. */
import type { ReactElement } from 'react'
import type { GalleryEntry } from '../../../scenario/registry/catalogue.ts'
import { linkTo, linkToPractice } from '../../store/links/plain-links.ts'

export const TASK_KINDS = ['practice', 'challenges', 'exercises'] as const
export type TaskKind = (typeof TASK_KINDS)[number]

export const hasTasks = (entry: GalleryEntry, kind: TaskKind): boolean =>
  kind === 'practice' ? entry.hasPractice : (entry[kind]?.length ?? 0) > 0

export function Tasks({
  entries,
  only,
}: {
  readonly entries: readonly GalleryEntry[]
  readonly only?: TaskKind | undefined
}): ReactElement {
  const shows = (kind: TaskKind): boolean => only === undefined || only === kind
  const rounds = entries
    .filter(({ hasPractice }) => hasPractice)
    .map((entry) => [linkToPractice(entry), `Practise: ${entry.title}`])
  const challenges = entries.flatMap((entry) =>
    (entry.challenges ?? []).map((each) => [linkTo(entry, each), `${entry.title}: ${each.goal}`]),
  )
  const exercises = entries
    .flatMap((entry) => entry.exercises ?? [])
    .map((each) => [linkTo(each), `Exercise: ${each.title}`])
  return (
    <>
      {shows('practice') && (
        <Links title="Practice" about="Answer five questions about new runs" links={rounds} />
      )}
      {shows('challenges') && (
        <Links title="Challenges" about="Reach a goal by injecting faults" links={challenges} />
      )}
      {shows('exercises') && (
        <Links title="Exercises" about="Repair or finish a protocol in Python" links={exercises} />
      )}
    </>
  )
}

function Links({
  title,
  about,
  links,
}: {
  readonly title: string
  readonly about: string
  readonly links: readonly (readonly string[])[]
}): ReactElement | null {
  if (links.length === 0) return null
  return (
    <section className="shelf">
      <header>
        <h2>{title}</h2>
        <p>{about}</p>
      </header>
      <ul className="lectures">
        {links.map(([href, text]) => (
          <li key={href}>
            <a className="btn line" href={href}>
              {text}
            </a>
          </li>
        ))}
      </ul>
    </section>
  )
}
