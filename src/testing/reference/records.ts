/** Reference tables of records, from the comment beside each kind and field. */
import { cell, read, tableOf } from '../../../scripts/pages.mjs'
import { readingOf } from '../../trace/columns.ts'
import { CHANGE, Field, type FieldName } from '../../trace/fields.ts'
import { Kind, type KindName } from '../../trace/kinds.ts'

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

function words(kind: number, column: 'a' | 'b'): string | null {
  const reading = readingOf(kind, column)
  if (reading.as !== 'enum') return null
  return reading.names.flatMap((name) => (name === '' ? [] : [`\`${name}\``])).join(', ')
}

/** `entity host; a incarnation that died; b 0 its power went` as the cells of a row. */
function cellsOf(name: KindName, comment: string): readonly string[] {
  const told = { entity: '', a: '', b: '' }
  let column: keyof typeof told = 'entity'
  for (const part of comment.split('; ')) {
    const [, begins, rest = part] = /^(entity|a|b) (.*)$/.exec(part) ?? []
    if (/^(because|span) /.test(part)) continue
    if (begins) column = begins as keyof typeof told
    told[column] += begins
      ? rest.replace(/^(string|entity): /, '').replace(/^string$/, 'text')
      : `; ${part}`
  }
  const { entity, a, b } = told
  return [`\`${name}\``, entity, words(Kind[name], 'a') ?? a, words(Kind[name], 'b') ?? b].map(cell)
}

export function kindTables(system: string, kinds: readonly string[]): string {
  if (kinds.length === 0) return ''
  const source = read(
    system === 'core' ? 'src/trace/kinds/core.ts' : `src/systems/${system}/records.ts`,
  )
  const groups = new Map<string, (readonly string[])[]>()
  for (const name of kinds) {
    const row = new RegExp(`^ {2}${name}: \\[(?:.*|\\n(?: {4}.*\\n)+ {2})\\], // (.*)$`, 'm').exec(
      source,
    )
    if (!row) throw new Error(`The kind ${name} needs a comment: // entity …; a …; b …`)
    const heading =
      [...source.slice(0, row.index).matchAll(/^ {2}\/\/ (.+)$/gm)].at(-1)?.[1] ??
      system.replaceAll('-', ' ')
    groups.set(heading, [...(groups.get(heading) ?? []), cellsOf(name as KindName, row[1])])
  }
  const head = ['Kind', 'About', '`a`', '`b`']
  return [...groups]
    .map(([heading, rows]) => `### ${capital(heading)}\n\n${tableOf(head, rows)}`)
    .join('\n')
}

export function fieldTable(): string {
  const lines = read('src/trace/fields.ts').matchAll(/^ {2}(\w+): \[\d+, .*\/\/ (.*)$/gm)
  const rows = [...lines].map(([, name = '', about = '']) => [
    `\`change:${name}\``,
    cell(about),
    words(CHANGE + Field[name as FieldName], 'b') ?? '',
  ])
  if (rows.length !== Object.keys(Field).length) throw new Error('Every field needs a comment.')
  return tableOf(['Kind', 'About', 'Words'], rows)
}
