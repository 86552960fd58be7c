/** Carries the stage of a step into the experiments that begin there, so that no action moves a machine. */
import type { LessonModel } from '../../../../analysis/lesson/model.ts'
import { Origin } from '../../../../analysis/lesson/picture-mode.ts'
import { applySummaries, type Subject, withSubject } from '../../../../analysis/lesson/subject.ts'
import type { StartingPicture } from '../../../../explanation/explanation.ts'
import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import type { Picture } from '../../../../scenario/document/story/pictures.ts'
import type { Cursor } from '../../../../simulation/trace/cursor.ts'
import { stepOfPicture } from '../composition.ts'
import { momentOf, type PictureRun } from '../moment.ts'
import type { Panel } from '../scene.ts'
import { type Box, centreOf, growBox, type Sketch } from '../sketch.ts'
import { TONES } from '../tones.ts'
import { namedMachines } from './highlighted-machines.ts'
import { actorsOf, type Slot } from './slots.ts'

/** The name of the fold that holds the history, where the stage has the whole picture. */
export const HISTORY_FOLD = 'history'

const BUTTON = { width: 112, height: 27, type: 15 }
const MARGIN = 6
/** On a phone, the stage has no free edge, and the button has a row of this height below the picture. */
export const BUTTON_ROW = BUTTON.height + 2 * MARGIN
/** Where the button may stand, as parts of the width and the height. The first free place is taken. */
const EDGES = [
  [1, 0],
  [0, 0],
  [1, 1],
  [0, 1],
  [0.5, 0],
  [0.5, 1],
  [1, 0.5],
  [0, 0.5],
] as const

/** The picture of a step, as the explanation of an experiment needs it. */
export function startingPicture(
  document: ScenarioDocument,
  picture: Picture,
  model: LessonModel,
  to: Cursor,
): StartingPicture {
  const step = stepOfPicture(document, picture, model, to)
  const run = { model, cursor: to, step }
  const fills = !!model.stage && step.figures?.join() === 'topology' && !picture.compare
  return { ...step, seating: { fills, machines: guestsOf(run), origin: new Origin(run) } }
}

/** Those machines on the stage that another run might leave out. */
function guestsOf({ model, cursor, step }: PictureRun): string[] {
  const { stage: plan } = model
  if (!plan) return []
  const shown = withSubject(applySummaries(model, step?.show), step?.show)
  return actorsOf(model, plan, namedMachines(momentOf({ model: shown, cursor }, step), plan))
    .filter(({ set }) => set.optional || set.background)
    .flatMap(({ nodes }) => nodes.map(({ name }) => name))
}

/** Compared runs have no history of their own, and so nothing to fold. */
export const hasHistoryButton = ({ seating, history }: Subject = {}): boolean =>
  !!seating?.fills && !!history

export const isHistoryFolded = (show: Subject = {}): boolean =>
  hasHistoryButton(show) && !show.history?.opened?.includes(HISTORY_FOLD)

const sharedArea = (a: Box, b: Box): number =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y))

/** The information sign is so small that a button would hide all of it, so the button moves towards the middle. */
function besideSign(sketch: Sketch, place: Box): Box {
  const signs = sketch.targets
    .filter(({ type }) => type === 'more')
    .map(({ box }) => growBox(box, 4))
  const sign = signs.find((box) => sharedArea(place, box) > 0)
  if (!sign) return place
  return { ...place, x: sign.x > sketch.width / 2 ? sign.x - place.width : sign.x + sign.width }
}

/**
 * The button that opens or folds the history. It keeps its size however much the machines are magnified, and stands at an
 * edge that no machine and no other button takes.
 */
export function drawHistoryButton(
  { sketch, scale }: Pick<Panel, 'sketch' | 'scale'>,
  show: Subject,
  slots: readonly Slot[],
): void {
  const [width, height, margin] = [BUTTON.width / scale, BUTTON.height / scale, MARGIN / scale]
  const places = EDGES.map(([across, down]) => ({
    x: margin + across * (sketch.width - width - 2 * margin),
    y: margin + down * (sketch.height - height - 2 * margin),
    width,
    height,
  })).map((place) => besideSign(sketch, place))
  const taken = [
    ...slots.map(({ extent }) => extent),
    ...sketch.targets.filter(({ type }) => type !== 'message').map(({ box }) => box),
  ]
  const covered = (place: Box): number =>
    taken.reduce((sum, other) => sum + sharedArea(place, other), 0)
  const box = places.reduce((best, place) => (covered(place) < covered(best) ? place : best))
  const label = isHistoryFolded(show) ? 'Show history' : 'Hide history'
  const { ink, ...paint } = TONES.plain
  sketch.rect(box, paint, 4)
  sketch.text(centreOf(box), label, {
    size: BUTTON.type / scale,
    bold: true,
    anchor: 'middle',
    ink,
  })
  sketch.targets.push({ type: 'fold', entity: HISTORY_FOLD, label, description: label, box })
}
