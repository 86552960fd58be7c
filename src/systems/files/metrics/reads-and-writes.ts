/** The latency of reads and writes, at one server or at several replicas. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import { meanDuration, meanOf } from '../../../simulation/metrics/reducers.ts'
import type { Measure } from '../../../simulation/trace/fold.ts'
import type { RecordName } from '../../../simulation/trace/named-record.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { wholeReadMs } from '../../bullet/metrics/versions.ts'
import { FileSpan } from './file-span.ts'

interface Kinds {
  readonly begun: RecordName
  readonly done: RecordName
}

/** The mean latency of completed operations, ms. At one server, only the measured clients count. */
function meanTime(ofServer: Kinds, ofCopies: Kinds): Measure {
  return meanDuration((context, add) => {
    const { measured } = new FileSpan(context)
    const since = new Map<EntityId, number>()
    context.on([ofServer.begun, ofCopies.begun], ({ entity, time, type }) => {
      if ((type === ofCopies.begun || measured.has(entity)) && time >= context.warmUpNs)
        since.set(entity, time)
    })
    context.on([ofServer.done, ofCopies.done], ({ entity, time }) => {
      const from = since.get(entity)
      since.delete(entity)
      if (from === undefined) return
      add(time - from)
    })
  })
}

const ofPages = meanTime(
  { begun: 'readBegun', done: 'readDone' },
  { begun: 'copyReadBegun', done: 'copyReadEnded' },
)
/**
 * From asking a server for a page to having it: the mean, ms. Of copies, until enough have answered; of versions of
 * files, from the name’s answer to the last byte.
 */
export const readMs: Measure = (context) => {
  const page = ofPages(context)
  const version = wholeReadMs(context)
  return (endNs) => page(endNs) ?? version()
}
/** Mean time until the store of a whole file is acknowledged, invalidations included. */
export const storeMs: Measure = (context) => {
  const since = new Map<EntityId, number>()
  context.on('fileSaving', ({ entity, time }) => since.set(entity, time))
  return meanOf(
    'fileSaved',
    ({ entity, time }) => (time - (since.get(entity) ?? time)) / NS_PER_MS,
  )(context)
}
/**
 * From asking a server to write until it has answered: the mean, ms. Where several keep a copy, until enough have
 * stored it.
 */
export const writeMs = meanTime(
  { begun: 'writeBegun', done: 'writeDone' },
  { begun: 'copyWriteBegun', done: 'copyWriteCommitted' },
)
