/** What a sketch has drawn, as data. The code that makes words of it (./words) runs only when someone reads them. */
import type {
  Bars,
  Code,
  Events,
  Gantt,
  Graph,
  Grid,
  Layers,
  Message,
  Plot,
  Ring,
  Sets,
  Slots,
  SpaceTime,
  Table,
} from '../../../analysis/lesson/figure.ts'
import type { Item, Status } from '../../../analysis/lesson/model.ts'
import type { ColumnLayout } from './downward/layout.ts'
import type { Story } from './downward/story.ts'
import type { Moment } from './moment.ts'
import type { Ray } from './sequence/arrows.ts'
import type { Slot } from './sequence/grid.ts'
import type { Layout } from './sequence/layout.ts'
import type { Drawing } from './stage/kit.ts'
import type { StageLayout } from './stage/layout.ts'
import type { Value } from './stage/state.ts'

/** Without the rows and columns that found no room. A chart over time ends at the cursor. */
export type DrawnFigure =
  | Table
  | Grid
  | Gantt
  | Bars
  | Plot
  | Graph
  | Events
  | Ring
  | SpaceTime
  | Slots
  | Sets
  | Layers
  | Message
  | Code

type PlacedSlot = StageLayout['slots'][number]

export interface DrawnMachine {
  readonly type: 'machine'
  readonly name: string
  readonly isDown: boolean
  /** The value that gives it its colour. */
  readonly colour: Value | undefined
  /** How much of the timer around it has passed. */
  readonly ring: { readonly part: number } | undefined
  readonly things: readonly Drawing[]
  /** The machines with which it shares one box. Its things then stand beside that box. */
  readonly crowd: PlacedSlot['nodes'] | undefined
}

/** A fixed way between two places of a stage: a grey arrow, or the line of a network. */
export interface DrawnLink {
  readonly type: 'link'
  readonly from: string
  readonly to: string
  readonly isDirected: boolean
}

export interface DrawnDiagram {
  readonly type: 'diagram'
  readonly moment: Moment
  readonly layout: Layout
  readonly slots: readonly (Slot & { readonly rays: readonly Ray[] })[]
}

/** A scenario's figure in which time runs downwards. */
export interface DrawnColumns {
  readonly type: 'columns'
  readonly story: Story
  readonly layout: ColumnLayout
}

export interface DrawnFlights {
  readonly type: 'flights'
  readonly flights: readonly { readonly item: Item }[]
  readonly prefix: number
}

/** The Timeline is laid out as it looks at the end, so its arrows count only up to `prefix`. */
export interface DrawnTimeline {
  readonly type: 'timeline'
  readonly moment: Pick<Moment, 'model' | 'prefix'>
  readonly rows: readonly { readonly name: string }[]
  /** The sketch of that layout, if this one has only its uncovered layers. */
  readonly whole?: { readonly drawn: readonly Drawn[] }
}

export type Drawn =
  | DrawnFigure
  | DrawnMachine
  | DrawnLink
  | DrawnDiagram
  | DrawnColumns
  | DrawnFlights
  | DrawnTimeline
  | { readonly type: 'sentence'; readonly text: string }
  | { readonly type: 'heading'; readonly label: string; readonly slots: readonly PlacedSlot[] }
  | { readonly type: 'lane'; readonly name: string; readonly role: string }
  | { readonly type: 'phase'; readonly phase: Status }
  | { readonly type: 'arrow'; readonly item: Item }
  | { readonly type: 'lines'; readonly arrows: readonly { readonly item: Item }[] }
