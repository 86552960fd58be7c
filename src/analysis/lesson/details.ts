/** The machines in detail: one card for each host in cable order, with all its processes and their groups. */

import { cached } from '../../base/cached.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { CPU_OWNERS, Field, NIC_STATES } from '../../simulation/trace/fields.ts'
import { type EntityId, NONE } from '../../simulation/trace/record.ts'
import type { HostSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { count } from '../wording/numbers.ts'
import { ChipDraft, fillChips, isProcessStatus } from './chips.ts'
import type { Tone } from './figure.ts'
import type { Item, LessonModel, LessonNode, Row } from './model.ts'
import { recordsOf } from './records.ts'
import { Intervals, pushTo } from './sorted.ts'

/** With more machines, the inspector alone shows processors and interfaces. */
const MOST_WITH_HARDWARE = 5
const CPU_TONES = { idle: 'muted', off: 'muted', kernel: 'request', user: 'strong' } as const

function interfaceState(trace: Trace, host: HostSetup, prefix: number): readonly [string, Tone] {
  const state = NIC_STATES[trace.value(host.interface, Field.nicState, prefix) ?? 0] ?? 'quiet'
  if (state !== 'quiet')
    return [state.replace('-', ' '), state === 'sending' ? 'strong' : 'pending']
  const used = trace.value(host.interface, Field.buffersUsed, prefix) ?? 0
  return used > 0 ? [`${used} of ${count(host.buffers, 'buffer')}`, 'request'] : [state, 'muted']
}

function addHardware(trace: Trace, host: HostSetup, { chips }: ChipDraft): void {
  const always = { at: 0, end: NONE, tone: 'muted', durable: true } as const
  const processors = host.processors ?? [host.processor]
  for (const [i, where] of processors.entries()) {
    const text = processors.length > 1 ? `CPU ${i + 1}` : 'CPU'
    const stateAt = (prefix: number): readonly [string, Tone] => {
      const owner = CPU_OWNERS[trace.value(where, Field.cpuOwner, prefix) ?? 0] ?? 'idle'
      return [owner, CPU_TONES[owner]]
    }
    chips.push({ ...always, where, text, stateAt })
  }
  const stateAt = (prefix: number): readonly [string, Tone] => interfaceState(trace, host, prefix)
  chips.push({ ...always, where: host.interface, text: 'interface', stateAt })
  for (const { entity } of host.disks ?? [])
    chips.push({ ...always, where: entity, text: trace.localName(entity) })
}

/** A station has no processes, but counts its frames. */
function frameRows({ trace, setup }: LessonModel): Map<EntityId, Row> {
  const stations = setup.hosts.filter(({ station }) => station)
  const counts = new Map(stations.map(({ entity }) => [entity, { sent: 0, abandoned: 0 }]))
  const rows = new Map<EntityId, Row>()
  const record = (at: number, host: EntityId): void => {
    const { sent = 0, abandoned = 0 } = counts.get(host) ?? {}
    const row = rows.get(host) ?? { label: 'Frames', durable: true, history: [] }
    row.history.push({ at, chips: [`${sent} sent, ${abandoned} abandoned`], total: 1 })
    rows.set(host, row)
  }
  for (const { entity } of stations) record(0, entity)
  for (const { index, entity, outcome } of stations.length > 0
    ? recordsOf(trace, ['frameDone'])
    : []) {
    const own = counts.get(trace.parentOf(entity))
    if (!own || (outcome !== 'sent' && outcome !== 'abandoned')) continue
    own[outcome]++
    record(index, trace.parentOf(entity))
  }
  return rows
}

function cardsOf(model: LessonModel): Map<EntityId, LessonNode> {
  const parts = new Map<EntityId, LessonNode[]>()
  for (const node of model.cards) pushTo(parts, node.host, node)
  const frames = frameRows(model)
  const power = recordsOf(model.trace, ['crash', 'reboot'])
  const hosts = model.setup.networks
    ? model.setup.hosts
    : model.setup.hosts.toSorted((a, b) => a.metre - b.metre)
  return new Map(
    hosts.map(({ entity, name, metre, roleLabel }) => {
      const own = parts.get(entity)?.find(({ id }) => id === name)
      const outages = power
        .filter((record) => record.entity === entity)
        .map(({ index, type }) =>
          type === 'crash'
            ? ({ at: index, text: 'crashed', tone: 'loss', power: type } as const)
            : ({ at: index, text: 'restarted', tone: 'muted', power: type } as const),
        )
      // The chips show the states of processes and transactions.
      const adds = own?.statuses.some(({ text, power }) => !isProcessStatus(text) && !power)
      const rows = (parts.get(entity) ?? []).flatMap((part) =>
        part.rows.map((row) =>
          part === own ? row : { ...row, label: `${part.name}: ${row.label}` },
        ),
      )
      const node: LessonNode = {
        id: name,
        name,
        host: entity,
        metre,
        roles: own?.roles ?? [{ at: 0, text: roleLabel, tone: 'plain' }],
        statuses: own && adds ? own.statuses : outages,
        rows: [frames.get(entity) ?? [], rows].flat(),
      }
      return [entity, node]
    }),
  )
}

function build(model: LessonModel): LessonModel {
  const { trace, setup } = model
  const cards = cardsOf(model)
  const draft = new ChipDraft()
  for (const layer of ['processes', 'groups', 'transactions'] as const) draft.layers.add(layer)
  for (const { name, processes } of setup.hosts)
    for (const process of processes) draft.lasting.add(`${name}.${process}`)
  if (setup.hosts.length <= MOST_WITH_HARDWARE && !setup.protocol)
    for (const host of setup.hosts) if (!host.station) addHardware(trace, host, draft)
  fillChips(trace, draft, (where) => cards.get(trace.within(where as EntityId, EntityType.host)))
  const cardOf = (node: LessonNode): LessonNode => cards.get(node.host) ?? node
  const moved = (item: Item): Item => ({
    ...item,
    node: cardOf(item.node),
    arrivals: item.arrivals.map((arrival) => ({ ...arrival, to: cardOf(arrival.to) })),
  })
  return {
    ...model,
    isDetailed: true,
    cards: [...cards.values()],
    groups: model.groups
      .filter(
        ({ membership, members }) =>
          !membership && members.every(({ id, host }) => cards.get(host)?.id === id),
      )
      .map((group) => ({
        ...group,
        isAlike: true,
        members: group.members.map(cardOf).sort((a, b) => a.metre - b.metre),
      })),
    traffic: new Intervals(model.traffic.all.map(moved)),
  }
}

export const detailsOf = cached(build)
