import { entity, number, point, stored, text } from '../../simulation/trace/declaration.ts'

/** A page-out's value is `version * PAGES_MAX + page`. */
export const PAGES_MAX = 4096

export const records = {
  mappingOpened: point(3450, 'transaction', 'client', { home: entity(), purpose: text() }),
  mappingClosed: point(3451, 'transaction', 'client', { outcome: stored(text(), 'b') }),
  mappedFault: point(3452, 'message', 'client', { page: number() }),
  mappedPageIn: point(3453, 'message', 'client', {
    page: number(),
    durationUs: number('since the fault, -1 if the home is local'),
  }),
  mappedPageDropped: point(3454, 'message', 'client', { page: number(), reason: text() }),
  mappedLoad: point(3455, 'message', 'client', { page: number(), value: number() }),
  mappedStore: point(3456, 'message', 'client', { page: number(), value: number() }),
  homeCreated: point(3457, 'transaction', 'home', { uid: stored(text('of the object'), 'b') }),
  homeLock: point(3458, 'message', 'home', { client: entity(), mode: text('read, write or none') }),
  homeUpdated: point(3459, 'transaction', 'home', { page: number(), value: number() }),
  homeClash: point(3460, 'transaction', 'home', {
    client: entity(),
    version: number('the old version that it wrote from'),
  }),
}
