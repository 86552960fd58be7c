/** What the audit is given, and the form of its requirements. */
import type { Figure } from '../../analysis/lesson/figure.ts'
import type { Item, LessonNode } from '../../analysis/lesson/model.ts'
import type { ExplainedRun } from '../../explanation/explanation.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { Panel } from '../../ui/drawing/picture/scene.ts'
import type { Box, Point, Sketch } from '../../ui/drawing/picture/sketch.ts'
import type { Comparison, Runs } from './comparison.ts'
import type { Screen } from './screen.ts'

/** An arrow, a mark or a bar. */
export interface Drawn {
  readonly item: Item
  /** The items that it stands for, if it is folded, and otherwise itself. */
  readonly standsFor: readonly Item[]
  /** The items that share its label. */
  readonly group: readonly Item[]
  /** Its label, unless another of its group carries that. */
  readonly text: string | undefined
  readonly x: number
  /** Of its label. */
  readonly box: Box | undefined
  /** The points of each arrow. */
  readonly rays: readonly (readonly Point[])[]
  readonly isInBracket: boolean
}

export interface Diagram {
  readonly sketch: Sketch
  readonly isToScale: boolean
  readonly lanes: readonly { readonly nodes: readonly LessonNode[]; readonly y: number }[]
  readonly drawn: readonly Drawn[]
  /** The record at its left edge. */
  readonly from: RecordIndex
}

export interface DrawnFigure {
  readonly sketch: Sketch
  /** The figure after so many records. */
  at(prefix: number): Figure
}

export interface Drawing {
  readonly panels: readonly Panel[]
  /** The diagram at rest, and after each press of “Earlier” up to the start of the run. */
  readonly views: readonly Diagram[]
  /** What the run's history consists of. */
  readonly items: readonly Item[]
  /** Whether an author has chosen its machines or messages. */
  readonly isChosen: boolean
  readonly figures: readonly DrawnFigure[]
  /** Where each cause's number stands, in the coordinates of its panel. */
  readonly numbers: readonly {
    readonly number: number
    readonly sketch: Sketch
    readonly at: Point
  }[]
}

export interface Evidence extends Runs {
  readonly screen: Screen
  /** Drawn on demand, because most requirements need no picture. */
  drawing(): Drawing
}

export type Given = Evidence & Comparison

export interface Requirement {
  readonly name: string
  /** What must hold. */
  readonly says: string
  /** One sentence for each breach. */
  check(given: Given): readonly string[]
}

export const NS_PER_UNIT: Readonly<Record<string, number>> = {
  ns: 1,
  µs: 1e3,
  ms: 1e6,
  s: 1e9,
  min: 6e10,
}

/** The lines that the picture's marks open. */
export const footnotesOf = ({ targets }: Sketch): string[] =>
  targets.flatMap(({ list = [] }) => list.map(({ text }) => text))

export const isDown = ({ model }: ExplainedRun, host: number, record: RecordIndex): boolean =>
  model.outages.some((each) => each.host === host && each.at < record && record < each.end)

export const mentions = (text: string, name: string): boolean =>
  text.split(/[^\w*]+/).includes(name)
