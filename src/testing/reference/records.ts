/** Reference tables of records, from their declarations. */
import { cell, tableOf } from '../../../scripts/lib/pages.mjs'
import type { RecordField } from '../../simulation/trace/declaration.ts'
import { CHANGES } from '../../simulation/trace/fields.ts'
import { fieldsOf, Kind, type KindName, kindInfo } from '../../simulation/trace/kinds.ts'

const TYPES = { entity: 'an entity', text: 'text', flag: 'true or false', bytes: 'bytes' }

function meaning({ type, words = [], description }: RecordField): string {
  const values = words.flatMap((word) => (word === '' ? [] : [`\`${word}\``])).join(', ')
  return [values || TYPES[type], description].filter(Boolean).join('; ')
}

function columnCell(kind: number, column: string): string {
  return fieldsOf(kind)
    .filter((field) => field.column === column)
    .map((field) => `**${field.name}**${meaning(field) && ` (${meaning(field)})`}`)
    .join(', ')
}

export function kindTable(kinds: readonly string[]): string {
  const rows = kinds.map((name) => {
    const kind = Kind[name as KindName]
    const columns = [columnCell(kind, 'a'), columnCell(kind, 'b')]
    return [`\`${name}\``, kindInfo(kind)?.subject, ...columns].map(cell)
  })
  return rows.length === 0 ? '' : tableOf(['Kind', 'About', 'Field in `a`', 'Field in `b`'], rows)
}

export function fieldTable(): string {
  const rows = Object.entries(CHANGES).map(([name, { subject, fields }]) =>
    [`\`change:${name}\``, subject, meaning(fields.after)].map(cell),
  )
  return tableOf(['Kind', 'About', '`before` and `after`'], rows)
}
