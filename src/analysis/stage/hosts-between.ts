/** Finds the hosts affected between two animation frames, usually a few among hundreds. */
import { EntityType } from '../../trace/entities.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'

/** Beyond this many records the scan is skipped and the caller recomputes every host. */
const RECORDS_MOST = 1 << 11

/**
 * The hosts that the records in [from, to) are about, or name as the receiver of a frame. Returns null if there are
 * too many records to scan.
 */
export function hostsBetween(
  trace: Trace,
  from: RecordIndex,
  to: RecordIndex,
): ReadonlySet<EntityId> | null {
  if (to - from > RECORDS_MOST) return null
  const hosts = new Set<EntityId>()
  for (let record = from; record < to; record++) {
    const host = trace.within(trace.entity(record), EntityType.host)
    if (host !== NONE) hosts.add(host)
    // The first column is read whatever the kind. A number that resembles a host id only adds an extra host.
    const named = trace.a(record)
    if (named >= 0 && named < trace.entityCount && trace.typeOf(named) === EntityType.host)
      hosts.add(named)
  }
  return hosts
}
