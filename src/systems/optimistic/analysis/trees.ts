/** Draws concurrent versions: their page trees, and the pages that they have read and written. */
import type { Chip, Graph, Grid, LessonRecord, Slots } from '../../../analysis/api.ts'
import { FAN_OUT } from '../records.ts'
import { rangeName } from './descriptions.ts'

interface Copy {
  readonly value: number
  /** The seats sold when the page was first read. */
  readonly read: number | undefined
  readonly isWritten: boolean
}

export interface TreeState {
  readonly index: number
  readonly clerk: string
  readonly base: string
  readonly outcome: 'open' | 'committed' | 'aborted'
  /** By `first count`, the root first. */
  readonly copies: ReadonlyMap<string, Copy>
  /** The clerk whose copy each merged subtree is. */
  readonly merged: ReadonlyMap<string, string>
  /** The range on which validation failed. */
  readonly conflict?: string
}

const ROOT_TONES = { open: 'pending', committed: 'strong', aborted: 'loss' } as const
export const firstOf = (range: string): number => Number.parseInt(range, 10)
export const isLeaf = (range: string): boolean => range.endsWith(' 1')

function childrenOf(range: string, pages: number): string[] {
  const span = Number(range.split(' ')[1]) / FAN_OUT
  return Array.from(
    { length: span < 1 ? 0 : FAN_OUT },
    (_, i) => `${firstOf(range) + i * span} ${span}`,
  ).filter((child) => firstOf(child) < pages)
}

/** One range if these are adjacent, and otherwise their number of pages. */
function nameOfAll(ranges: readonly string[], pages: number): string {
  const endOf = (range: string): number =>
    Math.min(pages, firstOf(range) + Number(range.split(' ')[1]))
  const count = ranges.reduce((sum, range) => sum + endOf(range) - firstOf(range), 0)
  const first = firstOf(ranges[0] ?? '')
  return Math.max(...ranges.map(endOf)) - first === count
    ? rangeName(`${first} ${count}`)
    : `${count} other pages`
}

/** The base and its subtrees stand above. Each version has its own part of the width below, with pages in order. */
export function treeGraph(trees: readonly TreeState[], pages: number): Graph {
  let span = FAN_OUT
  while (span < pages) span *= FAN_OUT
  const shared = childrenOf(`0 ${span}`, pages)
  const base = trees[0]?.base ?? 'v0'
  const nodes: Graph['nodes'][number][] = [
    { id: base, label: `${base}, the base`, tone: 'strong', at: [0.5, 0] },
    ...shared.map((id, i) => ({
      id,
      label: rangeName(id),
      at: [(i + 0.5) / shared.length, 1] as const,
    })),
  ]
  const edges: Graph['edges'][number][] = shared.map((to) => ({ from: base, to }))
  for (const [side, { clerk, outcome, copies, merged, conflict }] of trees.entries()) {
    const width = 1 / Math.max(2, trees.length)
    const visit = (from: string, range: string, left: number, room: number, y: number): void => {
      const children = childrenOf(range, pages)
      const copied = children.filter((child) => copies.has(child))
      // A root points at the base's subtrees. What an index shares is one box beside its copies.
      const rest =
        from === clerk ? [] : children.filter((child) => !copies.has(child) && !merged.has(child))
      const share = room / (copied.length + Math.min(1, rest.length))
      if (rest.length > 0) {
        const id = `${from} shared`
        const at = [left + room - share / 2, y] as const
        nodes.push({ id, label: nameOfAll(rest, pages), note: `in ${base}`, tone: 'muted', at })
        edges.push({ from, to: id, tone: 'muted' })
      }
      for (const child of children) {
        const [copy, source] = [copies.get(child), merged.get(child)]
        if (source) edges.push({ from, to: `${source} ${child}`, label: 'merged', tone: 'reply' })
        else if (!copy && from === clerk) edges.push({ from, to: child, tone: 'muted' })
        if (!copy || source) continue
        const id = `${clerk} ${child}`
        const x = left + share * copied.indexOf(child)
        const label = isLeaf(child) ? rangeName(child) : `index of ${rangeName(child)}`
        nodes.push({
          id,
          label,
          ...(isLeaf(child) && { note: `${copy.value} sold` }),
          tone: child === conflict ? 'loss' : 'request',
          at: [x + share / 2, y],
        })
        edges.push({ from, to: id, tone: 'request' })
        visit(id, child, x, share, y + 1)
      }
    }
    nodes.push({
      id: clerk,
      label: `${clerk}’s version`,
      note: outcome,
      tone: ROOT_TONES[outcome],
      at: [(side + 0.5) * width, 2.4],
    })
    visit(clerk, `0 ${span}`, side * width, width, 3.5)
  }
  const ids = new Set(nodes.map(({ id }) => id))
  return { type: 'graph', nodes, edges: edges.filter(({ to }) => ids.has(to)) }
}

