/**
 * Every published edition of each protocol in the library, so that a link to an edited copy opens as it did. The file
 * holds each scenario as its packed changes from the edition before. `npm run editions` adds the current ones.
 */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { OWN_INFLATED_MAX, parsePacked } from '../links/packed.ts'
import { type TextChanges, withChanges } from '../links/text-changes.ts'
import stored from './editions.json'

export const PACKED_EDITIONS: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries(stored),
)

/** The oldest first. */
export function editionsOf(id: string): ScenarioDocument[] {
  let text = ''
  return (PACKED_EDITIONS.get(id) ?? []).map((packed) => {
    text = withChanges(text, parsePacked(packed, OWN_INFLATED_MAX) as TextChanges)
    return JSON.parse(text)
  })
}
