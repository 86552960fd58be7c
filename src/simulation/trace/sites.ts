/** What crosses between sites, for checks and metrics. */

import type { FoldContext } from './fold.ts'
import type { RecordOf } from './named-record.ts'
import { frameNetworks, networksOf } from './networks.ts'
import { programOf } from './per-instance.ts'
import type { EntityId, RecordHead } from './record.ts'

/** Reports each frame on a line that relays a local broadcast. */
export function observeLeaks(context: FoldContext, leaked: (at: RecordHead) => void): void {
  const networkOf = frameNetworks(context)
  context.on('frameQueued', (at) => {
    if (
      networkOf(at.entity).kind === 'line' &&
      /^(BROADCAST|GETPID)-via-/.test(context.localName(at.entity))
    )
      leaked(at)
  })
}

/** Reports each execution for a client at another site, and whether the server's gateway publishes that service. */
export function observeRemoteExecutions(
  context: FoldContext,
  executed: (at: RecordOf<'siteCallExecuted'>, isPublished: boolean) => void,
): void {
  const published = new Map<EntityId, number>()
  const siteOf = (process: EntityId): EntityId | undefined =>
    networksOf(context.setup).find(({ attachments }) =>
      attachments.some((each) => each.host === context.parentOf(process)),
    )?.entity
  context.on('siteCallFiltered', ({ entity, gateway }) =>
    published.set(entity, Number(programOf(context, gateway)?.args.published)),
  )
  context.on('siteCallExecuted', (at) => {
    if (siteOf(context.parentOf(at.entity)) !== siteOf(at.server))
      executed(at, at.service <= (published.get(at.entity) ?? 0))
  })
}
