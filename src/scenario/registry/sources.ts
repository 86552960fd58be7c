/** The two documents that the library implements, with the claims that its lessons show. */
import { EARLY_PAPERS } from '../document/bibliography/early-papers.ts'
import type { Claim, LibraryEntry } from '../document/library-entry.ts'

export interface ShownClaim extends Claim {
  readonly lesson: string
}

export interface Source {
  readonly id: string
  readonly title: string
  readonly citation: string
  readonly sections: readonly { id: string; title: string; claims: readonly ShownClaim[] }[]
}

const SOURCES = [
  {
    id: 'survey',
    title: 'Mullender’s survey',
    citation: EARLY_PAPERS.mullender1988.citation,
    sections: {
      introduction: 'Introduction',
      communication: 'Communication',
      'fault-tolerance': 'Fault tolerance',
      parallelism: 'Parallelism',
      structure: 'Structure',
      future: 'Future directions',
    },
  },
  {
    id: 'v-paper',
    title: 'The paper on V’s process groups',
    citation: EARLY_PAPERS.cheriton1985.citation,
    sections: { 'v-abstract': 'Abstract' },
  },
]

export function sourcesOf(entries: readonly LibraryEntry[]): Source[] {
  const all = entries
    .flatMap(({ document, claims = [] }) =>
      claims.map((each) => ({ ...each, lesson: document.id })),
    )
    .sort((a, b) => a.position - b.position)
  return SOURCES.map((source) => ({
    ...source,
    sections: Object.entries(source.sections).map(([id, title]) => ({
      id,
      title,
      claims: all.filter(({ section }) => section === id),
    })),
  }))
}
