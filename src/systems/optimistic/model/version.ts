/** An uncommitted version: a page tree that copies the paths it touches and shares the rest with its base. */
import { Emit, type Pid, type Step } from '../../../simulation/kernel/api.ts'
import { FileError } from '../../files/model/file-client.ts'
import { FAN_OUT } from '../records.ts'

const [COPIED, READ, WRITTEN, SEARCHED, MODIFIED] = [1, 2, 4, 8, 16]

export interface PageStore {
  get(block: number): Step<string>
  put(contents: string): Step<number>
}

interface Reference {
  block: number
  flags: number
}

/** Covers `count` leaves from `first`. `value` and `children` are valid once it is copied. */
interface Page extends Reference {
  readonly first: number
  readonly count: number
  value: number
  children: Page[]
}

function referenceAt(contents: string, i: number): Reference {
  const packed = Number.parseInt(contents.slice(4 * i, 4 * i + 4), 36) || 0
  return { block: packed >> 5, flags: packed & 31 }
}
const packed = ({ block, flags }: Reference): string =>
  ((block << 5) | flags).toString(36).padStart(4, '0')

export class Version {
  /** After a failed validation: what its owner did, and what the rival has committed. */
  conflict: readonly [own: string, rival: string] = ['', '']
  private readonly root: Page
  private readonly store: PageStore
  private readonly owner: Pid

  constructor(store: PageStore, base: number, pages: number, owner: Pid) {
    let count = FAN_OUT * FAN_OUT
    while (count < pages) count *= FAN_OUT
    this.root = { block: base, flags: 0, first: 0, count, value: 0, children: [] }
    this.store = store
    this.owner = owner
  }

  *read(number: number): Step<number> {
    const leaf = yield* this.descend(number, 1)
    yield* this.flag(leaf, READ)
    return leaf.value
  }

  *write(number: number, value: number): Step {
    const leaf = yield* this.descend(number, 1)
    leaf.value = value
    yield* this.flag(leaf, WRITTEN)
  }

  /** Removes a leaf and its siblings. Their flags stay, because earlier reads still need validation. */
  *remove(number: number): Step {
    const parent = yield* this.descend(number, FAN_OUT)
    for (const child of parent.children) Object.assign(child, { block: 0, value: 0 })
    yield* this.flag(parent, MODIFIED)
  }

  /** Stores the copied pages, children first, and returns the block of `page`. */
  *save(page = this.root): Step<number> {
    if (page === this.root) yield* this.copy(page)
    for (const child of page.children)
      if (child.flags & COPIED) child.block = yield* this.save(child)
    return yield* this.store.put(
      page.count === 1 ? String(page.value) : page.children.map(packed).join(''),
    )
  }

  /** Validates against a committed successor of the base and merges its changes. False on a conflict. */
  rebase(successor: number, validation: string): Step<boolean> {
    const guarded = validation === 'off' ? 0 : validation === 'writes' ? WRITTEN : READ | SEARCHED
    return this.merge(this.root, { block: successor, flags: COPIED }, guarded, false)
  }

  private *merge(
    mine: Page,
    theirs: Reference,
    guarded: number,
    isRemoved: boolean,
  ): Step<boolean> {
    const changed =
      (theirs.flags & WRITTEN ? READ | WRITTEN : 0) | (theirs.flags & MODIFIED ? SEARCHED : 0)
    const range = `${mine.first} ${mine.count}`
    if (changed & mine.flags & guarded) {
      this.conflict =
        mine.count === 1
          ? [`${guarded === WRITTEN ? 'wrote' : 'read'} page ${mine.first}`, 'a write to it']
          : [`searched pages ${mine.first}–${mine.first + mine.count - 1}`, 'their removal']
      yield* Emit('treeConflict', { client: this.owner, pages: range })
      return false
    }
    if (!(theirs.flags & COPIED) || mine.flags & WRITTEN || isRemoved) return true
    if (!(mine.flags & COPIED)) {
      mine.block = theirs.block
      yield* Emit('treeMerged', { client: this.owner, pages: range })
      return true
    }
    const contents = yield* this.store.get(theirs.block)
    if (mine.count === 1) mine.value = Number(contents)
    for (const [i, child] of mine.children.entries())
      if (
        !(yield* this.merge(
          child,
          referenceAt(contents, i),
          guarded,
          (mine.flags & MODIFIED) !== 0,
        ))
      )
        return false
    return true
  }

  private *descend(number: number, count: number): Step<Page> {
    let page: Page | undefined = this.root
    while (page) {
      yield* this.copy(page)
      if (page.count === count) return page
      if (!(page.flags & SEARCHED)) yield* this.flag(page, SEARCHED)
      page = page.children.find(
        (child) => number >= child.first && number < child.first + child.count,
      )
    }
    throw new FileError('missing')
  }

  private *copy(page: Page): Step {
    if (page.flags & COPIED) return
    const contents = yield* this.store.get(page.block)
    const count = page.count / FAN_OUT
    if (page.count === 1) page.value = Number(contents)
    else
      page.children = Array.from({ length: FAN_OUT }, (_, i) => ({
        block: referenceAt(contents, i).block,
        flags: 0,
        first: page.first + i * count,
        count,
        value: 0,
        children: [],
      }))
    yield* this.flag(page, COPIED)
  }

  private *flag(page: Page, flag: number): Step {
    page.flags |= flag
    const letters = [...'CRWSM'].filter((_, bit) => page.flags & (1 << bit)).join('')
    yield* Emit('treeFlagged', {
      client: this.owner,
      pages: `${page.first} ${page.count} ${letters} ${page.value}`,
    })
  }
}
