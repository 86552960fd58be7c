/**
 * A question about records, as data: one matcher for story steps, predictions, targets, search and the seed finder.
 * `entity` is an identity in which `*` stands for any run of characters.
 */
export interface RecordPredicate {
  /** A kind's name (`received`), or `change:` and a field's name (`change:state`). */
  readonly kind: string
  readonly entity?: string
  /** Values that fields must have: `{ recipient: 2 }`, `{ after: 'reply-blocked' }`. Files may also name `a` and `b`. */
  readonly where?: Readonly<Record<string, FieldCondition>>
  /** Counting from 1; negative from the end; 1 when absent. */
  readonly nth?: number
  /** Only what comes later than the first of these is meant: a crash once the program has moved. */
  readonly after?: Omit<RecordPredicate, 'nth' | 'after'>
}

/** A stored number, a flag, or a word in which `*` stands for any run of characters. */
export type FieldCondition = number | boolean | string
