/** Builds the Lesson view's model from a finished run and the descriptions that apply to it. */

import { atOnce, type Parts } from '../../base/parts.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { RULES_FIGURE } from '../../simulation/trace/run-rules.ts'
import type { Work } from '../../simulation/trace/work.ts'
import { rulesAt } from '../rules/figure.ts'
import { hasNumbers, replaceTransactionIds } from '../wording/transaction-names.ts'
import { bySending } from './by-sending.ts'
import { fillChips } from './chips.ts'
import type { DeclaredBar } from './declared-bar.ts'
import { addDefaults, partitionsOf, splitLocalLanes } from './defaults.ts'
import type { Arrival, Lesson, LessonDescription, LessonRun } from './description.ts'
import { Draft, type DraftItem, lessonFor } from './draft.ts'
import { eventSentences } from './events.ts'
import { withRequests, withWaits } from './exchanges.ts'
import { withLiveFigures } from './figure-entities.ts'
import { ganttOf } from './gantt.ts'
import type { Group, Item, LessonModel, LessonNode, Outage } from './model.ts'
import { Nodes } from './nodes.ts'
import { foldRepeats } from './repeats.ts'
import { byRecord, Intervals } from './sorted.ts'
import { spaceTimeOf } from './space-time.ts'
import { acrossSites } from './two-sites.ts'
import { collectWork } from './work.ts'

function outagesOf(lesson: Lesson): Outage[] {
  const reboots = lesson.records('reboot')
  return lesson.records('crash').map(({ entity, index }) => ({
    host: entity,
    at: index,
    end: reboots.find((reboot) => reboot.entity === entity && reboot.index > index)?.index ?? NONE,
  }))
}

function fillCards(draft: Draft, nodes: Nodes, outages: readonly Outage[]): void {
  const isDown = (node: LessonNode, record: RecordIndex): boolean =>
    outages.some(({ host, at, end }) => host === node.host && at <= record && record < end)
  for (const role of draft.roles.sort(byRecord))
    (nodes.find(role.where, 'lane') ?? nodes.find(role.where, 'card'))?.roles.push(role)
  for (const status of draft.statuses) {
    const node = nodes.find(status.where, 'card')
    if (node && !isDown(node, status.at)) node.statuses.push(status)
  }
  for (const each of draft.offered) {
    const node = nodes.find(each.where, 'card')
    if (node) node.offered = [...(node.offered ?? []), each]
  }
  for (const state of draft.rows) {
    const { where, label, durable = false, capacity } = state
    const node = nodes.find(where, 'card')
    if (!node || (!durable && isDown(node, state.at))) continue
    node.stageRows ??= []
    const rows = state.stageOnly ? node.stageRows : node.rows
    const row = rows.find((each) => each.label === label)
    if (row) row.history.push(state)
    else rows.push({ label, durable, capacity, history: [state] })
  }
  for (const { host, statuses, rows: cardRows, stageRows = [] } of nodes.all) {
    const rows = [...cardRows, ...stageRows]
    for (const { at, end } of outages.filter((outage) => outage.host === host)) {
      statuses.unshift(
        { at, text: 'crashed', tone: 'loss', power: 'crash' },
        { at: end, text: 'restarted', tone: 'muted', power: 'reboot' },
      )
      for (const row of rows)
        if (!row.durable && row.history.some((state) => state.at < at))
          row.history.push({ at, chips: [], total: 0 })
    }
    const sorted = statuses.splice(0).sort(byRecord)
    for (const status of sorted)
      if (
        (['text', 'tone', 'alias'] as const).some((key) => status[key] !== statuses.at(-1)?.[key])
      )
        statuses.push(status)
    for (const row of rows) row.history.sort(byRecord)
  }
}

type Find = (where: DraftItem['where']) => LessonNode | undefined

/** Undefined if the item has no place in the picture. */
function resolveItem(
  { trace }: LessonRun,
  item: DraftItem,
  find: Find,
  outages: readonly Outage[],
): Item | undefined {
  const node = find(item.where)
  if (!node || item.at === NONE) return undefined
  const arrivals: Arrival<LessonNode>[] = []
  // A frame that the user holds has neither arrived nor been lost.
  const held: LessonNode[] = []
  let end = item.end ?? item.at
  for (const arrival of item.arrivals ?? []) {
    const to = find(arrival.to)
    if (!to || to === node) continue
    if (arrival.lost === 'held') held.push(to)
    else {
      arrivals.push({ ...arrival, to })
      end = Math.max(end, arrival.at)
    }
  }
  if (item.arrivals?.length && arrivals.length + held.length === 0) return undefined
  if (item.type === 'span' && !item.durable)
    end = Math.min(
      end,
      outages.find(({ host, at }) => host === node.host && at > item.at)?.at ?? NONE,
    )
  const via = item.via?.flatMap((where) => find(where) ?? []) ?? []
  const underWayTo = held[0] ? held : item.underWayTo?.flatMap((where) => find(where) ?? [])
  const entity = trace.entity(item.at)
  // Items have many shapes, which a spread copies far more slowly.
  return Object.assign({}, item, { node, arrivals, via, underWayTo, end, entity })
}

