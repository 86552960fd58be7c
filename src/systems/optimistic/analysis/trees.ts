/** Draws the page trees of the two most recently active versions. */
import type { LessonRecord } from '../../../analysis/lesson/description.ts'
import type { Graph, Tone } from '../../../analysis/lesson/figure.ts'
import { FAN_OUT } from '../records.ts'
import { rangeName } from './descriptions.ts'

export interface TreeState {
  readonly index: number
  readonly clerk: string
  readonly base: string
  readonly outcome: 'open' | 'committed' | 'aborted'
  /** By `first count`, the root first. */
  readonly copies: ReadonlyMap<string, { note: string; tone: Tone }>
  /** The clerk whose copy each merged subtree is. */
  readonly merged: ReadonlyMap<string, string>
}

const ROOT_TONES = { open: 'pending', committed: 'strong', aborted: 'loss' } as const

/** The first version, before any clerk has copied it. */
function initialGraph(pages: number): Graph {
  let span = FAN_OUT
  while (span * FAN_OUT < pages) span *= FAN_OUT
  const ranges = Array.from({ length: Math.ceil(pages / span) }, (_, i) => `${i * span} ${span}`)
  return {
    type: 'graph',
    layout: 'down',
    nodes: [
      { id: 'v0', label: 'v0', note: 'committed', tone: 'strong' },
      ...ranges.map((id) => ({ id, label: rangeName(id), note: '0 sold' })),
    ],
    edges: ranges.map((to) => ({ from: 'v0', to })),
  }
}

export function treeGraph(trees: readonly TreeState[], pages: number): Graph {
  if (trees.length === 0) return initialGraph(pages)
  const nodes = new Map<string, Graph['nodes'][number]>()
  const edges: Graph['edges'][number][] = []
  for (const { clerk, base, outcome, copies, merged } of trees) {
    const visit = (from: string, range: string): void => {
      const [first = 0, count = 1] = range.split(' ').map(Number)
      for (
        let at = first;
        count > 1 && at < Math.min(pages, first + count);
        at += count / FAN_OUT
      ) {
        const child = `${at} ${count / FAN_OUT}`
        const [copy, source] = [copies.get(child), merged.get(child)]
        // Shared subtrees are drawn only below the root.
        if (!copy && !source && from !== clerk) continue
        const id = `${copy ? clerk : (source ?? base)} ${child}`
        if (copy || !nodes.has(id))
          nodes.set(id, {
            id,
            label: rangeName(child),
            ...(copy ?? { note: source ? `from ${source}` : `in ${base}`, tone: 'muted' }),
          })
        edges.push({
          from,
          to: id,
          ...(source ? { label: 'merged', tone: 'reply' } : { tone: copy ? 'plain' : 'muted' }),
        })
        if (copy) visit(id, child)
      }
    }
    nodes.set(clerk, {
      id: clerk,
      label: `${clerk}’s version`,
      note: `${outcome}, base ${base}`,
      tone: ROOT_TONES[outcome],
    })
    const [root] = copies.keys()
    if (root) visit(clerk, root)
  }
  return { type: 'graph', layout: 'down', nodes: [...nodes.values()], edges }
}

/** The state after a record about this version. */
export function advance(
  tree: TreeState,
  record: LessonRecord<
    'treeFlagged' | 'treeMerged' | 'treeConflict' | 'treeOvertaken' | 'treeCommitted'
  >,
  successor: string,
): TreeState {
  const { type, index } = record
  if (type === 'treeOvertaken') return { ...tree, index }
  if (type === 'treeCommitted') return { ...tree, index, outcome: 'committed' }
  const [first, count, flags = '', value] = record.pages.split(' ')
  const range = `${first} ${count}`
  const withCopy = (note: string, tone: Tone): TreeState => ({
    ...tree,
    index,
    copies: new Map(tree.copies).set(range, { note, tone }),
  })
  if (type === 'treeFlagged')
    return withCopy(
      count === '1' ? `${value} sold · ${flags.slice(1)}` : `copy · ${flags.slice(1)}`,
      'plain',
    )
  if (type === 'treeConflict') return { ...withCopy('conflict', 'loss'), outcome: 'aborted' }
  return { ...tree, index, merged: new Map(tree.merged).set(range, successor) }
}
