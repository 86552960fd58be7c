/** The latency of reads and writes, at one server or at several replicas. */

import { meanOf } from '../../../metrics/reducers.ts'
import type { Metric } from '../../../trace/fold.ts'
import type { RecordName } from '../../../trace/named-record.ts'
import type { EntityId } from '../../../trace/record.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'
import { wholeReadMs } from '../../bullet/metrics/versions.ts'
import { FileSpan } from './file-span.ts'

interface Kinds {
  readonly begun: RecordName
  readonly done: RecordName
}

/** The mean latency of completed operations, ms. At one server, only the measured clients count. */
function meanTime(name: string, ofServer: Kinds, ofCopies: Kinds): Metric {
  return {
    name,
    start(context) {
      const { measured } = new FileSpan(context)
      const since = new Map<EntityId, number>()
      let count = 0
      let nanos = 0
      context.on([ofServer.begun, ofCopies.begun], ({ entity, time, type }) => {
        if ((type === ofCopies.begun || measured.has(entity)) && time >= context.warmUpNs)
          since.set(entity, time)
      })
      context.on([ofServer.done, ofCopies.done], ({ entity, time }) => {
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
  { begun: 'readBegun', done: 'readDone' },
  { begun: 'copyReadBegun', done: 'copyReadEnded' },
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
/** Mean time until the store of a whole file is acknowledged, invalidations included. */
export const storeMs: Metric = {
  name: 'storeMs',
  start(context) {
    const since = new Map<EntityId, number>()
    context.on('fileSaving', ({ entity, time }) => since.set(entity, time))
    return meanOf(
      'fileSaved',
      ({ entity, time }) => (time - (since.get(entity) ?? time)) / NS_PER_MS,
    )(context)
  },
}
/**
 * From asking a server to write until it has answered: the mean, ms. Where several keep a copy, until enough have
 * stored it.
 */
export const writeMs = meanTime(
  'writeMs',
  { begun: 'writeBegun', done: 'writeDone' },
  { begun: 'copyWriteBegun', done: 'copyWriteCommitted' },
)
