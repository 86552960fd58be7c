/** Every record kind, joined from core-records.ts and each system’s records.ts. State changes are in fields.ts. */

import { RECORDS } from '../../scenario/registry/generated/records.ts'
import { records as core } from './core-records.ts'
import { type NamedField, namedFields, type RecordDeclaration } from './declaration.ts'
import { CHANGE, CHANGES } from './fields.ts'

export * from './outcomes.ts'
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
} from './send-results.ts'

const table = { ...core, ...RECORDS }

export type KindName = keyof typeof table
export type DeclaredFields<K extends KindName> = (typeof table)[K]['fields']
export interface KindInfo extends RecordDeclaration {
  readonly name: KindName
}

export const Kind = Object.fromEntries(
  Object.entries(table).map(([name, { id }]) => [name, id]),
) as { readonly [K in KindName]: (typeof table)[K]['id'] }

// Filled first, so that sparse ids do not turn the arrays into slow dictionaries.
const infos = new Array<KindInfo | undefined>(CHANGE).fill(undefined)
const NO_FIELDS: readonly NamedField[] = []
const fields = new Array<readonly NamedField[]>(CHANGE + 256).fill(NO_FIELDS)
for (const [name, declared] of Object.entries<RecordDeclaration>(table)) {
  infos[declared.id] = { ...declared, name: name as KindName }
  fields[declared.id] = namedFields(name, declared.fields)
}
for (const [name, declared] of Object.entries(CHANGES))
  fields[CHANGE + declared.id] = namedFields(name, declared.fields)

/** Undefined for a change of state, or for a number that is not a kind. */
export function kindInfo(kind: number): KindInfo | undefined {
  return infos[kind]
}

/** The fields of a kind or of a change of state. */
export function fieldsOf(kind: number): readonly NamedField[] {
  return fields[kind] ?? NO_FIELDS
}

export function fieldNamed(kind: number, name: string): NamedField | undefined {
  const all = fieldsOf(kind)
  for (let i = 0; i < all.length; i++) if (all[i]?.name === name) return all[i]
  return undefined
}
