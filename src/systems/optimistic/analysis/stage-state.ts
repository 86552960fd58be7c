/** What the stage draws: each clerk's read and write sets, and the same pages in the newest version. */
import type { Chip, EntityId, Lesson, Tone } from '../../../analysis/api.ts'
import { countWhile, isRunByHand } from '../../../analysis/api.ts'
import { linksOf } from './links.ts'
import { firstOf, isLeaf, type TreeState } from './trees.ts'

type Histories = ReadonlyMap<EntityId, readonly TreeState[]>
/** The seats sold, by page. A page that was never written has none. */
type Contents = ReadonlyMap<string, number>

const OUTCOMES: Record<TreeState['outcome'], Chip> = {
  open: 'private version',
  committed: { text: 'committed', tone: 'reply' },
  aborted: { text: 'aborted', tone: 'loss' },
}
const ON_STAGE = { stageOnly: true }

const pageChip = (leaf: string, seats: number, tone: Tone): Chip => ({
  text: `p${firstOf(leaf)} = ${seats}`,
  tone,
})
const leavesOf = (tree: TreeState | undefined) =>
  [...(tree?.copies ?? [])].filter(([range]) => isLeaf(range))

export function describeSets(lesson: Lesson, histories: Histories): void {
  // A user's transaction may never reach the server, and must not show the sets of the one before it.
  if (isRunByHand(lesson))
    for (const { index, entity } of lesson.records('bookingBegun'))
      for (const row of ['Outcome', 'Read set', 'Write set'])
        lesson.row(index, entity, row, [], ON_STAGE)
  for (const { index, entity, outcome } of lesson.records('bookingEnded'))
    if (outcome === 'failed' || outcome === 'unknown')
      lesson.row(
        index,
        entity,
        'Outcome',
        [{ text: `outcome: ${outcome}`, tone: 'loss' }],
        ON_STAGE,
      )
  for (const [clerk, history] of histories)
    for (const tree of [undefined, ...history]) {
      const reads = leavesOf(tree).flatMap(([leaf, { read }]) =>
        read === undefined
          ? []
          : pageChip(leaf, read, leaf === tree?.conflict ? 'loss' : 'request'),
      )
      const writes = leavesOf(tree).flatMap(([leaf, { value, isWritten }]) =>
        isWritten ? pageChip(leaf, value, 'group') : '',
      )
      if (tree) lesson.row(tree, clerk, 'Outcome', [OUTCOMES[tree.outcome]], ON_STAGE)
      lesson.row(tree ?? 0, clerk, 'Read set', reads, ON_STAGE)
      lesson.row(tree ?? 0, clerk, 'Write set', writes, ON_STAGE)
    }
}

/** A version has its clerk's writes, over the contents of the version that it succeeds. */
export function describeNewestVersion(lesson: Lesson, histories: Histories): void {
  const versions = new Map<number, Contents>([[0, new Map()]])
  const predecessors = new Map(linksOf(lesson).map(({ successor, block }) => [successor, block]))
  let newest: Contents = new Map()
  for (const server of lesson.processes('tree-server'))
    lesson.row(0, server, 'Newest', [], ON_STAGE)
  for (const record of lesson.records('treeFlagged', 'treeCommitted')) {
    const leavesNow = (history: readonly TreeState[] = []) =>
      leavesOf(history[countWhile(history, ({ index }) => index <= record.index) - 1])
    if (record.type === 'treeCommitted') {
      const contents = new Map(versions.get(predecessors.get(record.root) ?? -1) ?? newest)
      for (const [leaf, { value, isWritten }] of leavesNow(histories.get(record.client)))
        if (isWritten) contents.set(leaf, value)
      versions.set(record.root, contents)
      newest = contents
    }
    // A user's earlier writes stay in view.
    const used = new Set([
      ...(isRunByHand(lesson) ? newest.keys() : []),
      ...[...histories.values()].flatMap((each) => leavesNow(each).map(([leaf]) => leaf)),
    ])
    const chips = [...used].map((leaf) =>
      pageChip(leaf, newest.get(leaf) ?? 0, newest.has(leaf) ? 'group' : 'plain'),
    )
    lesson.row(record, record.host, 'Newest', chips, ON_STAGE)
  }
}
