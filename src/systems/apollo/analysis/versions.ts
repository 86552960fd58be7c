/** The version of a client's resident pages, which it learns only from the home's replies. */

import { type EntityId, type Lesson, PacketFields } from '../../../analysis/api.ts'
import { distinctAscending } from '../../../base/arithmetic.ts'

export function describeVersions(lesson: Lesson, client: EntityId): void {
  const versions = new Map<number, number>()
  let replied = 0
  let previous = ''
  for (const record of lesson.records(
    'sendClose',
    'mappedPageIn',
    'mappedPageDropped',
    'mappedStore',
  )) {
    const { type, entity } = record
    if ((type === 'sendClose' ? lesson.trace.parentOf(entity) : entity) !== client) continue
    if (type === 'sendClose' && record.result === 'replied') {
      const reply = new PacketFields(lesson, record.contents)
      replied = reply.number('value')
      // The client's own write brings its pages of the previous version up to date.
      if (previous === 'mappedStore' && reply.code === 'ok')
        for (const [page, version] of versions)
          if (version === replied - 1) versions.set(page, replied)
    }
    if (type === 'mappedPageIn') versions.set(record.page, replied)
    if (type === 'mappedPageDropped') {
      const label = `discard v${versions.get(record.page)}`
      if (record.reason === 'stale' && previous !== type)
        lesson.mark(record, client, label, 'plain', undefined, 'discard stale')
      versions.delete(record.page)
    }
    const held = distinctAscending(new Set(versions.values())).map((version) => `v${version}`)
    lesson.row(record, client, 'Version', held, { stageOnly: true })
    previous = type
  }
}
