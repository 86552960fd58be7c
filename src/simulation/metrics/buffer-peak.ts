import type { Measure } from '../trace/fold.ts'

/** Peak occupancy of a pipeline's bounded buffer if there is one, otherwise of an interface's receive buffers. */
export const bufferPeak: Measure = (context) => {
  let records: number | null = null
  let frames = 0
  context.on('pipeLevel', ({ items }) => {
    records = Math.max(records ?? 0, items)
  })
  context.on('accepted', ({ buffers }) => {
    frames = Math.max(frames, buffers)
  })
  return () => records ?? frames
}
