/**
 * Groups the predictions of published measurements. The points of one curve, and measurements for which the model
 * computes the same number, are one piece of evidence. The grouping is a judgement, so docs/figures.md lists it.
 */
import { isRecalled } from '../../analysis/wording/provenance.ts'
import type { LabRow } from '../../many-runs/lab/row.ts'

/** Each group's name, and the ids of its rows. */
const GROUPS: Readonly<Record<string, RegExp>> = {
  'V: an exchange at 10 Mb/s': /^message-exchange\//,
  'V: reading or writing a page': /^page-read\/(?!.*\/off)/,
  'V: writing a page with a separate transfer': /^page-read\/.*\/off/,
  'V: elapsed time of a load': /^program-load\/|^v-load-elapsed-/,
  'V: client processor time of a load': /^v-load-client-/,
  'V: server processor time of a load': /^v-load-server-/,
  'V: a load on one machine': /^v-load-local-/,
  'V: elapsed time of a move at 8 MHz': /^v-move\w+-elapsed-8/,
  'V: a move on one machine at 8 MHz': /^v-moveto-local-8/,
  'V: processor times of a move at 8 MHz': /^v-move\w+-(client|server)-8/,
  'V: processor times of a MoveFrom at 10 MHz': /^v-movefrom-\w+-10/,
  'V: reading a page at 10 Mb/s': /^v-page-read-10-mb/,
  'V: a load at 10 Mb/s': /^v-load-10-mb/,
  'Amoeba: growth of a call’s time': /^amoeba-call-growth/,
  'Amoeba: growth of a Bullet read’s time': /^bullet-read-growth/,
  'Amoeba: time of a small Bullet read': /^bullet-read-4-kb/,
  'Amoeba: latency of a broadcast': /^ordered-multicast\//,
  'Birrell and Nelson: call time': /^three-dialects\//,
  'AFS-1: benchmark time': /^andrew-afs-1-time-/,
  'AFS-2 on IBM RTs: benchmark time': /^andrew-rt-time-/,
  'AFS-2 on IBM RTs: server utilization': /^andrew-rt-server-/,
  'AFS-2 with cold caches: benchmark time': /^andrew-cold-time-/,
  'AFS-2 with cold caches: server utilization': /^andrew-cold-server-/,
  'AFS-2 with warm caches: benchmark time': /^andrew-warm-time-/,
  'AFS-2 with warm caches: server utilization': /^andrew-warm-server-/,
  'NFS: benchmark time': /^andrew-nfs-time-/,
  'NFS: server utilization': /^andrew-nfs-server-/,
}

export const isPublishedPrediction = ({ category, tag }: LabRow): boolean =>
  category === 'prediction' && !isRecalled(tag)

export function independentPredictions(all: readonly LabRow[]): { name: string; rows: LabRow[] }[] {
  return Object.entries(GROUPS).map(([name, ids]) => ({
    name,
    rows: all.filter((row) => isPublishedPrediction(row) && ids.test(row.id)),
  }))
}
