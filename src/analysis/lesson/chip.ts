/** A short text in a figure or on a machine, with its colour. */
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { Tone } from '../../simulation/trace/tones.ts'

export type Chip =
  | string
  | {
      readonly text: string
      readonly tone?: Tone
      /** What the stage of a Sandbox or a scenario writes instead, such as `savings = 90` for `savings v2`. */
      readonly withValue?: string | undefined
      /** What the Timeline writes where the text has no room. */
      readonly short?: string
      /** A cell of slots with an `id` slides to its new place when it moves. */
      readonly id?: string
      /** In a cell of slots: a second line, and a broken outline for what is not yet certain. */
      readonly note?: string
      readonly dashed?: boolean
      /** Selecting a cell of a table selects this record. */
      readonly record?: RecordIndex | undefined
    }

export const chipText = (chip: Chip): string => (typeof chip === 'string' ? chip : chip.text)
export const shortChipText = (chip: Chip): string =>
  typeof chip === 'string' ? chip : (chip.short ?? chip.text)
export const chipTone = (chip: Chip): Tone =>
  typeof chip === 'string' ? 'plain' : (chip.tone ?? 'plain')
