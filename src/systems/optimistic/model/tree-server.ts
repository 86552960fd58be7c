/** The file server. It takes no locks, and a crash loses only uncommitted versions. */
import type { Ground, Message, Pid, Program, Step, Words } from '../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  Fork,
  GetTime,
  IfLost,
  machineOf,
  message,
  Result,
} from '../../../simulation/kernel/api.ts'
import { FileError } from '../../files/model/file-client.ts'
import { call, Request } from './protocol.ts'
import { serve } from './serve.ts'
import { type PageStore, Version } from './version.ts'

export interface TreeOptions {
  readonly blocks: Pid
  readonly pages: number
  readonly validation: 'off' | 'writes' | 'reads-and-writes'
  readonly isAtomic: boolean
  readonly merges: boolean
}

const THREADS = 8

class TreeServer implements PageStore {
  private readonly options: TreeOptions
  /** Stored pages never change, so this cache needs no invalidation. */
  private readonly cache = new Map([[0, '']])
  private readonly open = new Map<Pid, { id: number; base: number; version: Version }>()
  /** By root: who has committed it, for the reasons of later commits. */
  private readonly commits = new Map<number, { client: Pid; ground: Ground }>()
  private newest = 0

  constructor(options: TreeOptions) {
    this.options = options
  }

  *get(block: number): Step<string> {
    const contents =
      this.cache.get(block) ?? (yield* call(this.options.blocks, Request.getTreeBlock, block)).text
    this.cache.set(block, contents)
    return contents
  }

  *put(contents: string): Step<number> {
    const { value } = yield* call(this.options.blocks, Request.putTreeBlock, 0, contents)
    this.cache.set(value, contents)
    return value
  }

  *handle({ code, value, text }: Message, from: Pid): Step<Message> {
    if (code === Request.beginVersion) return message(Result.ok, yield* this.begin(from))
    const open = this.open.get(from)
    if (open?.id !== value) throw new FileError('missing')
    const [page = 0, contents = 0] = text.split(' ').map(Number)
    if (code === Request.readLeaf) return message(Result.ok, yield* open.version.read(page))
    if (code === Request.writeLeaf) yield* open.version.write(page, contents)
    if (code === Request.removeLeaves) yield* open.version.remove(page)
    if (code === Request.commitTree) yield* this.commit(from, open.version, open.base)
    return message(Result.ok)
  }

  private *successorOf(base: number): Step<number> {
    return (yield* call(this.options.blocks, Request.getSuccessor, base)).value
  }

  private *begin(client: Pid): Step<number> {
    let base = this.newest
    for (let next = yield* this.successorOf(base); next !== 0; next = yield* this.successorOf(base))
      base = next
    this.newest = base
    // The clock keeps identifiers distinct across reboots.
    const id = ((yield* GetTime()) / 1000) | 0
    this.open.set(client, {
      id,
      base,
      version: new Version(this, base, this.options.pages, client),
    })
    yield* Emit('treeCreated', { client, base })
    return id
  }

  private *commit(client: Pid, version: Version, firstBase: number): Step {
    this.open.delete(client)
    const clerk = machineOf(client)
    let rival: { name: string; ground: Ground | undefined } | undefined
    for (let base = firstBase; ;) {
      const root = yield* version.save()
      base = yield* this.link(base, root)
      if (base === root) {
        yield* Emit('treeCommitted', { client, root })
        const ground = yield* Because(
          `commits ${clerk}’s transaction`,
          this.whyValid(clerk, rival?.name),
        ).restsOn(rival?.ground)
        return void this.commits.set(root, { client, ground })
      }
      yield* Emit('treeOvertaken', { client, successor: base })
      const winner = this.commits.get(base)
      rival = { name: winner ? machineOf(winner.client) : 'another clerk', ground: winner?.ground }
      if (!this.options.merges || (yield* version.rebase(base, this.options.validation))) continue
      const [own, theirs] = version.conflict
      yield* Because(
        `aborts ${clerk}’s transaction`,
        `${clerk} ${own} before ${rival.name} committed ${theirs}`,
      ).restsOn(rival.ground)
      throw new FileError('conflict')
    }
  }

  private whyValid(clerk: string, rival: string | undefined): string {
    const { isAtomic, merges, validation } = this.options
    if (!rival)
      return isAtomic
        ? 'no other transaction has committed since this one began'
        : 'this variant’s test for a rival commit is not atomic'
    if (validation === 'off' || !merges)
      return `this variant does not check for conflicts with ${rival}`
    return validation === 'writes'
      ? `this variant checks only that ${rival} wrote no page that ${clerk} wrote`
      : `${rival}, which committed first, wrote no page that ${clerk} read`
  }

  loss(): Words | false {
    return (
      this.open.size > 0 && [
        'loses the private versions',
        `it kept the work of ${machineOf(...this.open.keys())} only in memory`,
      ]
    )
  }

  /** Returns the successor of `base`, which is `root` if there was none. */
  private *link(base: number, root: number): Step<number> {
    const { blocks, isAtomic } = this.options
    if (isAtomic)
      return (yield* call(blocks, Request.testAndSetSuccessor, base, String(root))).value
    return (
      (yield* this.successorOf(base)) ||
      (yield* call(blocks, Request.setSuccessor, base, String(root))).value
    )
  }
}

export function* treeServer(options: TreeOptions): Program {
  const server = new TreeServer(options)
  yield* IfLost(() => server.loss())
  const work = (): Program => serve((request, from) => server.handle(request, from))
  for (let n = 1; n < THREADS; n++) yield* Fork('worker', work)
  yield* work()
}
