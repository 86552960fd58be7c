/** A lesson's picture as the build has drawn it. A thumbnail is a film of one frame. */
import type { Shape } from '../../drawing/picture/sketch.ts'

export interface FilmPanel {
  readonly transform: string
  /** Indexes into the film's shapes. */
  readonly shapes: readonly number[]
}

export interface Film {
  readonly width: number
  readonly height: number
  /** Each is listed once, however many frames have it. */
  readonly shapes: readonly Shape[]
  readonly frames: readonly (readonly FilmPanel[])[]
}

/** The id of the film on the gallery's first card, and the lesson whose last picture it plays. */
export const LEAD = { film: 'start-here', lesson: 'whole-system' }
export const FRAME_MS = 100
/** The id of the picture of an example of New scenario, which may have the name of a lesson. */
export const exampleFilm = (name: string): string => `example-${name}`
