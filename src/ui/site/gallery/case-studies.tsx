/** The gallery's shelf of case studies. */
import { caseStudies } from 'virtual:library'
import type { ReactElement } from 'react'
import { linkTo } from '../../store/links/plain-links.ts'

type Studies = typeof caseStudies

export function caseStudiesFor(query: string): Studies {
  const words = query.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [query]
  return caseStudies.filter(({ id, title, asks }) => {
    const text = `famous bugs, case study, case studies ${id} ${title} ${asks}`.toLowerCase()
    return words.every((word) => text.includes(word))
  })
}

export function CaseStudies({
  studies = caseStudies,
}: {
  readonly studies?: Studies
}): ReactElement | null {
  if (studies.length === 0) return null
  return (
    <section className="shelf">
      <header>
        <h2>Famous bugs</h2>
        <p>Real failures, found by Check in a page or two of Python</p>
      </header>
      <ul className="cards">
        {studies.map((study) => (
          <li key={study.id}>
            <a className="case-study" href={linkTo(study)}>
              <h3>{study.title}</h3>
              <p className="scn-asks">{study.asks}</p>
            </a>
          </li>
        ))}
      </ul>
    </section>
  )
}
