/** Stable storage as the transaction server uses it: losing both copies of a page is fatal. */

import type { Step } from '../../../../simulation/kernel/api.ts'
import { Because } from '../../../../simulation/kernel/api.ts'
import {
  StableGet,
  type StableOptions,
  StablePut,
} from '../../../storage/model/stable-storage/stable.ts'

export class PageLost extends Error {}

export function* putPage(page: number, bytes: Uint8Array, options: StableOptions): Step<void> {
  if (yield* StablePut(page, bytes, options)) return
  yield* Because('halts', 'neither disk accepts a write')
  throw new PageLost(`page ${page} cannot be written to either disk`)
}

export function* getPage(page: number): Step<Uint8Array> {
  const bytes = yield* StableGet(page)
  if (bytes) return bytes
  yield* Because('halts', 'both copies of a page are bad')
  throw new PageLost(`page ${page} cannot be read from either disk`)
}
