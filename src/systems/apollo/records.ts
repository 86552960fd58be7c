import { ENTITY, type KindTable, NUMBER, STRING } from '../../trace/kind-table.ts'

export const records = {
  mappingOpened: [3450, 'point', 'transaction', ENTITY, STRING], // entity client; a entity: home; b string: purpose
  mappingClosed: [3451, 'point', 'transaction', NUMBER, STRING], // entity client; b string: outcome
  mappedFault: [3452, 'point', 'message'], // entity client; a page
  mappedPageIn: [3453, 'point', 'message'], // entity client; a page; b µs since the fault, -1 if the home is local
  mappedPageDropped: [3454, 'point', 'message', NUMBER, STRING], // entity client; a page; b string: reason
  mappedLoad: [3455, 'point', 'message'], // entity client; a page; b value
  mappedStore: [3456, 'point', 'message'], // entity client; a page; b value
  homeCreated: [3457, 'point', 'transaction', NUMBER, STRING], // entity home; b string: the object's UID
  homeLock: [3458, 'point', 'message', ENTITY, STRING], // entity home; a entity: client; b string: read, write or none
  homeUpdated: [3459, 'point', 'transaction'], // entity home; a page; b value
  homeClash: [3460, 'point', 'transaction', ENTITY], // entity home; a entity: client; b the old version that it wrote from
} as const satisfies KindTable