const resolve = (
  run: LessonRun,
  drafts: readonly DraftItem[],
  find: Find,
  outages: readonly Outage[],
): Item[] =>
  drafts.map((item) => resolveItem(run, item, find, outages)).filter((item) => item !== undefined)

function lanesOf(
  { trace }: LessonRun,
  nodes: Nodes,
  items: readonly Item[],
  outages: readonly Outage[],
): LessonNode[] {
  const used = new Set(items.map(({ node }) => node))
  for (const { arrivals } of items) for (const { to } of arrivals) used.add(to)
  const isDisk = ({ id }: LessonNode): boolean => trace.typeOf(trace.find(id)) === EntityType.disk
  for (const { host } of outages) {
    const node = nodes.find(host, 'lane')
    const own = [...used].filter((each) => each.host === host)
    // On the lane of its only disk, a machine's crash would seem to be the disk's.
    if (node && own.length <= 1 && own.every(isDisk)) used.add(node)
  }
  return nodes.all.filter(
    (node) =>
      nodes.has(node, 'lane') && (used.size === 0 || used.has(node) || nodes.keepsLane(node)),
  )
}

function outageItems(
  { trace, setup }: LessonRun,
  lanes: readonly LessonNode[],
  outages: readonly Outage[],
): Item[] {
  return outages.flatMap(({ host, at, end }) =>
    lanes
      .filter((node) => node.host === host)
      .flatMap((node): Item[] => {
        const down: Item = {
          type: 'span',
          at,
          end,
          node,
          label: 'crashed',
          power: 'crash',
          tone: 'loss',
          entity: host,
          arrivals: [],
        }
        if (end === NONE) return [down]
        const restart: Item = { ...down, type: 'mark', at: end, label: 'restart', power: 'reboot' }
        // A protocol's node can reboot without any time down.
        const isInstant = setup.protocol && trace.time(at) === trace.time(end)
        return isInstant ? [restart] : [down, { ...restart, tone: 'plain' }]
      }),
  )
}

function overviewOf(
  { trace }: LessonRun,
  summaries: readonly Item[],
  all: readonly Item[],
): LessonModel['overview'] {
  if (summaries.length === 0) return undefined
  return new Intervals([
    ...all.filter(({ type }) => type !== 'message'),
    ...bySending(trace, summaries).map((item) => ({ ...item, isSummary: true })),
  ])
}

/** A card is inside one outline only: the first that claims it. */
function groupsOf(draft: Draft, nodes: Nodes): Group[] {
  const taken = new Set<LessonNode>()
  return draft.groups.flatMap((group) => {
    const wanted = new Set(group.members.map((where) => nodes.find(where, 'card')))
    const members = nodes.all.filter((node) => wanted.has(node))
    if (members.length === 0 || members.some((node) => taken.has(node))) return []
    for (const node of members) taken.add(node)
    return [{ ...group, members }]
  })
}

function numberTransactions({ trace }: LessonRun, draft: Draft): void {
  if (!hasNumbers(trace)) return
  const { items, rows, statuses, phases, events, figures } = draft
  Object.assign(draft, replaceTransactionIds(trace, { items, rows, statuses, phases }))
  for (const [at, text] of events) events.set(at, replaceTransactionIds(trace, text))
  for (const [name, source] of figures)
    figures.set(name, (now) => replaceTransactionIds(trace, source(now)))
}

/** The hidden messages at whose records a decision is stated. A description may have drawn one itself. */
function decidedAmong({ hiddenMessages, items }: Draft, model: LessonModel): DraftItem[] {
  if (hiddenMessages.size === 0) return []
  const drawn = new Set(items.flatMap(({ type, at }) => (type === 'message' ? at : [])))
  const records = new Set(model.work().decisions.map(({ at }) => at))
  return [...records].flatMap((at) => (!drawn.has(at) && hiddenMessages.get(at)?.()) || [])
}

function builtInFigures(
  run: LessonRun,
  lanes: readonly LessonNode[],
  items: readonly Item[],
  model: () => LessonModel,
): LessonModel['figures'] {
  const figures = new Map([['gantt', ganttOf(run.trace, lanes, items)]])
  if (run.setup.rules)
    figures.set(RULES_FIGURE, ({ prefix }) => ({ title: 'Rules', ...rulesAt(model(), prefix) }))
  const hasOneCable = !run.setup.networks && !run.setup.protocol
  return hasOneCable ? figures.set('space-time', spaceTimeOf(run)) : figures
}

