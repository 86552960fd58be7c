/**
 * Makes figures live. A figure's shapes are tied to the machines and messages that they stand for, and are changed so
 * that nothing crashed looks as if it ran and nothing lost as if it arrived.
 */

import { NS_PER_MS } from '../../base/time-units.ts'
import { isByHand } from '../../simulation/trace/calls.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type {
  Edge,
  Events,
  Figure,
  FigureSource,
  Gantt,
  GanttBar,
  Graph,
  Layers,
  Now,
  OfMachine,
} from './figure.ts'
import { nowAt } from './figure.ts'
import { type LiveMachine, type LiveMessage, LiveRun, machineAt } from './live.ts'
import type { LessonModel } from './model.ts'

/** Each costs a look at a later version of the figure, for every frame. */
const GOALS_MAX = 12

export function edgesOf(figure: Figure): readonly Edge[] {
  if (figure.type === 'events') return figure.messages
  if (figure.type === 'layers') return figure.arrows ?? []
  return ('edges' in figure && figure.edges) || []
}

/** The hosts that a figure of this model draws live. */
export function machinesInFigure(_model: LessonModel, figure: Figure): ReadonlySet<EntityId> {
  return new Set([...(figure.machines?.values() ?? [])].map(({ host }) => host))
}

/** The `at` of the message items that a figure of this model draws. */
export function messagesInFigure(_model: LessonModel, figure: Figure): ReadonlySet<RecordIndex> {
  return new Set(edgesOf(figure).flatMap(({ live }) => live?.item.at ?? []))
}

/** One figure at one instant. */
class Binding {
  readonly machines = new Map<string, LiveMachine>()
  readonly run: LiveRun
  readonly now: Now
  private readonly drawn = new Set<LiveMessage['arrival']>()

  constructor(run: LiveRun, now: Now) {
    this.run = run
    this.now = now
  }

  hostOf({ machine }: OfMachine, text = '', id = ''): EntityId | undefined {
    const { run } = this
    if (machine !== undefined) return run.hostIn(machine)
    return run.hostCalled(id) ?? run.hostIn(text) ?? run.hostIn(id)
  }

  bind(key: string, host: EntityId | undefined): LiveMachine | undefined {
    if (host === undefined) return undefined
    const machine = machineAt(this.run.model, host, this.now.prefix)
    this.machines.set(key, machine)
    return machine
  }

  /** "S1 leader" becomes "S1 crashed", and "CPU of A" becomes "CPU of A, crashed". */
  label(text: string, host: EntityId | undefined): string {
    if (host === undefined) return text
    const { name, failure } = machineAt(this.run.model, host, this.now.prefix)
    const isStale = failure === 'crashed' && this.run.isStatus(host, text.slice(name.length + 1))
    const changed = text === name || isStale ? `${name} ${failure}` : `${text}, ${failure}`
    const label = !failure || text.includes(failure) ? text : changed
    this.bind(label, host)
    return label
  }

  /** A lane spans the whole run, but a failure may have begun only after its events. A lesson's text says when. */
  lane(text: string, host: EntityId | undefined): string {
    const { model } = this.run
    const failure = host === undefined ? undefined : machineAt(model, host, this.now.prefix).failure
    if (!failure || !isByHand(model.setup.parameters ?? {})) return this.label(text, host)
    return this.label(text.includes(failure) ? text : `${text} (now ${failure})`, host)
  }

  row<T extends OfMachine & { readonly label?: string }>(row: T): T {
    return row.label ? { ...row, label: this.label(row.label, this.hostOf(row, row.label)) } : row
  }

  /** Only a heading that is a machine's name stands for it. */
  headings<T extends { readonly columns?: readonly string[] }>(figure: T): T {
    const columns = figure.columns?.map((text) => this.label(text, this.run.hostCalled(text)))
    return columns ? { ...figure, columns } : figure
  }

