/** How full a bar or a ring is, in the words of a picture and of a machine's button. */
import { clamp } from '../../../../base/arithmetic.ts'

/** In tenths, so that a button's name seldom changes. Only a full bar has 100 %, and only an empty one 0 %. */
export function roughShare(part: number): string {
  if (part <= 0 || part >= 1) return `${100 * clamp(part, 0, 1)} %`
  return `about ${10 * clamp(Math.round(10 * part), 1, 9)} %`
}

/** A ring has no label, and its name in the code, such as `silence`, would mean nothing to a reader. */
export const timerWords = (elapsed: number, label = 'timer'): string =>
  `${label} ${roughShare(1 - elapsed)} left`
