/** What the stage draws: each clerk's read and write sets, and the same pages in the newest version. */
import type { Chip, EntityId, Lesson, Tone } from '../../../analysis/api.ts'
import { countWhile, hostName, isRunByHand, servedExchanges } from '../../../analysis/api.ts'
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
const LINK_REQUESTS: readonly string[] = ['test-and-set', 'set successor']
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

const leavesAt = (history: readonly TreeState[], at: number) =>
  leavesOf(history[countWhile(history, ({ index }) => index <= at) - 1])

/** By root block, in the order of their links. A version has its clerk's writes, over the contents of the version that it succeeds. */
function versionsOf(lesson: Lesson, histories: Histories): Map<number, Contents> {
  const { trace, packets } = lesson
  const served = servedExchanges(lesson)
  const byClerk = new Map([...histories].map(([clerk, all]) => [hostName(trace, clerk), all]))
  const requests = packets.filter(({ code, isReply }) => !isReply && LINK_REQUESTS.includes(code))
  const firstRequests = new Map(requests.toReversed().map((each) => [Number(each.text), each]))
  const versions = new Map<number, Contents>([[0, new Map()]])
  for (const { block, successor } of linksOf(lesson)) {
    const request = firstRequests.get(successor)
    if (!request) continue
    const clerk = hostName(trace, served({ entity: request.from, index: request.sent }))
    const contents = new Map(versions.get(block))
    for (const [leaf, { value, isWritten }] of leavesAt(byClerk.get(clerk) ?? [], request.sent))
      if (isWritten) contents.set(leaf, value)
    versions.set(successor, contents)
  }
  return versions
}

/** If a reply is lost, the server may hear of v2's commit before v1's. The newest version is then still v2. */
export function describeNewestVersion(lesson: Lesson, histories: Histories): void {
  const versions = versionsOf(lesson, histories)
  const roots = [...versions.keys()]
  let place = 0
  for (const server of lesson.processes('tree-server'))
    lesson.row(0, server, 'Newest', [], ON_STAGE)
  for (const record of lesson.records('treeFlagged', 'treeCommitted')) {
    if (record.type === 'treeCommitted') place = Math.max(place, roots.indexOf(record.root))
    const newest = versions.get(roots[place] as number) as Contents
    // A user's earlier writes stay in view.
    const used = new Set([
      ...(isRunByHand(lesson) ? newest.keys() : []),
      ...[...histories.values()].flatMap((each) =>
        leavesAt(each, record.index).map(([leaf]) => leaf),
      ),
    ])
    const chips = [...used].map((leaf) =>
      pageChip(leaf, newest.get(leaf) ?? 0, newest.has(leaf) ? 'group' : 'plain'),
    )
    lesson.row(record, record.host, 'Newest', chips, ON_STAGE)
  }
}
