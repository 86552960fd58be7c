/** Tracks the writes to each stable page and the state of its two copies. */

import type {
  BlockState,
  EntityId,
  FoldContext,
  KnownLimit,
} from '../../../simulation/checks/api.ts'
import { NONE } from '../../../simulation/checks/api.ts'
import { watchBlockStates } from './block-states.ts'

interface Copy {
  /** The name of its disk. */
  readonly disk: string
  state: BlockState
  content: number
  /** Decayed or replaced since its last access, so no program can know yet. */
  unseen: boolean
  /** Writes in a row that its disk has torn. */
  tears: number
}

/** The rules give up on a copy after this many writes, as on a disk that has failed. */
const WRITES_MAX = 16

export class StablePage {
  readonly name: string
  readonly copies: Copy[] = []
  /** The copy as it was at the last access; it may have failed since. */
  lastAccessed: Copy | null = null
  /** Hashes of the initial value and of every write, in order. */
  readonly puts: number[] = []
  /** Index of the last acknowledged write. */
  done = 0
  /** The record at which it lost its last good copy, or NONE. */
  lostAt = NONE

  constructor(name: string) {
    this.name = name
  }

  /** The last acknowledged value and every later one. */
  get allowed(): readonly number[] {
    return this.puts.slice(this.done)
  }

  /** Both copies are bad, and not only because of torn writes that could still be repeated. */
  get isUnrecoverable(): boolean {
    const bad = this.copies.filter(({ state }) => state !== 'good')
    return (
      bad.length === this.copies.length &&
      bad.some(({ state, tears }) => state !== 'torn' || tears >= WRITES_MAX)
    )
  }
}

export interface StableWatch {
  /** After a Cleanup has ended: all pages of its machine. */
  cleaned?(pages: readonly StablePage[], index: number): void
  /** StableGet returned this hash, or null. */
  got?(page: StablePage, content: number | null, index: number): void
  put?(page: StablePage): void
}

interface PageCopy {
  readonly copy: Copy
  readonly page: StablePage
}

/** Tracks what the last access to each copy saw, and damage that no access has seen yet. */
function watchAccesses(
  context: FoldContext,
  copies: ReadonlyMap<EntityId, PageCopy>,
  byPlace: ReadonlyMap<string, PageCopy>,
): void {
  const underHead = new Map<EntityId, PageCopy | undefined>()
  context.on('diskOpen', ({ entity, block }) =>
    underHead.set(entity, byPlace.get(`${entity} ${block}`)),
  )
  context.on('diskClose', ({ entity }) => {
    const known = underHead.get(entity)
    if (!known) return
    known.copy.unseen = false
    known.page.lastAccessed = { ...known.copy }
  })
  context.on('blockDecayed', ({ entity, block }) => {
    const known = byPlace.get(`${entity} ${block}`)
    if (known) known.copy.unseen = true
  })
  context.on('blockTorn', ({ entity, block }) => {
    const known = byPlace.get(`${entity} ${block}`)
    if (known) known.copy.tears++
  })
  context.on('diskReplaced', ({ entity }) => {
    for (const [block, { copy }] of copies)
      if (context.parentOf(block) === entity) copy.unseen = true
  })
}

export function watchStablePages(context: FoldContext, watch: StableWatch): void {
  const pages = new Map<EntityId, Map<number, StablePage>>()
  const copies = new Map<EntityId, PageCopy>()
  const byPlace = new Map<string, PageCopy>()
  const busy = new Map<EntityId, { readonly page: StablePage; readonly place: number }>()
  const hostOf = (operation: EntityId) => context.parentOf(context.parentOf(operation))
  const pageAt = (host: EntityId, number: number, name = `block ${number}`): StablePage => {
    const all = pages.get(host) ?? new Map<number, StablePage>()
    pages.set(host, all)
    const page = all.get(number) ?? new StablePage(name)
    all.set(number, page)
    return page
  }
  context.on('blockNamed', ({ entity, block }) => {
    if (copies.has(entity)) return
    const disk = context.parentOf(entity)
    const page = pageAt(context.parentOf(disk), block)
    const copy: Copy = {
      disk: context.nameOf(disk),
      state: 'good',
      content: 0,
      unseen: false,
      tears: 0,
    }
    page.copies.push(copy)
    copies.set(entity, { copy, page })
    byPlace.set(`${disk} ${block}`, { copy, page })
  })
  watchBlockStates(context, (block, state, index) => {
    const known = copies.get(block)
    if (!known) return
    const { copy, page } = known
    copy.state = state
    if (state === 'good') copy.tears = 0
    const isLost = page.copies.every((each) => each.state !== 'good')
    page.lostAt = isLost ? Math.min(page.lostAt, index) : NONE
  })
  context.on('change:blockContent', ({ entity, after }) => {
    const known = copies.get(entity)
    if (!known) return
    known.copy.content = after
    const isWhole = known.copy.state === 'good'
    if (known.page.puts.length === 0 && isWhole) known.page.puts.push(after)
  })
  watchAccesses(context, copies, byPlace)
  context.on('stablePutOpen', ({ entity, page: number, digest }) => {
    const page = pageAt(hostOf(entity), number)
    busy.set(entity, { page, place: page.puts.push(digest) - 1 })
    watch.put?.(page)
  })
  context.on('stablePutClose', ({ entity, outcome }) => {
    const put = busy.get(entity)
    if (put && outcome === 'done') put.page.done = put.place
  })
  context.on('stableGetOpen', ({ entity, page }) => {
    busy.set(entity, { page: pageAt(hostOf(entity), page), place: 0 })
  })
  context.on('stableGetClose', ({ entity, outcome, digest, index }) => {
    const page = busy.get(entity)?.page
    if (page) watch.got?.(page, outcome === 'done' ? digest : null, index)
  })
  context.on('cleanupClose', ({ entity, index }) => {
    watch.cleaned?.([...(pages.get(hostOf(entity))?.values() ?? [])], index)
  })
}

export function bothCopiesLost({ name, copies }: StablePage): KnownLimit {
  return {
    limit: 'both-copies-lost',
    says: `Both copies of ${name} are bad (${copies.map(({ disk, state }) => `${state} on ${disk}`).join(' and ')}). Stable storage assumes that a bad copy is repaired before the other fails.`,
  }
}
