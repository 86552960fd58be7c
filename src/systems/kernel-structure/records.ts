/** Record kinds of systems/kernel-structure. */
import { number, point, text } from '../../simulation/trace/declaration.ts'

export const records = {
  layerCrossed: point(2400, 'message', 'process', {
    durationUs: number(),
    activity: text('what the time was spent on'),
  }),
  lookupBegun: point(2401, 'transaction', 'process, a client', { page: number() }),
  lookupServed: point(2402, 'message', 'process, the file service', {
    page: number(),
    word: number('the first of the page'),
  }),
  lookupEnded: point(2403, 'transaction', 'process, a client', {
    durationUs: number(),
    word: number('the first of the page, -1 on failure'),
  }),
  kernelPanic: point(2404, 'transaction', 'host'),
}
