/** The code that packs a document, an annotation, a lecture or a scenario into a link. It is loaded with the first of them. */
import type { Carrier, WholeCarrier } from '../../../sharing/links/payloads.ts'
import { systemOfScenarioLink } from './packed-contents.ts'

let whole: WholeCarrier | null = null
let ofScenarios: Carrier | null = null

export const loadedCarrier = (): WholeCarrier | null => whole

/** It can write what is on screen, because that has come through it. */
export const carrierOfScreen = (): Carrier | null => whole ?? ofScenarios

export function setCarrier(its: WholeCarrier): void {
  whole = its
}

/** Loads no more than this link needs. */
export async function loadCarrierFor(hash: string): Promise<Carrier> {
  if (await systemOfScenarioLink(hash)) {
    ofScenarios = (await import('../../../sharing/links/scenario-carrier.ts')).SCENARIO_CARRIER
    return ofScenarios
  }
  whole = (await import('../../../sharing/links/payloads.ts')).CARRIER
  return whole
}
