/** How an author arranges the machines on the stage. src/scenario/document/schema/stage-schema.ts describes each field. */

export const LAYOUTS = ['cable', 'ring', 'tiers', 'graph'] as const
export const MACHINE_SHAPES = [
  'node',
  'workstation',
  'processor',
  'server',
  'gateway',
  'printer',
] as const
export const THING_KINDS = [
  'value',
  'cells',
  'list',
  'queue',
  'lock',
  'token',
  'votes',
  'progress',
  'timer',
  'processes',
] as const
export const SIDES = ['above', 'below', 'left', 'right'] as const

export type MachineShape = (typeof MACHINE_SHAPES)[number]
export type ThingKind = (typeof THING_KINDS)[number]
export type Side = (typeof SIDES)[number]

/** One piece of a machine's state, and the way in which it is drawn. */
export interface Thing {
  readonly state: string
  readonly as?: ThingKind
  readonly label?: string
  readonly room?: number
  readonly width?: number
  readonly large?: boolean
  /** `false` leaves out the cells that have no value. */
  readonly vacant?: boolean
  readonly while?: string
}

/** Machines that look alike and stand together. */
export interface MachineSet {
  readonly names: readonly string[]
  readonly shape?: MachineShape
  readonly label?: string
  readonly part?: string
  /** The disk or block whose menu a click on that part opens. Only a system's description sets it. */
  readonly entity?: string
  readonly tier?: number
  readonly at?: readonly (readonly number[])[]
  readonly width?: number
  readonly crowd?: readonly number[]
  readonly colour?: string
  readonly namedBy?: string
  /** A state whose values colour a strip along the machine's foot. Only a system's own plan has it. */
  readonly stripes?: string
  readonly inside?: readonly Thing[]
  readonly outside?: readonly Thing[]
  readonly side?: Side
  readonly pointsTo?: string
  readonly sets?: string
  readonly optional?: boolean
  readonly background?: boolean
  /** The parameter that says how many they are. Their label opens a menu that changes it. */
  readonly countedBy?: string
}

/** What a protocol's `on_stage` gave after the handler at a record. It lies beside the trace, so it moves no link. */
export interface StageState {
  readonly at: number
  readonly machine: string
  /** JSON, as in a `cardDrawn` record. */
  readonly rows: string
}

export interface StagePlan {
  readonly layout: (typeof LAYOUTS)[number]
  readonly machines: readonly MachineSet[]
  /** The same machines with less state, for a picture that is too narrow for legible type. */
  readonly narrow?: readonly MachineSet[]
  /** Its machines stand close to the cable, and leave more height to the chart. Only a system's own plan has it. */
  readonly isLow?: boolean
  readonly links?: readonly (readonly string[])[]
  readonly namesNetwork?: boolean
  /** On a phone, its machines stand on both sides of the cable. */
  readonly wraps?: boolean
  /** The picture sets this if the stage is too wide for a phone. Its long rows are wrapped, or its rows become columns. */
  readonly upright?: 'wrapped' | 'turned'
  /** A second cable continues the first, behind a gateway. */
  readonly secondSite?: { readonly gateway: string; readonly machines: readonly string[] }
  readonly groups?: readonly string[]
  readonly history?: 'below' | 'right'
  readonly share?: number
  readonly figure?: string
}
