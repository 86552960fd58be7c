/** The entry point of a worker for the “What if?” map. It also builds and explains runs, which would slow the simulator's start. */

import { isInRound } from '../explanation/cases.ts'
import type { FaultPoint } from '../explanation/fault-points.ts'
import { triesAsShown } from '../many-runs/what-if/as-shown.ts'
import { faultMapOf } from '../many-runs/what-if/fault-map.ts'
import { nextPoints } from '../many-runs/what-if/results/windows.ts'
import type { FromMap, MapRequest } from './messages.ts'

const post = (message: FromMap): void => self.postMessage(message)

async function tryFaults({ job, fromNs, tried, slice, slices }: MapRequest): Promise<void> {
  const { document, inputs, kind, untilNs } = job
  const map = await faultMapOf(document, inputs, kind, undefined, untilNs)
  const { points, round } = map
  const known = new Set(tried)
  const isLeftOut = (index: number): boolean =>
    known.has(index) ||
    (fromNs === null && !isInRound((points[index] as FaultPoint).fault.time, round))
  const later = nextPoints(points, fromNs ?? 0, isLeftOut)
  const wanted = later.length > 0 ? later : nextPoints(points, 0, isLeftOut)
  if (slice === 0) post({ type: 'map-points', points, wanted: wanted.length })
  const tryPoint = triesAsShown(map, job)
  for (const index of wanted.filter((_, i) => i % slices === slice))
    post({ type: 'map-outcome', index, outcome: await tryPoint(index) })
}

// This replaces the handler of the simulator, whose code comes first in the same script.
self.onmessage = ({ data }: MessageEvent<MapRequest>) =>
  tryFaults(data).then(
    () => post({ type: 'map-done' }),
    (error: unknown) =>
      post({
        type: 'map-failed',
        sentence: error instanceof Error ? error.message : 'The run failed.',
      }),
  )
