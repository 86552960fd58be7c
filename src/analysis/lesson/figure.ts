/** Figures that can replace the sequence diagram. They hold data; the renderer lays them out. */

import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { Tone } from '../../simulation/trace/tones.ts'
import type { Rules } from '../rules/figure.ts'
import type { Chip } from './chip.ts'
import type { LiveMachine, LiveMessage } from './live.ts'
import type { Now } from './now.ts'
import type { SpaceTime } from './space-time.ts'

export { type Chip, chipText, chipTone } from './chip.ts'
export { nowAt } from './now.ts'
export type { Now, Rules, SpaceTime, Tone }

/** Called for every frame: look things up here, and index the trace outside. */
export type FigureSource = (now: Now) => Figure

/** A shape stands for the machine that its id or label names. `machine` names another, or none if it is ''. */
export interface OfMachine {
  readonly machine?: string | undefined
}

export type Figure = {
  readonly title: string
  /** Its rows are a history or stable storage. Otherwise a crash must empty its machine's row. */
  readonly durable?: boolean
  /** The machine whose inside it shows. A failure of that machine is named beside the title, because it strikes no one part. */
  readonly inside?: string | undefined
  /** Added by the model: the machine of each node and box by its id, and of each row, lane and heading by its label. */
  readonly machines?: ReadonlyMap<string, LiveMachine>
} & (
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
  | Rules
)

/** If it is too large, the highlighted and the last rows and columns are shown. */
export interface Table {
  readonly type: 'table'
  readonly columns?: readonly string[]
  readonly rows: readonly (OfMachine & {
    readonly label: string
    readonly cells: readonly Chip[]
  })[]
}

/** Blocks, pages, bytes or pixels. A number is a shade from 0 (empty) to 1 (full). */
export interface Grid {
  readonly type: 'grid'
  readonly columns: number
  readonly cells: readonly (Chip | number)[]
  readonly legend?: readonly Chip[]
}

/** Times are ns. Bars are cut off at the cursor; a bar without length is a mark. */
export interface Gantt {
  readonly type: 'gantt'
  /** The time that the axis calls 0; by default the start of the run. */
  readonly origin?: number
  /** The least height of a row, 52 by default. Lower rows give a flat chart larger type, but fewer labels fit its bars. */
  readonly rowHeight?: number
  /** The row labels of a compared chart. Both charts leave room for all labels, so their axes begin at one x. */
  readonly comparedLabels?: readonly string[]
  readonly from: number
  readonly to: number
  readonly rows: readonly (OfMachine & {
    readonly label: string
    readonly bars: readonly GanttBar[]
  })[]
  readonly markers?: readonly Marker[]
}
/** A labelled line across a chart: a deadline or a limit. */
export interface Marker {
  readonly at: number
  readonly label: string
  readonly tone?: Tone
}
export interface GanttBar {
  readonly from: number
  readonly to: number
  readonly label: string
  /** What the picture's words call it, if it has no label. */
  readonly name?: string
  /** Another name by which steps find it. */
  readonly alias?: string
  readonly tone?: Tone
  /** Two bars that overlap in time share their row: a `strip` runs along the top without its label, `under` it the other. */
  readonly part?: 'strip' | 'under'
}

/** Horizontal bars, stacked if a row has several parts. */
export interface Bars {
  readonly type: 'bars'
  /** Its values are not known yet, so each row has a question mark. */
  readonly unmeasured?: boolean
  readonly unit: string
  readonly max?: number
  /** False if the labels of the parts do not stand for colours. */
  readonly legend?: boolean
  readonly markers?: readonly Marker[]
  readonly rows: readonly {
    readonly label: string
    readonly machine?: string
    readonly parts: readonly {
      readonly value: number
      readonly label?: string
      /** Written in the part instead of its label, and not listed in the legend. */
      readonly text?: string
      readonly tone?: Tone
    }[]
  }[]
}