  /** `guess` chooses among the possible messages for an edge whose label names none of them. */
  edges(
    edges: readonly Edge[],
    keyOf = (end: string): string => end,
    guess = (edge: Edge, possible: readonly LiveMessage[]): LiveMessage | undefined =>
      edge.moving || edge.lost || edge.cut ? possible[0] : undefined,
  ): Edge[] {
    const { run, now } = this
    const find = (edge: Edge): LiveMessage | undefined => {
      const [from, to] = [edge.from, edge.to].map((end) => this.machines.get(keyOf(end))?.host)
      const { message } = edge
      if (typeof message === 'number' || message?.includes('/'))
        return run.messageCalled(message, to, now.prefix)
      if (from === undefined || to === undefined || from === to || edge.undirected) return undefined
      const possible = run
        .messagesLike(edge, from, to, now)
        .filter(({ arrival }) => !this.drawn.has(arrival))
      const called = possible.filter((each) => run.isNamedBy(each, edge))
      if (called.length > 0) return guess(edge, called) ?? called[0]
      return message === undefined ? guess(edge, possible) : undefined
    }
    // The last edge gets the latest message.
    const bound = edges.toReversed().map((edge) => {
      const live = find(edge)
      if (!live) return edge
      this.drawn.add(live.arrival)
      const { state } = live
      const lost = state === 'lost' || state === 'refused'
      return { ...edge, live, lost, cut: state === 'cut off', moving: state === 'in transit' }
    })
    return bound.reverse()
  }
}

/** The machines in a list such as "P1, P2", with those that have crashed marked. */
function listed(binding: Binding, list: string): string {
  const names = list.split(', ').map((name) => {
    const host = binding.run.hostIn(name)
    const isDown =
      host !== undefined && machineAt(binding.run.model, host, binding.now.prefix).failure
    const text = isDown === 'crashed' ? `${name} (crashed)` : name
    if (!binding.machines.has(text)) binding.bind(text, host)
    return text
  })
  return names.join(', ')
}

function liveGraph(binding: Binding, graph: Graph): Graph {
  const hasNotes = graph.nodes.some(({ note }) => note)
  const nodes = graph.nodes.map((node): Graph['nodes'][number] => {
    const { id, label = id, note, who } = node
    const machine = binding.bind(id, binding.hostOf(node, label, id))
    const own = who
      ? {
          ...node,
          who: who.map((each) => listed(binding, each)),
        }
      : node
    if (machine?.failure === 'crashed') {
      // What follows the name, or stands in its place, is the state that the crash has ended.
      const title = label.endsWith(machine.name) || label === id ? label : machine.name
      return { ...own, label: title, tone: 'loss', ...(hasNotes && { note: 'crashed' }) }
    }
    const names = note?.split(', ') ?? []
    const isList = note && names.every((name) => binding.run.hostCalled(name) !== undefined)
    return isList && !machine ? { ...own, note: listed(binding, note) } : own
  })
  return { ...graph, nodes, edges: binding.edges(graph.edges) }
}

function liveEvents(binding: Binding, figure: Events): Events {
  const { run } = binding
  const renamed = new Map(figure.lanes.map((lane) => [lane, binding.lane(lane, run.hostIn(lane))]))
  const laneOf = (lane: string): string => renamed.get(lane) ?? lane
  const events = figure.events.map((event) => ({ ...event, lane: laneOf(event.lane) }))
  const byId = new Map(events.map((event) => [event.id, event]))
  const messages = binding.edges(
    figure.messages.map((edge) => (byId.has(edge.to) ? edge : { ...edge, to: laneOf(edge.to) })),
    (end) => byId.get(end)?.lane ?? end,
    (edge, possible) => {
      const ms = byId.get(edge.from)?.at ?? Number.NaN
      // An arrow that ends at an event has arrived, and one that ends at a lane has not.
      const hasArrived = byId.has(edge.to) && !edge.lost && !edge.cut && !edge.moving
      const alike = possible.filter(({ state }) => (state === 'delivered') === hasArrived)
      const isThen = ({ item }: LiveMessage): boolean =>
        Math.abs(run.model.trace.time(item.at) - ms * NS_PER_MS) < 1
      return alike.find(isThen) ?? alike[0]
    },
  )
  return { ...figure, lanes: figure.lanes.map(laneOf), events, messages }
}

function liveLayers(binding: Binding, figure: Layers): Layers {
  const { run } = binding
  const columns = figure.columns.map((column) => {
    const { label = '', machine } = column
    const last = machine === undefined ? run.hostCalled(label.split(' ').at(-1) ?? '') : undefined
    const owner = binding.hostOf(column, label) ?? last
    const boxes = column.boxes.map((box) => {
      if (!box) return null
      const id = box.id ?? box.label
      const own = box.machine === undefined ? owner : undefined
      const { failure } = binding.bind(id, own ?? binding.hostOf(box, box.label, id)) ?? {}
      return failure === 'crashed' ? { ...box, note: '', tone: 'loss' as const } : box
    })
    return { ...column, boxes, ...(label && { label: binding.label(label, owner) }) }
  })
  return { ...figure, columns, ...(figure.arrows && { arrows: binding.edges(figure.arrows) }) }
}

