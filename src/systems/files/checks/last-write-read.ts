import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { type Begun, pageRequests } from './file-servers.ts'
import { diskDamage, report } from './limits.ts'

interface Writing {
  readonly bytes: number
  /** Concurrent writes, which may be ordered either way. */
  readonly meanwhile: Set<number>
}

/** A page’s initial contents are unknown until the first read. */
const ORIGINAL = null
type Bytes = number | typeof ORIGINAL

/** The hashes that a page may have. */
class Page {
  original: Bytes = ORIGINAL
  /** After the last acknowledged write. */
  private settled: ReadonlySet<Bytes> = new Set([ORIGINAL])
  private readonly writing = new Map<EntityId, Writing>()
  /** The values that each read in progress may return. */
  private readonly reading = new Map<EntityId, Set<Bytes>>()

  begins({ process, bytes }: Begun): void {
    if (bytes === null) {
      const underWay = [...this.writing.values()].map((each) => each.bytes)
      this.reading.set(process, new Set([...this.settled, ...underWay]))
      return
    }
    this.writing.set(process, { bytes, meanwhile: new Set() })
    for (const possible of this.reading.values()) possible.add(bytes)
  }

  written(process: EntityId): void {
    const its = this.writing.get(process)
    if (!its) return
    this.writing.delete(process)
    this.settled = new Set([its.bytes, ...its.meanwhile])
    for (const { meanwhile } of this.writing.values()) meanwhile.add(its.bytes)
  }

  allows(process: EntityId, bytes: number): boolean {
    const possible = this.reading.get(process)
    this.reading.delete(process)
    if (!possible || possible.has(bytes)) return possible !== undefined
    if (!possible.has(ORIGINAL)) return false
    this.original ??= bytes
    return this.original === bytes
  }
}

export const lastWriteRead: Checker = {
  id: 'last-write-read',
  label: 'reads return the latest write',
  says: 'A read returns the last acknowledged write of its page, or a concurrent one.',
  start(context, verdict) {
    const damage = diskDamage(context, ['replaced'])
    const pages = new Map<string, Page>()
    /** The page that first had these bytes. */
    const owners = new Map<string, string>()
    const ownerOf = ({ server, page }: Begun, bytes: number): string => {
      const key = `${server} ${bytes}`
      const owner = owners.get(key) ?? page
      owners.set(key, owner)
      return owner
    }
    const pageOf = ({ server, page }: Begun): Page => {
      const key = `${server} ${page}`
      const known = pages.get(key) ?? new Page()
      pages.set(key, known)
      return known
    }
    const requests = pageRequests(context, (begun) => {
      pageOf(begun).begins(begun)
      if (begun.bytes !== null) ownerOf(begun, begun.bytes)
    })
    context.on('writeDone', ({ entity }) => {
      const begun = requests.get(entity)
      if (begun) pageOf(begun).written(entity)
    })
    context.on('readDone', ({ entity, digest, index }) => {
      const begun = requests.get(entity)
      if (!begun) return
      const page = pageOf(begun)
      const allowed = page.allows(entity, digest)
      const who = context.nameOf(entity)
      const name = begun.page
      verdict.exercised()
      if (ownerOf(begun, digest) !== begun.page)
        report(
          verdict,
          damage(begun.server),
          `${who} asked for ${name} and got ${ownerOf(begun, digest)}.`,
          index,
        )
      else if (!allowed)
        report(verdict, damage(begun.server), `${who} read an old value of ${name}.`, index)
    })
  },
}
