import { ENTITY, type KindTable } from '../../trace/kind-table.ts'

export const records = {
  occamWaits: [3350, 'point', 'message', ENTITY], // entity process; a entity: its partner; b 1 output, 0 input
  occamInput: [3351, 'point', 'message', ENTITY], // entity process; a entity: sender; b value
  occamOutput: [3352, 'point', 'message', ENTITY], // entity process; a entity: receiver; b value
  occamFinished: [3353, 'point', 'transaction'], // entity process; a result
} as const satisfies KindTable
