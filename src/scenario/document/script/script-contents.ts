/** What a script contains before it has been validated: its size, segments and variables. */

import { nearest } from '../../../base/nearest.ts'
import { parseAssignments } from '../../../simulation/trace/expression/parse.ts'
import { quoteValue } from '../refusal.ts'
import { syntaxProblem } from '../schema/expression-schema.ts'

/** The number of operations and their nesting depth. */
export function sizeOf(input: unknown): { count: number; depth: number } {
  if (!Array.isArray(input)) return { count: 0, depth: 0 }
  let count = 0
  let depth = 0
  for (const item of input) {
    count++
    for (const inner of innerOps(item)) {
      const size = sizeOf(inner)
      count += size.count
      depth = Math.max(depth, size.depth)
    }
  }
  return { count, depth: depth + 1 }
}

function innerOps(item: unknown): readonly unknown[] {
  if (typeof item !== 'object' || item === null) return []
  const { do: body, else: other, repeat, on, timeout } = item as Record<string, unknown>
  const repeated =
    typeof repeat === 'object' && repeat !== null ? (repeat as { do?: unknown }).do : undefined
  const handlers = typeof on === 'object' && on !== null ? Object.values(on) : []
  return [body, other, repeated, timeout, ...handlers]
}

/** Segments by name: those that a script allocates, or those that it works with. */
export function segmentsOf(input: unknown, which: 'had' | 'used'): readonly string[] {
  if (typeof input !== 'object' || input === null) return []
  return Object.entries(input).flatMap(([key, value]) => {
    if (key === 'allocate') return which === 'had' ? [(value as { as: string }).as] : []
    if (key === 'segment') return which === 'used' ? [value as string] : []
    return segmentsOf(value, which)
  })
}

function assignedBy(source: unknown): readonly string[] {
  const isValid = typeof source === 'string' && syntaxProblem(parseAssignments, source) === null
  return isValid ? parseAssignments(source).map(({ name }) => name) : []
}

/** The names of the variables that are assigned, or of those that are read. */
export function variablesOf(input: unknown, which: 'filled' | 'read'): readonly string[] {
  if (typeof input !== 'object' || input === null) return []
  return Object.entries(input).flatMap(([key, value]) => {
    if (key === 'as' || key === 'for') return which === 'filled' ? [value as string] : []
    if (key === 'let') return which === 'filled' ? assignedBy(value) : []
    if (['save', 'rows', 'status', 'processes'].includes(key))
      return which === 'read' ? [value as string].flat() : []
    if (key === 'map') return []
    if (key === 'variable') return which === 'read' ? [value as string] : []
    if (key !== 'set' && key !== 'add') return variablesOf(value, which)
    const { variable: name, ...from } = value as { variable: string }
    return [...(which === 'filled' ? [name] : []), ...variablesOf(from, which)]
  })
}

/** A variable that is read but never assigned is always 0, so its name is probably misspelt. */
export function neverAssigned(input: unknown): string | undefined {
  const filled = new Set(variablesOf(input, 'filled'))
  return variablesOf(input, 'read').find((name) => !filled.has(name))
}

export function neverAssignedProblem(input: unknown): string {
  const name = neverAssigned(input) ?? ''
  return `reads the variable ${quoteValue(name)}, which it never sets${nearest(name, variablesOf(input, 'filled'))}`
}
