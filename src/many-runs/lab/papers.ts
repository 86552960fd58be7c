/** Groups rows by publication, for ordering and for the `paper` output field. */
export interface Paper {
  readonly id: string
  readonly title: string
  /** A figure of a document belongs here when its source begins with one of these. */
  readonly sources: readonly string[]
}

export const PAPERS: readonly Paper[] = [
  {
    id: 'v-1983',
    title: 'The distributed V kernel and its performance',
    sources: ['Cheriton and Zwaenepoel 1983'],
  },
  {
    id: 'v-later',
    title: 'V on other networks',
    sources: ['Zwaenepoel', 'Cheriton 1988'],
  },
  {
    id: 'survey',
    title: 'The survey’s budget',
    sources: ['Mullender'],
  },
  {
    id: 'metcalfe-boggs',
    title: 'Ethernet: packet switching for local networks',
    sources: ['Metcalfe and Boggs', 'Metcalfe–Boggs'],
  },
  {
    id: 'ethernet-load',
    title: 'Ethernets under load',
    sources: ['Boggs', 'Shoch', 'INET', 'Capture', 'Ramakrishnan', 'Molle'],
  },
  {
    id: 'amoeba',
    title: 'Amoeba: calls, groups, files, names',
    sources: ['Amoeba'],
  },
  {
    id: 'rules',
    title: 'Other sources and derivations',
    sources: [],
  },
]

export function paperOf(source: string): string {
  const found = PAPERS.find(({ sources }) => sources.some((start) => source.startsWith(start)))
  return found?.id ?? 'rules'
}
