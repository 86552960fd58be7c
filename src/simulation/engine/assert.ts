/** An internal invariant is violated. The run ends with a message, and the worker survives. */
export class AssertionFailure extends Error {}

/** Invalid input found while building a run. The message is for the scenario's author. */
export class BadInput extends Error {
  readonly place: string | null
  constructor(message: string, place: string | null = null) {
    super(message)
    this.place = place
  }
}

/** A limit was exceeded. The run ends with a record of the reason. */
export class BudgetExceeded extends Error {
  readonly reason: number
  constructor(reason: number) {
    super()
    this.reason = reason
  }
}
