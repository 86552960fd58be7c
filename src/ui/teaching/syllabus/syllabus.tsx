/** The page that maps syllabus topics to lessons. */
import { type ReactElement, useLayoutEffect } from 'react'
import { Home } from '../../site/chrome/home.tsx'
import { ScenarioLink } from '../../site/gallery/cards.tsx'
import { useRestoredPosition } from '../../site/gallery/state.ts'
import { cardsOf } from '../../site/loading/library.ts'
import { AREAS, type Area, NOT_TAUGHT, type Topic } from './topics.ts'
import './syllabus.css'

const COVERAGE: Readonly<Record<Topic['coverage'], string>> = { yes: 'Covered', part: 'In part' }

export function Syllabus(): ReactElement {
  useLayoutEffect(() => {
    scrollTo({ top: 0 })
  }, [])
  useRestoredPosition()
  return (
    <div className="syllabus">
      <header className="top">
        <Home />
        <div className="crumb">
          <h1>Syllabus topics</h1>
        </div>
      </header>
      <main className="wrap">
        <p>
          Find the lessons for a topic of your course. “Covered” means that a lesson simulates the
          topic’s central mechanism, and “In part” that it simulates some of it. These judgements
          are model-labelled: a language model made them, and no teacher has reviewed them.
        </p>
        <section>
          <h2>What we do not teach</h2>
          <ul className="not-taught">
            {NOT_TAUGHT.map((name) => (
              <li key={name}>{name}</li>
            ))}
          </ul>
        </section>
        {AREAS.map((area) => (
          <AreaTable key={area.title} area={area} />
        ))}
      </main>
    </div>
  )
}

function AreaTable({ area }: { readonly area: Area }): ReactElement {
  return (
    <section>
      <h2>{area.title}</h2>
      <table aria-label={area.title}>
        <thead>
          <tr>
            <th scope="col">Topic</th>
            <th scope="col">Coverage</th>
            <th scope="col">Lessons</th>
            <th scope="col">Left out</th>
          </tr>
        </thead>
        <tbody>
          {area.topics.map((topic) => (
            <TopicRow key={topic.name} topic={topic} />
          ))}
        </tbody>
      </table>
    </section>
  )
}

function TopicRow({ topic }: { readonly topic: Topic }): ReactElement | null {
  const entries = cardsOf(topic.lessons)
  if (entries.length === 0) return null
  return (
    <tr>
      <th scope="row">{topic.name}</th>
      <td>
        <span className={`coverage-${topic.coverage}`}>{COVERAGE[topic.coverage]}</span>
      </td>
      <td>
        <ul>
          {entries.map((entry) => (
            <li key={entry.id}>
              <ScenarioLink entry={entry} place={topic.name.replace(/\W+/g, '-')}>
                {entry.title}
              </ScenarioLink>
            </li>
          ))}
        </ul>
      </td>
      <td>{topic.omitted}</td>
    </tr>
  )
}
