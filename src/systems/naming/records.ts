/** Record kinds of systems/naming. */
import type { KindTable } from '../../trace/kind-table.ts'

export const OpenResult = { failed: 0, opened: 1, hintFailed: 2 } as const

export const records = {
  // names
  nameHeld: [220, 'point', 'message'], // entity process; a name; b 1 its manager from now on, 0 no longer
  nameAnswered: [221, 'point', 'message'], // entity process; a name; b 0 says that it has it, 1 opens it
  nameSought: [222, 'point', 'message'], // entity process; a name; b 0 uses its cached hint, 1 multicasts a query
  nameOpened: [223, 'point', 'message'], // entity process; a name; b 0 failed, 1 opened, 2 its hint was out of date
} as const satisfies KindTable
