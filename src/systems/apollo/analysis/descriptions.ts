import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { hostName } from '../../../analysis/wording/names.ts'

export const descriptions = {
  mappingOpened: ({ host, purpose }) => `${host} starts ${purpose} the object.`,
  mappingClosed: ({ host, outcome }) => `${host} stops using the object: ${outcome}.`,
  mappedFault: ({ host, page }) => `${host} takes a **page fault** on page ${page}.`,
  mappedPageIn: ({ host, page }) => `Page ${page} is now resident on ${host}.`,
  mappedPageDropped: ({ host, page, reason }) => `${host} discards page ${page} (${reason}).`,
  mappedLoad: ({ host, page, value }) => `${host} loads ${value} from page ${page}.`,
  mappedStore: ({ host, page, value }) => `${host} stores ${value} in page ${page}.`,
  homeCreated: ({ uid }) => `The object gets the UID ${uid}.`,
  homeLock: ({ trace, client, mode }) =>
    `The lock held by ${hostName(trace, client)} is now: ${mode}.`,
  homeUpdated: ({ page, value }) => `Page ${page} on disk now holds ${value}.`,
  homeClash: ({ trace, client, version }) =>
    `**Clash**: ${hostName(trace, client)} wrote from the old version ${version}.`,
} satisfies Descriptions
