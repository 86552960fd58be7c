/** The code that packs a document, an annotation or a lecture into a link. It is loaded with the first of them. */
import type { Carrier } from '../../../sharing/links/payloads.ts'

let carrier: Carrier | null = null

export const loadedCarrier = (): Carrier | null => carrier

export function setCarrier(its: Carrier): void {
  carrier = its
}
