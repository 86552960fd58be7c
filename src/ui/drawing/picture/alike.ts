/** Finds machines that can share an outline or a lane when space is short. */
import type { LessonNode } from '../../../analysis/lesson/model.ts'
import { pushTo } from '../../../analysis/lesson/sorted.ts'

type Named = Pick<LessonNode, 'name'>

const stem = ({ name }: Named): string => name.replace(/\d+/g, '')

export function alikeSets(nodes: readonly LessonNode[]): LessonNode[][] {
  const sets = new Map<string, LessonNode[]>()
  for (const node of nodes)
    pushTo(sets, `${stem(node)} ${node.roles.findLast(({ at }) => at === 0)?.text}`, node)
  return [...sets.values()]
}

/** `P1–P8` if no number is skipped, otherwise `P1 +6`. */
export function rangeName(nodes: readonly Named[]): string {
  const [first] = nodes
  if (!first || nodes.length === 1) return first?.name ?? ''
  const number = ({ name }: Named): number => Number(/\d+/.exec(name)?.[0])
  const isRange = nodes.every(
    (node, i) => stem(node) === stem(first) && number(node) === number(first) + i,
  )
  return isRange ? `${first.name}–${nodes.at(-1)?.name}` : `${first.name} +${nodes.length - 1}`
}
