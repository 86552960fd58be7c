import type { LessonNode, Row } from './model.ts'

/** A machine's state of this name. The stage's own row comes before the card's. */
export const rowOf = (node: LessonNode, name: string): Row | undefined =>
  [...(node.stageRows ?? []), ...node.rows].find(({ label }) => label === name)