export interface Axis {
  readonly label: string
  readonly min?: number
  readonly max?: number
  readonly markers?: readonly Marker[]
  /** Of x: a logarithmic scale, with ticks at the points. */
  readonly doubling?: boolean | undefined
  /** Of x: ticks only at integers. */
  readonly whole?: boolean
}
export interface PointDetails {
  /** The ends of a range bar. */
  readonly range: readonly [number, number]
  readonly hollow?: boolean | undefined
  /** It is crossed out. */
  readonly failed?: boolean
  /** It has an exclamation mark. */
  readonly warned?: boolean
  /** It has no value, so it has no symbol, and the line has a gap. */
  readonly missing?: boolean
  /** A few words beside it, such as `1 of 10`. */
  readonly note?: string | undefined
}
export interface Plot {
  readonly type: 'plot'
  /** Names the series in a legend, and not at their ends. */
  readonly legend?: boolean
  readonly x: Axis
  readonly y: Axis
  readonly series: readonly {
    readonly label: string
    readonly points: readonly (readonly [number, number])[]
    /** For each point. */
    readonly details?: readonly PointDetails[]
    /** Crosses without a line, as for published measurements. */
    readonly crosses?: boolean
    readonly tone?: Tone
    readonly stepped?: boolean
    /** Marks every point, not only the last. */
    readonly dots?: boolean
  }[]
}

export interface Edge {
  readonly from: string
  readonly to: string
  readonly label?: string
  readonly tone?: Tone
  readonly undirected?: boolean
  /** It ends in a cross, or in a struck circle if its message arrived and was refused. */
  readonly lost?: boolean
  /** A partition stops it: it ends on its way, in two bars. */
  readonly cut?: boolean
  /** A message in transit: it is dashed, and ends before its receiver. */
  readonly moving?: boolean
  /** 1 curves to the left of its direction, -1 to the right. A loop with -1 hangs below its node. */
  readonly bend?: number
  /**
   * The message that it stands for: the record of its sending, its entity's full name, or a name such as "vote" for
   * the latest so named between the same machines. By default the label gives that name. '' stands for no message.
   */
  readonly message?: string | RecordIndex | undefined
  /** Added by the model, which then also decides `lost`, `cut` and `moving`. */
  readonly live?: LiveMessage
}

/** Across and down, in any units: the places are spread over the panel. */
export type Place = readonly [x: number, y: number]

/** In fixed places if the nodes have `at`. Otherwise layered along its edges, a ring or a torus. */
export interface Graph {
  readonly type: 'graph'
  readonly layout?: 'down' | 'right' | 'ring' | 'torus'
  /** It is enlarged only while it keeps this width, so that its size does not change with its labels. */
  readonly leastWidth?: number
  /** Of a torus. */
  readonly columns?: number
  readonly nodes: readonly {
    readonly id: string
    readonly label?: string
    /** Another name by which steps find it. */
    readonly alias?: string
    readonly machine?: string
    readonly note?: string
    readonly tone?: Tone
    readonly at?: Place
    /** It is not drawn, but keeps its room, so that nothing moves when it appears. */
    readonly hidden?: boolean
    /** Selecting the node selects this record. */
    readonly record?: RecordIndex | undefined
    /** The machines in this state. Give an empty list too, so that the nodes stay in place. */
    readonly who?: readonly string[]
  }[]
  readonly edges: readonly Edge[]
  /** Labelled borders around nodes in fixed places, such as the machines of a site. */
  readonly outlines?: readonly { readonly label: string; readonly members: readonly string[] }[]
  readonly captions?: readonly { readonly at: Place; readonly text: string; readonly tone?: Tone }[]
}

/** The events of some processes, from left to right. `from`, `to` and every `at` are in any one unit. */
export interface Events {
  readonly type: 'events'
  readonly from: number
  readonly to: number
  readonly lanes: readonly string[]
  /** A circle around its `text`, or else a dot. The `label` stands beside it. A `vector` timestamp has an entry for each lane. */
  readonly events: readonly {
    readonly id: string
    readonly lane: string
    readonly at: number
    readonly text?: string
    readonly label?: string
    readonly tone?: Tone
    readonly vector?: readonly number[]
  }[]
  /** From one event to another, or to a lane if the message has not arrived. */
  readonly messages: readonly Edge[]
  /** It draws every message, so the user may choose an event and see those that are concurrent with it. */
  readonly selectable?: boolean
  /** Added by the model: where each message in transit is going to arrive, as a share of the width. */
  readonly goals?: ReadonlyMap<Edge, number>
  /** Keeps room for the labels of cuts before there are any, so that the lanes never move. */
  readonly steady?: boolean
  /** Lines across the lanes. `at` has a place for each lane, or null where there is none yet. */
  readonly cuts?: readonly {
    readonly label: string
    readonly at: readonly (number | null)[]
    readonly shade?: 'before' | 'after'
    readonly tone?: Tone
  }[]
  readonly notes?: readonly Chip[]
}

