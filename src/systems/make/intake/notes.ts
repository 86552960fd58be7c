/** What was assumed or ignored in reading a makefile. */

import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { type MakeGraph, makeGraph } from '../makefile/graph.ts'
import { MakefileError } from '../makefile/makefile-error.ts'
import { givenBy, makefileOf } from './own-makefile.ts'

const NAMED_MAX = 6

export function notesOf({ notes, assumed }: MakeGraph): readonly string[] {
  if (assumed.length === 0) return notes
  const named = rareFirst(assumed).slice(0, NAMED_MAX).join(', ')
  const more = assumed.length - NAMED_MAX
  return [...notes, `Assumed to exist: ${named}${more > 0 ? `, and ${more} more` : ''}.`]
}

/** Empty if the makefile has an error, which is reported when it is run. */
export function makefileNotes(base: ScenarioDocument, text: string): readonly string[] {
  try {
    return notesOf(makeGraph(text, '', givenBy(base, text)))
  } catch (error) {
    if (error instanceof MakefileError) return []
    throw error
  }
}

/** The jobs of a user's makefile in make's order, and the notes; null for any other scenario. */
export function makefileReport(
  document: ScenarioDocument,
): { jobs: readonly string[]; notes: readonly string[] } | null {
  const text = document.id === 'own-makefile' ? makefileOf(document) : ''
  if (text === '') return null
  try {
    const graph = makeGraph(text, '', givenBy(document, text))
    return { jobs: graph.order.map((job) => graph.files[job]?.name ?? ''), notes: notesOf(graph) }
  } catch (error) {
    // A scenario edited by hand may set variables that its makefile needs.
    if (error instanceof MakefileError) return null
    throw error
  }
}

/** Thirty sources are expected; the one file that ends otherwise may be a slip, and must not be among the “more”. */
function rareFirst(names: readonly string[]): readonly string[] {
  const counts = new Map<string, number>()
  for (const name of names) counts.set(endingOf(name), (counts.get(endingOf(name)) ?? 0) + 1)
  const count = (name: string): number => counts.get(endingOf(name)) ?? 0
  return names.toSorted((p, q) => count(p) - count(q))
}

const endingOf = (name: string): string => /\.[^./]*$/.exec(name)?.[0] ?? ''
