/** The fields of format 1 that today's schema lacks. They are removed before it is applied. */
import type { Plain } from '../document/loading/plain.ts'

export type Fields = Readonly<Record<string, Plain>>

export interface IgnoredField {
  readonly place: string
  readonly says: string
}

/** The list whose items had the field, and what its author should use instead. */
const IGNORED = [
  ['story', 'lanes', 'use “show” to choose a step’s machines'],
  ['story', 'logs', 'use “figures” to choose a step’s picture'],
  ['predictions', 'premise', 'use “run” or “overrides” to fix what a question assumes'],
] as const

const isFields = (value: Plain | undefined): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const without = (fields: Fields, name: string): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([key]) => key !== name))

/** `wave` and `view.wire` need no warning: the first never had an effect, and link-fields.ts has applied the second. */
export function withoutRetiredFields(stored: Fields): { fields: Fields; ignored: IgnoredField[] } {
  const fields = { ...without(stored, 'wave') }
  if (isFields(fields.view)) fields.view = without(fields.view, 'wire')
  const ignored: IgnoredField[] = []
  for (const [list, name, advice] of IGNORED) {
    const items = fields[list]
    if (!Array.isArray(items)) continue
    fields[list] = items.map((item: Plain) => {
      if (!isFields(item) || !(name in item)) return item
      const says = `The field “${name}” is ignored; ${advice}.`
      ignored.push({ place: `${list} "${item.id}": ${name}`, says })
      return without(item, name)
    })
  }
  return { fields, ignored }
}
