/** Finds the terms that a page of text defines. A reader may leave every answer folded, and must still find their definitions. */
import { boldParts } from '../../../base/marked-text.ts'
import type { ScenarioDocument, StoryStep } from '../../../scenario/document/document.ts'
import type { GlossaryEntry } from '../../../scenario/document/library-entry.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { anchoredProse, stepAnchor } from '../../../scenario/document/story/lesson-prose.ts'
import { normalize, type Piece, termFinder } from '../../lesson/glossary/find-terms.ts'

export interface Definition {
  /** The term, with the page's own word for it if that is another. */
  readonly name: string
  readonly definition: string
  /** The section that first uses it outside the answer which introduces it. */
  readonly neededAt: string | undefined
}

const questionOf = ({ predictions }: ScenarioDocument, { ask }: StoryStep) =>
  predictions.find(({ id }) => id === ask)

/** The words that a step's answer introduces, in bold. A run's values are bold too. */
export function introducedBy(document: ScenarioDocument, step: StoryStep): string[] {
  const question = questionOf(document, step)
  const texts = question && [
    question.because,
    step.note,
    ...question.choices.map((c) => c.feedback),
  ]
  return (texts ?? [])
    .flatMap((text = '') => boldParts(text).filter((_, i) => i % 2 === 1))
    .filter((words) => !words.includes('{'))
}

const joined = (...texts: (string | undefined)[]): string => texts.filter(Boolean).join('\n.\n')

/** The steps and the takeaway, with what can be read of each while the answers are folded. */
function sectionsOf(document: ScenarioDocument) {
  const steps = activeSteps(document).map((step) => ({
    anchor: stepAnchor(step.id),
    unfolded: joined(step.title, step.text, questionOf(document, step)?.question ?? step.note),
    introduced: introducedBy(document, step),
  }))
  const { title, text, today } = document.takeaway ?? {}
  return [...steps, { anchor: 'takeaway', unfolded: joined(title, text, today), introduced: [] }]
}

/** The terms that the lesson teaches and uses, and any other that an answer introduces. */
export function definitionsOf(
  document: ScenarioDocument,
  glossary: readonly GlossaryEntry[],
): Definition[] {
  const sections = sectionsOf(document)
  const find = termFinder(glossary, document.id)
  const introduced = sections.map((each) => find(joined(...each.introduced)))
  const prose = anchoredProse(document).flatMap(({ text, anchor }) => (anchor ? text : []))
  const words = joined(document.title, ...sections.map(({ unfolded }) => unfolded), ...prose)
  return glossary.flatMap((entry) => {
    const isIts = (piece: Piece): boolean => piece.entry === entry
    const answer = introduced.findIndex((pieces) => pieces.some(isIts))
    if (answer < 0 && !entry.lessons.includes(document.id)) return []
    const firstUse = (names: GlossaryEntry): Piece | undefined =>
      termFinder([names], document.id)(words).find((piece) => piece.entry)
    const used = firstUse({ ...entry, aliases: [] }) ? entry.term : firstUse(entry)?.text
    if (!used) return []
    const { term, definition } = entry
    const name = normalize(term).includes(normalize(used)) ? term : `${term} (here “${used}”)`
    const uses = answer < 0 ? [] : sections.map(({ unfolded }) => find(unfolded).find(isIts))
    const first = uses.findIndex((use, i) => use && (use.bold || i > answer))
    // A section that has the term in bold introduces it itself.
    return { name, definition, neededAt: uses[first]?.bold ? undefined : sections[first]?.anchor }
  })
}