/** The identifiers 0 to `size` − 1, clockwise from the top. Every `at` is an identifier. */
export interface Ring {
  readonly type: 'ring'
  readonly size: number
  readonly nodes: readonly {
    readonly id: string
    readonly at: number
    readonly label?: string
    readonly machine?: string
    readonly tone?: Tone
  }[]
  readonly keys?: readonly { readonly at: number; readonly text: string; readonly tone?: Tone }[]
  /** Thick parts of the circle, clockwise. */
  readonly arcs?: readonly { readonly from: number; readonly to: number; readonly tone?: Tone }[]
  readonly edges?: readonly Edge[]
  /** Lines of text in the centre. */
  readonly notes?: readonly Chip[]
}

/** Cells `from` to `to`, both included and counted from 0. */
export interface CellRange {
  readonly from: number
  readonly to: number
  readonly label?: string
  readonly tone?: Tone
}

/** Windows, logs, page maps, buffers and queues. */
export interface Slots {
  readonly type: 'slots'
  readonly columns?: readonly string[]
  /** A labelled border around the rows `from` to `to`, such as a monitor around its queues. */
  readonly frame?: CellRange
  /** A sentence below the rows that says how to read them. */
  readonly legend?: string
  /** The rows' labels are short names, and the cells stay in place when a machine fails. */
  readonly steady?: boolean
  /** Cells per line. By default a row wraps only if it must. */
  readonly wrap?: number
  readonly rows: readonly (OfMachine & {
    readonly label?: string
    /** An empty text is an empty slot; null is a gap. */
    readonly cells: readonly (Chip | null)[]
    readonly outlines?: readonly CellRange[]
    readonly captions?: readonly CellRange[]
    readonly pointers?: readonly Marker[]
    /** A triangle under one cell. It takes no room, so its label is only in the description. */
    readonly cursor?: Marker
  })[]
}

/** Quorums and groups: outlines around machines, which a set lists by their labels. */
export interface Sets {
  readonly type: 'sets'
  readonly members: readonly (OfMachine & {
    readonly label: string
    readonly text?: string
    readonly tone?: Tone
  })[]
  readonly sets: readonly {
    readonly label: string
    readonly members: readonly string[]
    readonly tone?: Tone
  }[]
}

export interface Layer extends OfMachine {
  readonly label: string
  /** What arrows call it; by default its label. */
  readonly id?: string
  readonly note?: string
  readonly tone?: Tone
  /** The number of columns that it covers. */
  readonly span?: number
}

/** Stubs, kernels and protocol stacks. Boxes are listed from the top; null is a gap. */
export interface Layers {
  readonly type: 'layers'
  readonly columns: readonly {
    readonly label?: string
    readonly machine?: string
    readonly boxes: readonly (Layer | null)[]
  }[]
  /** A dashed line below a row, across all columns or from a first to a last. */
  readonly boundaries?: readonly {
    readonly below: number
    readonly label: string
    readonly columns?: readonly [number, number]
  }[]
  /** An upright dashed line on the right of a column. */
  readonly dividers?: readonly { readonly after: number; readonly label: string }[]
  /** Give an empty list too, so that the boxes stay in place. */
  readonly arrows?: readonly Edge[]
  /** Joins the lowest boxes. An arrow between two of them runs along it, and one to `EVERYONE` to both of its ends. */
  readonly cable?: boolean
}

/** The receiver of an arrow that every box on a cable hears. */
export const EVERYONE = '*'

/** With `fields` it is an envelope; with `bytes`, a row of bytes in hexadecimal above its text. */
export interface Field {
  readonly text: string
  readonly note?: string
  readonly tone?: Tone
  readonly fields?: readonly Field[]
  readonly bytes?: readonly number[]
}

/** Tickets, capabilities and headers. */
export interface Message {
  readonly type: 'message'
  readonly fields: readonly Field[]
  /** Each outer field has its own row, as for several messages. */
  readonly stacked?: boolean
}

export interface Code {
  readonly type: 'code'
  readonly lines: readonly Chip[]
  /** Lines count from 0. A `muted` or `pending` marker does not shade its line. */
  readonly markers?: readonly {
    readonly line: number
    readonly label: string
    readonly tone?: Tone
    readonly id?: string
  }[]
  /** The longest label that a marker will have. Room is kept for it, so that the listing keeps its size. */
  readonly longestMarker?: string
  readonly variables?: readonly Chip[]
}
