/** What a read and a write of a file take, whether one server has it or several have a copy each. */

import type { Metric } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import type { EntityId } from '../../../trace/record.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'
import { wholeReadMs } from '../../bullet/metrics/versions.ts'
import { FileSpan } from './file-span.ts'

interface Kinds {
  readonly begun: number
  readonly done: number
}

/**
 * The mean, ms. Of one server: from asking to having it, of those who are measured. Of copies: from the first that is
 * asked until enough have answered, of those that were carried out.
 */
function meanTime(name: string, ofServer: Kinds, ofCopies: Kinds): Metric {
  return {
    name,
    start(context) {
      const { measured } = new FileSpan(context)
      const since = new Map<EntityId, number>()
      let count = 0
      let nanos = 0
      const counts = (entity: EntityId, time: number, kind: number) =>
        (kind === ofCopies.begun || measured.has(entity)) && time >= context.warmUpNs
      context.observe([ofServer.begun, ofCopies.begun], ({ entity, time, kind }) => {
        if (counts(entity, time, kind)) since.set(entity, time)
      })
      context.observe([ofServer.done, ofCopies.done], ({ entity, time }) => {
        const from = since.get(entity)
        since.delete(entity)
        if (from === undefined) return
        count++
        nanos += time - from
      })
      return () => (count === 0 ? null : nanos / count / NS_PER_MS)
    },
  }
}

const ofPages = meanTime(
  'readMs',
  { begun: Kind.readBegun, done: Kind.readDone },
  { begun: Kind.copyReadBegun, done: Kind.copyReadEnded },
)
/**
 * From asking a server for a page to having it: the mean, ms. Of copies, until enough have answered; of versions of
 * files, from the name’s answer to the last byte.
 */
export const readMs: Metric = {
  name: 'readMs',
  start(context) {
    const page = ofPages.start(context)
    const version = wholeReadMs(context)
    return (endNs) => page(endNs) ?? version()
  },
}
/**
 * From asking a server to write until it has answered: the mean, ms. Where several keep a copy, until enough have
 * stored it.
 */
export const writeMs = meanTime(
  'writeMs',
  { begun: Kind.writeBegun, done: Kind.writeDone },
  { begun: Kind.copyWriteBegun, done: Kind.copyWriteCommitted },
)
