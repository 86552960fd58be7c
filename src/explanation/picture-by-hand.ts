/** What the picture of a run by hand consists of. Nothing here depends on what the user has done or will do. */
import { nowAt } from '../analysis/lesson/figure.ts'
import type { LessonModel } from '../analysis/lesson/model.ts'
import type { Subject } from '../analysis/lesson/subject.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { figuresOf, takeawayPicture } from '../scenario/document/story/pictures.ts'

const MOST_LANES = 7

/** The figures for a run by hand are the lesson's main ones, because a step's figure may fit only that step's run. */
export const keyFigures = (document: ScenarioDocument): readonly string[] =>
  document.view?.figuresByHand ??
  figuresOf(document, document.view?.figure ? null : takeawayPicture(document))

/** The user acts on the machines and their lanes, so they stay, unless two figures or many machines need the room. */
export const showByHand = (
  { view }: ScenarioDocument,
  { cards }: LessonModel,
): Pick<Subject, 'cards' | 'seating' | 'keepsLanes'> => ({
  cards: (view?.figuresByHand ?? []).filter((name) => name !== 'sequence').length < 2,
  seating: { fills: false, machines: [], isStandard: true },
  ...(cards.length <= MOST_LANES && { keepsLanes: true }),
})

/** Unless the author has chosen them, a sandbox has its history, and the main figure if there is no stage. */
export function sandboxFigures(document: ScenarioDocument, model: LessonModel): readonly string[] {
  if (document.view?.figuresByHand) return document.view.figuresByHand
  // Stations send frames that are not messages, so their sequence diagram would be empty.
  if (model.setup.hosts.every(({ station }) => station)) return ['space-time']
  const name = keyFigures(document).find((each) => model.figures.has(each))
  if (!name) return ['sequence']
  // A figure of events, such as Lamport's, is a history itself.
  if (model.figures.get(name)?.(nowAt(0, 0)).type === 'events') return [name]
  return model.stage ? ['sequence'] : [name, 'sequence']
}
