import type { Descriptions } from '../../../analysis/descriptions.ts'
import { hostName } from '../../../analysis/names.ts'

export const descriptions = {
  mappingOpened: ({ trace, entity, purpose }) =>
    `${hostName(trace, entity)} starts ${purpose} the object.`,
  mappingClosed: ({ trace, entity, outcome }) =>
    `${hostName(trace, entity)} stops using the object: ${outcome}.`,
  mappedFault: ({ trace, entity, page }) =>
    `${hostName(trace, entity)} takes a **page fault** on page ${page}.`,
  mappedPageIn: ({ trace, entity, page }) =>
    `Page ${page} is now resident on ${hostName(trace, entity)}.`,
  mappedPageDropped: ({ trace, entity, page, reason }) =>
    `${hostName(trace, entity)} discards page ${page} (${reason}).`,
  mappedLoad: ({ trace, entity, page, value }) =>
    `${hostName(trace, entity)} loads ${value} from page ${page}.`,
  mappedStore: ({ trace, entity, page, value }) =>
    `${hostName(trace, entity)} stores ${value} in page ${page}.`,
  homeCreated: ({ uid }) => `The object gets the UID ${uid}.`,
  homeLock: ({ trace, client, mode }) =>
    `The lock held by ${hostName(trace, client)} is now: ${mode}.`,
  homeUpdated: ({ page, value }) => `Page ${page} on disk now holds ${value}.`,
  homeClash: ({ trace, client, version }) =>
    `**Clash**: ${hostName(trace, client)} wrote from the old version ${version}.`,
} satisfies Descriptions
