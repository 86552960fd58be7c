import type { Checker } from '../../../simulation/checks/api.ts'

export const bufferBound: Checker = {
  id: 'buffer-bound',
  label: 'a full interface stores no further frame',
  says: 'An interface never holds more frames than it has receive buffers.',
  start(context, verdict) {
    const size = new Map(context.setup.hosts.map((host) => [host.interface, host.buffers]))
    context.on('overrun', () => verdict.exercised())
    context.on('change:buffersUsed', ({ entity, after, index }) => {
      const buffers = size.get(entity)
      if (buffers === undefined) return
      if (after === buffers) verdict.exercised()
      if (after <= buffers) return
      verdict.broken(
        `${context.nameOf(entity)} holds ${after} frames, and has ${buffers} buffers.`,
        index,
      )
    })
  },
}