/** A row for the pages on which two committed versions have written the same count. */
function lostUpdates(trees: readonly TreeState[], leaves: readonly string[]): Slots['rows'] {
  const committed = trees.filter(({ outcome }) => outcome === 'committed')
  const cells = leaves.map((leaf): Chip | null => {
    const [first, second] = committed.map(({ copies }) => copies.get(leaf))
    const isLost =
      first?.isWritten &&
      second?.isWritten &&
      first.value === second.value &&
      first.read !== undefined &&
      first.read === second.read &&
      first.read !== first.value
    return isLost ? { text: `${first.value} sold`, tone: 'loss' } : null
  })
  const caption = { from: 0, to: leaves.length - 1, label: 'lost update', tone: 'loss' } as const
  return cells.some(Boolean) ? [{ label: 'Result', cells, captions: [caption] }] : []
}

/** Each version's read set and write set. */
export function accessSets(trees: readonly TreeState[]): Slots {
  const leaves = [
    ...new Set(trees.flatMap(({ copies }) => [...copies.keys()].filter(isLeaf))),
  ].sort((a, b) => firstOf(a) - firstOf(b))
  const loser = trees.find((tree) => tree.conflict)
  const winner = trees.find(({ outcome }) => outcome === 'committed')
  // Validation stops at the first conflicting page, but all of them are shown.
  const conflicts = (leaf: string): boolean =>
    leaf === loser?.conflict ||
    (loser?.copies.get(leaf)?.read !== undefined && !!winner?.copies.get(leaf)?.isWritten)
  const cell = (seats: number | undefined, tone: 'request' | 'strong' | 'loss'): Chip =>
    seats === undefined ? '' : { text: `${seats} sold`, tone }
  return {
    type: 'slots',
    columns: leaves.map(rangeName),
    rows: [
      ...trees.flatMap(({ clerk, copies, outcome }): Slots['rows'] => [
        {
          label: `${clerk} read`,
          cells: leaves.map((leaf) =>
            cell(
              copies.get(leaf)?.read,
              conflicts(leaf) && outcome === 'aborted' ? 'loss' : 'request',
            ),
          ),
        },
        {
          label: `${clerk} wrote`,
          cells: leaves.map((leaf) => {
            const copy = copies.get(leaf)
            return cell(
              copy?.isWritten ? copy.value : undefined,
              conflicts(leaf) && outcome === 'committed' ? 'loss' : 'strong',
            )
          }),
          captions:
            leaves.length === 0
              ? []
              : [
                  {
                    from: 0,
                    to: leaves.length - 1,
                    label: `${clerk}: ${outcome}`,
                    tone: outcome === 'aborted' ? 'loss' : 'plain',
                  },
                ],
        },
      ]),
      ...lostUpdates(trees, leaves),
    ],
  }
}

/** Every page of the file, with the clerks that have written it. */
export function pageGrid(trees: readonly TreeState[], pages: number): Grid {
  const cells = Array.from({ length: pages }, (_, page): Chip => {
    const clerks = trees.filter(({ copies }) => copies.get(`${page} 1`)?.isWritten)
    if (clerks.length === 0) return { text: `p${page}`, tone: 'muted' }
    const text = `p${page}: ${clerks.map(({ clerk }) => clerk).join(', ')}`
    return {
      text,
      tone: clerks.length > 1 ? 'loss' : clerks[0] === trees[0] ? 'strong' : 'request',
    }
  })
  return { type: 'grid', columns: Math.ceil(Math.sqrt(pages)), cells }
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
  const [first, count, flags = '', seats] = record.pages.split(' ')
  const range = `${first} ${count}`
  if (type === 'treeConflict') return { ...tree, index, conflict: range, outcome: 'aborted' }
  if (type === 'treeMerged')
    return { ...tree, index, merged: new Map(tree.merged).set(range, successor) }
  const value = Number(seats)
  const read = tree.copies.get(range)?.read ?? (flags.includes('R') ? value : undefined)
  const copy = { value, read, isWritten: flags.includes('W') }
  return { ...tree, index, copies: new Map(tree.copies).set(range, copy) }
}
