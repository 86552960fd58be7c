import { countOf, lastOf } from '../../../metrics/reducers.ts'
import type { Metric } from '../../../trace/fold.ts'
import { metricPerInstance } from '../../../trace/per-instance.ts'
import { byArgumentWithThreads } from '../../../trace/thread-instances.ts'

const programs = ['chorus-nucleus']

/** Messages that no actor handled. */
const requestsLost: Metric = {
  name: 'requestsLost',
  programs,
  start(context) {
    const open = new Set<number>()
    context.on('portSent', ({ message }) => open.add(message))
    context.on('portHandled', ({ message }) => open.delete(message))
    return () => open.size
  },
}

/** Mean number of actors that receive a message. */
const deliveriesPerMessage: Metric = {
  name: 'deliveriesPerMessage',
  programs,
  start(context) {
    const sent = countOf('portSent')(context)
    const received = countOf('portReceived')(context)
    return (end) => (sent(end) ? Number(received(end)) / Number(sent(end)) : null)
  },
}

/** Time for which the migrating port is attached to no actor. */
const migrationMs: Metric = {
  name: 'migrationMs',
  programs,
  start(context) {
    let detached = 0
    let ms: number | null = null
    context.on(['portDetached', 'portAttached'], ({ type, time, port }) => {
      if (port !== 'P') return
      if (type === 'portDetached') detached = time
      else if (detached > 0) ms ??= (time - detached) / 1e6
    })
    return () => ms
  },
}

/** Messages queued at a port when it migrates or leaves its group. */
const queueAtMove: Metric = {
  name: 'queueAtMove',
  programs,
  start: lastOf('portDetached', ({ queued }) => queued),
}

export const metrics: readonly Metric[] = [
  requestsLost,
  deliveriesPerMessage,
  migrationMs,
  queueAtMove,
].map((metric) =>
  metricPerInstance(
    byArgumentWithThreads('group'),
    metric === requestsLost ? 'sum' : 'mean',
    metric,
  ),
)
