/** A range of the timeline that the user has chosen, in ns. */
export interface ChosenRange {
  readonly from: number
  readonly to: number
  /** The user has pressed Fit run. A lesson's chart then finds its own range at each step, and folds its waits. */
  readonly fitsRun?: boolean
  /** The view magnifies the chart's own axis this many times. Without it the range is linear, as in older links. */
  readonly magnification?: number
}

/** Whether the user has decided what is in view. Fit run alone leaves that to the chart. */
export const isZoomed = (range: ChosenRange | null): range is ChosenRange =>
  !!range && (!range.fitsRun || !!range.magnification)
