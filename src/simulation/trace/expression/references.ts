/** Lists what an expression needs from outside, so that a misspelt name is refused before the run. */
import type { Expression } from './syntax.ts'

export type Reference = Extract<Expression, { type: 'name' | 'member' | 'call' }>

/** Free names, members and calls. `bound` holds the names of the enclosing comprehensions. */
export function referencesOf(node: Expression, bound: readonly string[] = []): Reference[] {
  const within = (...parts: readonly Expression[]): Reference[] =>
    parts.flatMap((part) => referencesOf(part, bound))
  switch (node.type) {
    case 'literal':
      return []
    case 'name':
      return bound.includes(node.name) ? [] : [node]
    case 'member':
      return [...within(node.of), node]
    case 'index':
      return within(node.of, node.index)
    case 'not':
    case 'negate':
      return within(node.of)
    case 'binary':
      return within(node.left, node.right)
    case 'choice':
      return within(node.yes, node.condition, node.no)
    case 'call':
      return [node, ...within(...node.items)]
    case 'list':
      return within(...node.items)
    case 'comprehension': {
      const names = [...bound]
      const inClauses = node.clauses.flatMap(({ name, source, filter }) => {
        const inSource = referencesOf(source, names)
        names.push(name)
        return [...inSource, ...(filter ? referencesOf(filter, names) : [])]
      })
      return [...inClauses, ...referencesOf(node.of, names)]
    }
  }
}
