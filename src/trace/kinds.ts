/** Every record kind, joined from kinds/core.ts and each system’s records.ts. State changes are in fields.ts. */

import { RECORDS } from '../registry/generated/records.ts'
import { type KindTable, NUMBER, type Reading, type Role } from './kind-table.ts'
import { kinds as core } from './kinds/core.ts'
import type { Layer } from './record.ts'

export {
  Action,
  type ActionName,
  ContentSide,
  ControlOp,
  DamageReason,
  DestroyReason,
  DiskEnd,
  EndReason,
  FrameOutcome,
  IgnoreReason,
  JoinRefusal,
  LeaveReason,
  LossReason,
  MoveRefusal,
  type MoveRefusalName,
  MoveResult,
  type MoveResultName,
} from './kinds/core.ts'
export {
  DATAGRAM_TYPES,
  type DatagramType,
  PACKET_NAMES,
  PacketType,
  type PacketTypeName,
} from './packet-types.ts'
export {
  type Outcome,
  outcomeOf,
  SendResult,
  type SendResultName,
  sendResultName,
} from './send-results.ts'

const table = { ...core, ...RECORDS }

export interface KindInfo {
  readonly id: number
  readonly name: KindName
  readonly role: Role
  readonly layer: Layer
  readonly a: Reading
  readonly b: Reading
}

export type KindName = keyof typeof table
export const Kind = Object.fromEntries(
  Object.entries(table).map(([name, row]) => [name, row[0]]),
) as { readonly [K in KindName]: (typeof table)[K][0] }

// Filled first, so that sparse ids do not turn the array into a slow dictionary.
const infos = new Array<KindInfo | undefined>(Math.max(...Object.values(Kind)) + 1).fill(undefined)
for (const [name, row] of Object.entries(table as KindTable)) {
  const [id, role, layer, a = NUMBER, b = NUMBER] = row
  infos[id] = { id, name: name as KindName, role, layer, a, b }
}

/** What a kind means; undefined for a change of state or a number that is no kind. */
export function kindInfo(kind: number): KindInfo | undefined {
  return infos[kind]
}
