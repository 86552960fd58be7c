/** Record kinds of systems/file-server-capacity. */
import { entity, flag, number, point } from '../../simulation/trace/declaration.ts'

export const records = {
  thinkBegun: point(1700, 'message', 'process', { durationUs: number() }),
  loadRequested: point(1701, 'message', 'process', { server: entity(), bytes: number() }),
  loadAnswered: point(1702, 'message', 'process', { server: entity(), isSuccess: flag() }),
}
