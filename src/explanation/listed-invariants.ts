/** Chooses the invariants that stand beside a picture: those that it teaches, and those that the user's change violates. */

import { type ComparedInvariant, hasFailed, isNotJudged } from '../analysis/invariants.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { isComposed, type Picture } from '../scenario/document/story/pictures.ts'

export interface Occasion {
  readonly document: ScenarioDocument
  readonly picture: Picture | null
  /** Listed in any case, such as the goal of a challenge. */
  readonly named?: readonly string[] | undefined
  /** An open question, whose answer a failed invariant could give away. */
  readonly isAsking?: boolean
  /** There is room only for what the picture needs. */
  readonly isBrief?: boolean
  /** Present if the user has changed the run: the invariants that fail without the change too. */
  readonly failedAnyway?: readonly string[] | undefined
}

/** A step that names no invariants teaches those of its lesson that it shows failing. */
export function listedInvariants(
  all: readonly ComparedInvariant[],
  { document, picture, named, isAsking, isBrief, failedAnyway }: Occasion,
): ComparedInvariant[] {
  const taught = picture?.invariants ?? named
  const isSlide = (picture !== null || failedAnyway !== undefined) && isComposed(document)
  const featured = isSlide || isBrief ? [] : document.invariants
  const isWorthListing = ({ id, statuses }: ComparedInvariant): boolean => {
    // Any loss fails the assumption of a check that counts frames, which says nothing about the lesson.
    const isSerious = statuses.some(
      (each) => each?.state === 'violated' || each?.kind === 'liveness',
    )
    if (!isSlide) return true
    if (failedAnyway && !failedAnyway.includes(id))
      return isSerious || (document.invariants?.includes(id) ?? true)
    return !taught && !isAsking && (document.invariants?.includes(id) ?? true)
  }
  // The simulator's standard checks are left to the complete list.
  const hasLostVerdict = ({ id, statuses }: ComparedInvariant): boolean =>
    statuses.some(isNotJudged) &&
    failedAnyway !== undefined &&
    (document.protocol !== undefined || (document.checks?.includes(id) ?? false))
  return all.filter(
    (each) =>
      taught?.includes(each.id) ||
      featured?.includes(each.id) ||
      hasLostVerdict(each) ||
      (each.statuses.some(hasFailed) && isWorthListing(each)),
  )
}
