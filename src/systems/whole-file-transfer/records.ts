/** Record kinds of systems/whole-file-transfer. A path starts with its service, as in `pages:/f1`. */
import { flag, hash, number, oneOf, point, text } from '../../simulation/trace/declaration.ts'

export const SERVICES = ['pages', 'whole-file', 'immutable'] as const

export const records = {
  sampleInstalled: point(1760, 'message', 'process', {
    digest: hash('of the part that will be read'),
    path: text(),
  }),
  sampleOpening: point(1761, 'message', 'process', {
    round: number('the number of the open'),
    path: text(),
  }),
  sampleOpened: point(1762, 'message', 'process', {
    bytes: number('size of the file'),
    path: text(),
  }),
  sampleRead: point(1763, 'message', 'process', { digest: hash(), path: text() }),
  sampleEdited: point(1764, 'message', 'process', {
    isClosed: flag('otherwise half written'),
    path: text(),
  }),
  sampleFound: point(1765, 'transaction', 'process', {
    state: oneOf(['old', 'new', 'mixed'], 'of the contents at the server'),
    path: text(),
  }),
}
