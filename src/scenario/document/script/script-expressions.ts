/** Finds the expressions in a script's operations. */
import { parseAssignments, parseExpression } from '../../../simulation/trace/expression/parse.ts'
import type { Assignment, Expression } from '../../../simulation/trace/expression/syntax.ts'
import { valuePlaceholders } from '../../../simulation/trace/placeholder.ts'

export interface Site {
  readonly path: readonly (string | number)[]
  readonly reads: readonly Expression[]
  readonly sets: readonly string[]
}

const EXPRESSION_KEYS = ['expr', 'when', 'while', 'in', 'timeoutMs']

const readBy = (all: readonly Assignment[]): Expression[] =>
  all.flatMap(({ index, value }) => (index ? [index, value] : [value]))

function siteAt(path: Site['path'], source: string): Omit<Site, 'path'> | null {
  const [parent, key] = path.slice(-2)
  if (key === 'let') {
    const all = parseAssignments(source)
    return { reads: readBy(all), sets: all.map(({ name }) => name) }
  }
  if (key === 'for') return { reads: [], sets: [source] }
  if (parent === 'post' && key === 'with')
    return { reads: readBy(parseAssignments(source, true)), sets: [] }
  if (key === 'log' || key === 'mark') {
    const reads = valuePlaceholders(source).map(parseExpression)
    return reads.length > 0 ? { reads, sets: [] } : null
  }
  const isExpression = EXPRESSION_KEYS.includes(String(key)) || (parent === 'post' && key === 'to')
  return isExpression ? { reads: [parseExpression(source)], sets: [] } : null
}

/** The operations must have passed the schema. */
export function sitesOf(input: unknown, path: Site['path'] = []): readonly Site[] {
  if (typeof input === 'string') {
    const site = siteAt(path, input)
    return site ? [{ path, ...site }] : []
  }
  if (typeof input !== 'object' || input === null) return []
  return Object.entries(input).flatMap(([key, item]) =>
    key === 'map' ? [] : sitesOf(item, [...path, Array.isArray(input) ? Number(key) : key]),
  )
}