const leavesMachine = ({ node, arrivals, underWayTo = [] }: Item): boolean =>
  underWayTo.length > 0 || arrivals.some(({ to }) => to.host !== node.host)

/** The Timeline of a busy run shows its bars much further back than its messages. */
const recentItems = ({ since = 0, setup }: LessonRun, { items }: Draft): DraftItem[] =>
  items.filter(({ type, at, end = at }) => end >= since || (setup.otherUsers && type !== 'message'))

export const buildLessonModel = (
  run: LessonRun,
  descriptions: readonly LessonDescription[],
): LessonModel => atOnce(buildInParts(run, descriptions))

export function* buildInParts(
  run: LessonRun,
  descriptions: readonly LessonDescription[],
): Parts<LessonModel> {
  const draft = new Draft()
  const lesson = lessonFor(run, draft)
  yield
  for (const describe of descriptions) {
    const parts = describe(lesson)
    if (typeof parts === 'object') yield* parts
    yield
  }
  const added = [draft.nodes, draft.items, draft.rules, draft.rows, draft.statuses]
  if (added.every(({ length }) => length === 0)) splitLocalLanes(lesson)
  addDefaults(lesson, draft)
  numberTransactions(run, draft)
  yield
  return modelOf(run, lesson, draft)
}

function modelOf(run: LessonRun, lesson: Lesson, draft: Draft): LessonModel {
  const cuts = partitionsOf(lesson)
  const partitions = draft.stage?.secondSite ? acrossSites(cuts, run.setup) : cuts
  const outages = outagesOf(lesson)
  const nodes = new Nodes(run, draft.nodes)
  fillCards(draft, nodes, outages)
  fillChips(run.trace, draft.occupants, (where) => nodes.find(where, 'card'))
  const cards = nodes.all.filter((node) => nodes.has(node, 'card'))
  const { since = 0 } = run
  const recent = recentItems(run, draft)
  const laneOf: Find = (where) => nodes.find(where, 'lane')
  const described = resolve(run, recent, laneOf, outages)
  const lanes = lanesOf(run, nodes, described, outages)
  const takes = draft.takes.map((take) => ({ ...take, node: nodes.find(take.where, 'lane') }))
  const sorted = [...described, ...outageItems(run, lanes, outages)].sort(byRecord)
  const all = withWaits(run.trace, withRequests(run.trace, sorted), takes.sort(byRecord), outages)
  const phases = draft.phases.sort(byRecord)
  const items = draft.omitted.has('repeats') ? all : foldRepeats(all, { barriers: phases })
  const unfolded = new Intervals(all)
  const messages = recent.filter(({ type }) => type === 'message')
  const traffic = resolve(run, messages, (where) => nodes.find(where, 'card'), outages)
  const sentences = eventSentences(run.trace, items, cards, draft.events)
  let bars: DeclaredBar[] | undefined
  let work: Work | undefined
  let decided: Item[] | undefined
  const model: LessonModel = withLiveFigures({
    bars: () => (bars ??= draft.bars.flatMap((declare) => declare())),
    work: () => (work ??= replaceTransactionIds(run.trace, collectWork(model, draft.work))),
    trace: run.trace,
    setup: run.setup,
    ...(run.inputs && { inputs: run.inputs }),
    ...{ since, cards, lanes },
    phases,
    partitions,
    outages,
    sentences,
    notes: draft.events,
    topics: draft.topics,
    levels: draft.levels,
    values: draft.values,
    groups: groupsOf(draft, nodes),
    processGroups: draft.processGroups,
    transactionNames: draft.transactionNames,
    items: items === all ? unfolded : new Intervals(items),
    unfolded,
    packets: () => lesson.packets,
    decidedMessages: () =>
      (decided ??= resolve(run, decidedAmong(draft, model), laneOf, outages).filter((item) =>
        [item.node, ...item.arrivals.map(({ to }) => to)].every((node) => lanes.includes(node)),
      )),
    overview: overviewOf(run, resolve(run, draft.summaries, laneOf, outages), all),
    sections: draft.sections.sort(byRecord),
    traffic: new Intervals(traffic.filter(leavesMachine)),
    events: [...sentences.keys()].filter((at) => at >= since).sort((a, b) => a - b),
    figures: new Map([...builtInFigures(run, lanes, all, () => model), ...draft.figures]),
    stage: draft.stage ?? run.setup.stage,
    phrases: draft.phrases,
    defaultFigure: draft.defaultFigure,
  })
  return model
}
