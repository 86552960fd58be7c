import { entity, hash, number, point, text } from '../../simulation/trace/declaration.ts'

export const records = {
  siteCallBegan: point(3100, 'message', 'exchange', {
    service: number(),
    bytes: number('requested'),
  }),
  siteCallExecuted: point(3101, 'message', 'exchange', { server: entity(), service: number() }),
  siteCallEnded: point(3102, 'message', 'exchange', {
    digest: hash('of the data'),
    outcome: text('ok, refused, failed or not found'),
  }),
  siteCallFiltered: point(3103, 'message', 'exchange', {
    gateway: entity(),
    outcome: text('admitted or denied'),
  }),
  broadcastFiltered: point(3104, 'message', 'process', {
    count: number('broadcasts with this outcome so far'),
    outcome: text('blocked, forwarded or dropped'),
  }),
}
