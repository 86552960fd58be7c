import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { fileServerHosts } from './file-span.ts'

/** The last acknowledged contents of a page. */
interface Page {
  readonly digest: number
  /** A crash found it on disk, so a later write that was never acknowledged may replace it. */
  isDurable: boolean
}

function lossAt(context: FoldContext, host: EntityId, serving: ReadonlyMap<EntityId, EntityId>) {
  const pages = new Map<string, Page>()
  const opened = new Map<EntityId, number>()
  const hashes = new Map<string, number>()
  let hasFailed = false
  let lost = 0
  const lose = (isLost: (page: Page) => boolean = () => true) => {
    for (const [key, page] of pages) if (isLost(page) && pages.delete(key)) lost++
  }
  context.on('writeDone', ({ entity, file, page, digest }) => {
    if (serving.get(entity) === host) pages.set(`${file} ${page}`, { digest, isDurable: false })
  })
  context.on(['diskOpen', 'diskClose', 'blockDecayed', 'diskLost', 'diskReplaced'], (record) => {
    const { type, entity } = record
    if (context.parentOf(entity) !== host) return
    if (type === 'diskOpen') opened.set(entity, record.block)
    else if (type === 'diskClose') hashes.set(`${entity} ${opened.get(entity)}`, record.hash)
    else if (type === 'blockDecayed')
      lose(({ digest }) => digest === hashes.get(`${entity} ${record.block}`))
    else {
      hasFailed = type === 'diskLost'
      hashes.clear()
      if (!hasFailed) lose()
    }
  })
  context.on('crash', ({ entity }) => {
    if (entity !== host) return
    const onDisk = new Set(hashes.values())
    lose(({ digest, isDurable }) => !isDurable && !onDisk.has(digest))
    for (const page of pages.values()) page.isDurable = true
  })
  const disk = context.setup.hosts.find(({ entity }) => entity === host)?.disks?.[0]
  return () => (lost + (hasFailed ? pages.size : 0)) * (disk?.blockBytes ?? 0)
}

/** Acknowledged bytes that were not on disk when the server crashed, or that the disk lost. */
export const bytesLost: Measure = (context) => {
  const serving = new Map<EntityId, EntityId>()
  context.on('sendOpen', ({ entity, destination }) => {
    if (destination >= 0) serving.set(context.parentOf(entity), context.parentOf(destination))
  })
  const losses = [...fileServerHosts(context)].map((host) => lossAt(context, host, serving))
  return () => losses.reduce((sum, bytes) => sum + bytes(), 0)
}