/** A machine's bars end when it crashes, and a bar covers the time for which it is down. */
function liveGantt(binding: Binding, figure: Gantt): Gantt {
  const { trace, outages } = binding.run.model
  const rows = figure.rows.map((row) => {
    const host = binding.hostOf(row, row.label)
    let bars: readonly GanttBar[] = row.bars
    for (const { at, end } of outages.filter((each) => each.host === host)) {
      const [from, to] = [trace.time(at), end === NONE ? Number.POSITIVE_INFINITY : trace.time(end)]
      const isDrawn = bars.some((bar) => bar.from === from && bar.tone === 'loss')
      if (at >= binding.now.prefix || isDrawn) continue
      const before = bars.flatMap((bar) => {
        if (bar.from > from && bar.from < to) return bar.to > to ? { ...bar, from: to } : []
        return bar.from <= from && bar.to > from ? { ...bar, to: from } : bar
      })
      bars = [...before, { from, to, label: 'crashed', tone: 'loss' }]
    }
    return { ...binding.row(row), bars }
  })
  return { ...figure, rows }
}

function changesTo(figure: Figure, binding: Binding): object {
  const rowsOf = <T extends { readonly label?: string }>(rows: readonly T[]): T[] =>
    rows.map((row) => binding.row(row))
  const isDown = (key: string, host: EntityId | undefined): boolean =>
    binding.bind(key, host)?.failure === 'crashed'
  switch (figure.type) {
    case 'graph':
      return liveGraph(binding, figure)
    case 'events':
      return liveEvents(binding, figure)
    case 'layers':
      return liveLayers(binding, figure)
    case 'gantt':
      return liveGantt(binding, figure)
    case 'table':
    case 'slots':
      return binding.headings({ ...figure, rows: rowsOf<{ label?: string }>(figure.rows) })
    case 'bars':
      return { rows: rowsOf(figure.rows) }
    case 'plot':
      return { series: rowsOf(figure.series) }
    case 'space-time':
      return {
        stations: figure.stations.map((each) => ({
          ...each,
          label: binding.lane(each.label, binding.run.hostIn(each.label)),
        })),
      }
    case 'sets':
      return {
        members: figure.members.map((each) => {
          const host = binding.hostOf(each, each.label)
          if (host === undefined || !isDown(each.label, host)) return each
          const isStale = each.text && binding.run.isStatus(host, each.text)
          return { ...each, tone: 'loss', ...(isStale && { text: 'crashed' }) }
        }),
      }
    case 'ring': {
      const nodes = figure.nodes.map((each) =>
        isDown(each.id, binding.hostOf(each, each.label, each.id))
          ? { ...each, tone: 'loss' }
          : each,
      )
      return { nodes, ...(figure.edges && { edges: binding.edges(figure.edges) }) }
    }
    default:
      return figure
  }
}

const shareOf = ({ from, to }: Events, at: number): number => (at - from) / (to - from)

/**
 * Looks ahead to where each message in transit arrives, so that its arrow can grow towards that place. If the axis
 * is still to grow, the arrow must not point at an event that comes before the arrival.
 */
function goalsOf(figure: Events, after: (record: RecordIndex) => Figure): Map<Edge, number> {
  const goals = new Map<Edge, number>()
  for (const edge of figure.messages.filter(({ moving }) => moving).slice(0, GOALS_MAX)) {
    const arrival = edge.live?.arrival
    const later = arrival && !arrival.lost ? after(arrival.at) : undefined
    if (later?.type !== 'events') continue
    const to = later.messages.find(({ live }) => live?.arrival === arrival)?.to
    const at = later.events.find(({ id }) => id === to)?.at
    if (at !== undefined)
      goals.set(edge, Math.min(1, Math.max(shareOf(later, at), shareOf(figure, at))))
  }
  return goals
}

export function withLiveFigures(model: LessonModel): LessonModel {
  let run: LiveRun | undefined
  const bound = (source: FigureSource, now: Now): Figure => {
    run ??= new LiveRun(model)
    const [figure, binding] = [source(now), new Binding(run, now)]
    return { ...figure, ...changesTo(figure, binding), machines: binding.machines }
  }
  const live =
    (source: FigureSource): FigureSource =>
    (now) => {
      const figure = bound(source, now)
      const after = (record: RecordIndex): Figure =>
        bound(source, nowAt(record + 1, model.trace.time(record)))
      return figure.type === 'events' ? { ...figure, goals: goalsOf(figure, after) } : figure
    }
  return { ...model, figures: new Map([...model.figures].map(([name, its]) => [name, live(its)])) }
}
