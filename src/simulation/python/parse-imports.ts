/** `import` statements, from Lezer's tree. */
import { MODULES } from './modules/index.ts'
import { nameOf } from './parse-expressions.ts'
import type { Alias } from './syntax.ts'
import { spanOf, splitAt, type Tree } from './tree.ts'

const dotted = (trees: Tree[]): string => trees.map(({ text }) => text).join('')

export function aliasesOf(statement: Tree): Alias[] {
  const [head = [], listed] = splitAt(statement.children, 'import') as [Tree[], Tree[]]
  const module = head.length > 0 ? dotted(head.slice(1)) : null
  const [first] = listed as [Tree]
  const isBracketed = first.text[0] === '('
  if (module === null && (isBracketed || listed.at(-1)!.name === ',')) statement.refuse()
  if (module !== null && first.text === '*')
    return (MODULES.get(module)?.names ?? ['*']).map((name) => ({
      ...{ ...first.span, kind: 'alias', module, name },
      target: { ...first.span, kind: 'name', name },
    }))
  const inside = first.name === 'importList' ? first.children : listed
  if (!isBracketed && inside.at(-1)!.name === ',') statement.refuse()
  return splitAt(isBracketed ? inside.slice(1, -1) : inside, ',').map((run): Alias => {
    const [path, [renamed] = []] = splitAt(run, 'as') as [Tree[], Tree[]?]
    return {
      ...spanOf(run),
      kind: 'alias',
      module: module ?? dotted(path),
      name: module === null ? null : dotted(path),
      target: nameOf(renamed ?? path[0]!),
    }
  })
}
