/** Record kinds of systems/ipc. */
import { hash, number, point, stored } from '../../simulation/trace/declaration.ts'

export const records = {
  // Pages of files
  readBegun: point(321, 'message', 'process', {
    file: stored(number(), 'a', 65536),
    page: stored(number(), 'a', 1, 65536),
  }),
  readDone: point(322, 'message', 'process', {
    file: stored(number(), 'a', 65536),
    page: stored(number(), 'a', 1, 65536),
    digest: hash('of the data read'),
  }),
  writeBegun: point(323, 'message', 'process', {
    file: stored(number(), 'a', 65536),
    page: stored(number(), 'a', 1, 65536),
    digest: hash('of the data to write'),
  }),
  writeDone: point(324, 'message', 'process', {
    file: stored(number(), 'a', 65536),
    page: stored(number(), 'a', 1, 65536),
    digest: hash('of the data acknowledged'),
  }),
}
