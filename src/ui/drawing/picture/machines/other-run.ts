/** Draws one run's machines on cards that were sized for another, so that no action resizes them. */

import type { LessonModel, LessonNode } from '../../../../analysis/lesson/model.ts'
import { cached } from '../../../../base/cached.ts'
import { type NetworkSetup, networksOf } from '../../../../simulation/trace/networks.ts'
import type { Placement } from './placement.ts'
import type { Topology } from './topology-placement.ts'

/** A standard card has room for a status and this many rows, or else the rows that a protocol declares. */
const STANDARD_ROWS = 2

/** The machines of a run, without anything that depends on what happens in it. */
export const withStandardCards = cached((model: LessonModel): LessonModel => {
  const standardOf = ({ id, name, host, metre, roles, rows }: LessonNode): LessonNode => ({
    ...{ id, name, host, metre, roles },
    statuses: [{ at: 0, text: '–', tone: 'plain' }],
    rows: Array.from({ length: model.setup.protocol ? rows.length : STANDARD_ROWS }, () => ({
      label: '',
      durable: false,
      history: [],
    })),
  })
  const cards = model.cards.map(standardOf)
  const groups = model.groups
    .filter(({ membership }) => !membership)
    .map((group) => ({
      ...group,
      members: cards.filter(({ id }) => group.members.some((member) => member.id === id)),
    }))
  return { ...model, cards, lanes: cards, groups }
})

function cardsIn<T extends { readonly node: LessonNode }>(
  model: LessonModel,
  cards: readonly T[],
): T[] {
  const nodes = new Map((model.whole ?? model).cards.map((node) => [node.id, node]))
  return cards.map((card) => ({ ...card, node: nodes.get(card.node.id) ?? card.node }))
}

export const networkIn = ({ setup }: LessonModel, network: NetworkSetup): NetworkSetup =>
  networksOf(setup).find(({ name }) => name === network.name) ?? network

export function placementFor(model: LessonModel, placement: Placement): Placement {
  const cards = cardsIn(model, placement.cards)
  const outlines = placement.outlines.map(({ group, ...outline }) => {
    const own = (model.whole ?? model).groups.find(({ label }) => label === group.label)
    const members = cardsIn(
      model,
      group.members.map((node) => ({ node })),
    ).map(({ node }) => node)
    return { ...outline, group: { ...group, ...own, members } }
  })
  return { ...placement, cards, outlines }
}

export const topologyFor = (model: LessonModel, topology: Topology): Topology => ({
  ...topology,
  cards: cardsIn(model, topology.cards),
  networks: topology.networks.map((each) => ({
    ...each,
    network: each.network && networkIn(model, each.network),
  })),
})
