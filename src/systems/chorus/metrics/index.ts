import { countOf, lastOf, metricsFor } from '../../../simulation/metrics/reducers.ts'
import { metricPerInstance } from '../../../simulation/trace/per-instance.ts'
import { byArgumentWithThreads } from '../../../simulation/trace/thread-instances.ts'

const byGroup = byArgumentWithThreads('group')

export const metrics = metricsFor(['chorus-nucleus'], {
  /** Messages that no actor handled. */
  requestsLost: metricPerInstance(byGroup, 'sum', (context) => {
    const open = new Set<number>()
    context.on('portSent', ({ message }) => open.add(message))
    context.on('portHandled', ({ message }) => open.delete(message))
    return () => open.size
  }),

  /** Mean number of actors that receive a message. */
  deliveriesPerMessage: metricPerInstance(byGroup, 'mean', (context) => {
    const sent = countOf('portSent')(context)
    const received = countOf('portReceived')(context)
    return (end) => (sent(end) ? Number(received(end)) / Number(sent(end)) : null)
  }),

  /** Time for which the migrating port is attached to no actor. */
  migrationMs: metricPerInstance(byGroup, 'mean', (context) => {
    let detached = 0
    let ms: number | null = null
    context.on(['portDetached', 'portAttached'], ({ type, time, port }) => {
      if (port !== 'P') return
      if (type === 'portDetached') detached = time
      else if (detached > 0) ms ??= (time - detached) / 1e6
    })
    return () => ms
  }),

  /** Messages queued at a port when it migrates or leaves its group. */
  queueAtMove: metricPerInstance(
    byGroup,
    'mean',
    lastOf('portDetached', ({ queued }) => queued),
  ),
})
