/** Reads the sequence diagrams of a picture, for the requirements that judge them. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { applySummaries, withSubject } from '../../analysis/lesson/subject.ts'
import {
  forLayout,
  type Moment,
  momentOf,
  type PictureRun,
} from '../../ui/drawing/picture/moment.ts'
import type { Panel } from '../../ui/drawing/picture/scene.ts'
import { withFixedRows } from '../../ui/drawing/picture/sequence/fixed-rows.ts'
import type { Slot } from '../../ui/drawing/picture/sequence/grid.ts'
import { type Layout, layoutOf } from '../../ui/drawing/picture/sequence/layout.ts'
import type { Point, Sketch, Target } from '../../ui/drawing/picture/sketch.ts'
import { pointsOf } from '../audit/labels.ts'

export interface Drawn extends Slot {
  readonly target: Target
  /** The points of each arrow. */
  readonly rays: readonly (readonly Point[])[]
}

export interface Diagram {
  readonly model: LessonModel
  readonly prefix: number
  readonly range: Moment['range']
  readonly sketch: Sketch
  readonly layout: Layout
  readonly drawn: readonly Drawn[]
  /** With those that a folded item stands for. */
  readonly records: ReadonlySet<number>
  readonly texts: string
}

function readDiagram(whole: Moment, sketch: Sketch): Diagram {
  const [moment] = withFixedRows(forLayout(whole), sketch, 0)
  const { model, prefix, range } = moment
  const layout = layoutOf(moment, sketch, 0)
  const drawn = sketch.targets
    .filter(({ type }) => !['more', 'fold', 'scroll'].includes(type))
    .map((target, i) => ({ ...(layout.slots[i] as Slot), target, rays: pointsOf(target.path) }))
  const records = new Set(
    drawn.flatMap(({ source }) => source.repeats ?? [source]).map(({ at }) => at),
  )
  const texts = sketch.shapes.flatMap((shape) => (shape.type === 'text' ? [shape.full] : []))
  return { model, prefix, range, sketch, layout, drawn, records, texts: `${texts.join(' ')} ` }
}

/** `panels` is the scene of these runs. */
export function diagramsOf(runs: readonly PictureRun[], panels: readonly Panel[]): Diagram[] {
  const moments = runs.map(({ model, cursor, step }) =>
    momentOf({ model: withSubject(applySummaries(model, step?.show), step?.show), cursor }, step),
  )
  const duration = Math.max(...moments.map(({ range }) => (range ? range.to - range.from : 0)))
  return panels
    .filter(({ name }) => name.endsWith('Sequence diagram'))
    .map(({ comparedRun, sketch }) => {
      const [own, peer] = [moments[comparedRun - 1] as Moment, moments[2 - comparedRun]]
      return readDiagram(peer && duration > 0 ? { ...own, duration, peer } : own, sketch)
    })
}
