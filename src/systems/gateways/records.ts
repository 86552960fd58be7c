import { ENTITY, type KindTable, NUMBER, STRING } from '../../trace/kind-table.ts'

export const records = {
  siteCallBegan: [3100, 'point', 'message'], // entity exchange; a service; b bytes wanted
  siteCallExecuted: [3101, 'point', 'message', ENTITY], // entity exchange; a server process; b service
  siteCallEnded: [3102, 'point', 'message', NUMBER, STRING], // entity exchange; a hash of the data; b string: ok, refused, failed or not found
  siteCallFiltered: [3103, 'point', 'message', ENTITY, STRING], // entity exchange; a gateway process; b string: admitted or denied
  broadcastFiltered: [3104, 'point', 'message', NUMBER, STRING], // entity process; a how many have had this outcome; b string: blocked, forwarded or dropped
} as const satisfies KindTable
