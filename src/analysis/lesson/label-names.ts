/**
 * The part of a label that similar events share. A user's protocol writes its own labels, so only their custom can tell:
 * a message begins with its name in capitals, and a mark has a verb in small letters.
 */
import type { Item } from './model.ts'

/** `DATA #2 A1` and `DATA(3)` are both `DATA`. Any other label is its own name. */
export const messageName = ({ label }: Item): string =>
  label.replace(/^([A-Z][A-Z?_ -]*[A-Z?])[ (].*/, '$1')

/** `deliver A1` and `deliver B1` both have `deliver`. */
export const verbOfMark = ({ label }: Item): string | undefined => /[a-z]+/.exec(label)?.[0]
