import type { Checker } from '../../../trace/fold.ts'

export const bufferBounds: Checker = {
  id: 'buffer-bounds',
  label: 'no overflow or underflow',
  says: 'A buffer never holds more records than its capacity, and nothing is taken from an empty one.',
  start(context, verdict) {
    context.on(['pipeLevel', 'itemCount'], ({ entity, items, capacity, index }) => {
      verdict.exercised()
      if (items < 0) verdict.broken(`${context.nameOf(entity)} takes from an empty buffer.`, index)
      if (items > capacity)
        verdict.broken(
          `${context.nameOf(entity)} holds ${items} records, with room for ${capacity}.`,
          index,
        )
    })
    return {}
  },
}
