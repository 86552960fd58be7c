import type { Intervention, ParameterValue } from '../../simulation/trace/run-inputs.ts'
import type { ScenarioDocument } from './document.ts'
import type { Practice } from './story/practice.ts'

/** A built-in scenario, with what the gallery, the docs and the fault sweep need besides its document. */
export interface LibraryEntry {
  /** Sort key in the command line's list and the generated documentation. */
  readonly position: number
  /** Its place in the course. The ids are in src/scenario/registry/lectures.ts; `position` is the sort key in the lecture. */
  readonly lecture: { readonly id: string; readonly position: number; readonly afterClass?: true }
  readonly document: ScenarioDocument
  /** Search terms: textbook names, synonyms and abbreviations. Earlier ones rank higher. */
  readonly terms: readonly string[]
  readonly moment: KeyMoment
  /** The files that its notes show, relative to src/systems. They include the kernel's, if the mechanism is there. */
  readonly code?: readonly string[]
  /** Repair exercises on its protocol. They open as scenarios, and have no card. */
  readonly exercises?: readonly ScenarioDocument[]
  /** It is no part of the document, so that nothing of it is loaded with the lesson. */
  readonly practice?: Practice
  readonly claims?: readonly Claim[]
  readonly mutants: readonly Mutation[]
}

/** Something that one of the two source documents says, and that the lesson shows. The index to the sources lists these. */
export interface Claim {
  /** The ids are in src/scenario/registry/sources.ts. */
  readonly section: string
  /** The sort key in the section. */
  readonly position: number
  /** A sentence of our own. */
  readonly text: string
  /** If the step asks a question, the link opens its answer. */
  readonly step: string
  /** The key of a parameter, whose card the link opens at that step. */
  readonly parameter?: string
  /** Where the simulation says otherwise. src/scenario/registry/sources.test.ts compares it with the run. */
  readonly disagreement?: string
  /** The invented, fitted or borrowed inputs on which the result rests. */
  readonly basis?: string
}

/** A term that Help lists, search finds and stories link to. */
export interface GlossaryEntry {
  readonly term: string
  /** Other names. Case, hyphens and plurals in -s or -es need none. */
  readonly aliases?: readonly string[]
  readonly definition: string
  /** Ids of the scenarios that teach it, the best first. */
  readonly lessons: readonly string[]
  /** For a common or ambiguous word: only the stories of `lessons` link to it. */
  readonly local?: boolean
}

/** The story step that the gallery's thumbnail shows and the system’s reference links to, in the run that shows it best. */
export interface KeyMoment {
  readonly step: string
  readonly parameters?: Readonly<Record<string, ParameterValue>>
  readonly interventions?: readonly Intervention[]
  readonly says: string
}

type Overrides = Readonly<Record<string, ParameterValue>>

/** Removes a step of the mechanism, and names the check that must catch it. See docs/testing.md. */
export interface Mutation {
  /** What is removed, in words. */
  readonly fix: string
  readonly check: string
  readonly parameters?: Overrides
  /** Program arguments, by program name or process identity. */
  readonly args?: Readonly<Record<string, Overrides>>
  /** Kernel and network options. */
  readonly kernel?: Overrides
  readonly network?: Overrides
  /** As for `sim run --at`. If present, even empty, one run replaces the search over seeds. */
  readonly faults?: readonly string[]
  /** The seed of that run. For a protocol without `faults`, the seed at which Check begins. */
  readonly seed?: number
  /** Stops a mutant that would otherwise retry forever. */
  readonly untilMs?: number
}

export function mutant(
  fix: string,
  check: string,
  rest: Omit<Mutation, 'fix' | 'check'>,
): Mutation {
  return { fix, check, ...rest }
}

/** A mutant that one run without faults catches, so that no seeds are searched. */
mutant.withoutFaults = (
  fix: string,
  check: string,
  rest: Omit<Mutation, 'fix' | 'check'>,
): Mutation => mutant(fix, check, { ...rest, faults: [] })

/** Glossary entries that `lessons` teach. Each term has a definition, alone or with the other fields. */
export function taughtIn(
  lessons: readonly string[],
  terms: Readonly<Record<string, string | Omit<GlossaryEntry, 'term' | 'lessons'>>>,
): GlossaryEntry[] {
  return Object.entries(terms).map(([term, entry]) => ({
    term,
    ...(typeof entry === 'string' ? { definition: entry } : entry),
    lessons,
  }))
}
