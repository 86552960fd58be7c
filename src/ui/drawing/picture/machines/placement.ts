/**
 * Places cards along one network. Their order and widths follow from the machines and the picture's width, and only
 * their heights from what they hold, so that a machine is found in the same place at every step and in every run.
 */
import type { Group, LessonModel, LessonNode } from '../../../../analysis/lesson/model.ts'
import { bisect } from '../../../../base/search.ts'
import { alikeSets, rangeName } from '../alike.ts'
import type { Box, Point } from '../sketch.ts'
import { textWidth } from '../text.ts'
import type { Card } from './card.ts'
import {
  type Form,
  fullHeight,
  hasState,
  LOWEST_CARD,
  leastWidth,
  TILE,
  WRAP,
} from './card-size.ts'
import { FOOTER, needsFooter } from './footer.ts'

export interface PlacedCard extends Card {
  /** Its drop cable runs from `port` to `tap` on the network. */
  readonly port: Point
  readonly tap: Point
}
export interface Placement {
  readonly cards: readonly PlacedCard[]
  readonly outlines: readonly {
    readonly group: Group
    readonly box: Box
    readonly isFramed: boolean
  }[]
  /** Absent if the network is not drawn. */
  readonly bus: Box | undefined
  readonly height: number
  /** Whether every card has all the room that it wants. */
  readonly isWhole: boolean
}
export interface Room {
  readonly width: number
  readonly height: number
  readonly network: 'bus' | 'ring' | 'none'
  /** The machines have the picture to themselves. */
  readonly fills: boolean
}

interface Block {
  readonly group?: Group
  readonly members: readonly LessonNode[]
  readonly form: Form
  readonly columns: number
  readonly width: number
}
/** The blocks above the network, and those below it if there are any. */
type Shelves = readonly (readonly Block[])[]

const MARGIN = 12
const GAP = 8
const HEADING = 23
const THICKNESS = { bus: 8, ring: 20, none: 0 }
/** From a card to the network: room for a message that waits. */
export const DROP = 28
const WIDEST: Readonly<Record<Form, number>> = { card: 280, tile: 130, name: 90, dot: 24 }
/** Spare width goes first to these widths, so that cards get more of it than tiles. */
const ENOUGH = { card: 200, tile: 80, name: 0, dot: 0 }
/** The usual limit of the band. It chooses the arrangement, since the actual limit changes with the figure below. */
const BAND = 270
const USUAL_CARD = 84

const insetOf = (form: Form): number => (form === 'dot' ? 3 : 6)
const rowsOf = ({ members, columns }: Block): number => Math.ceil(members.length / columns)
const isFramed = (block: Block): boolean =>
  block.group !== undefined && (rowsOf(block) > 1 || !(block.group.pool || block.group.isAlike))
const paddingOf = (block: Block): number => (isFramed(block) ? 6 : 0)
const cardWidthOf = (block: Block): number =>
  (block.width - 2 * paddingOf(block) + insetOf(block.form)) / block.columns - insetOf(block.form)

function setsOf({ cards, groups }: LessonModel): Pick<Block, 'group' | 'members'>[] {
  const grouped = new Set(groups.flatMap(({ members }) => members))
  const loose = cards.filter((node) => !grouped.has(node))
  const alike = cards.length > 6 ? alikeSets(loose).filter((set) => set.length > 3) : []
  const all: Group[] = [
    ...groups,
    ...alike.map((members) => ({ label: rangeName(members), members, isAlike: true })),
  ]
  const groupOf = new Map(all.flatMap((group) => group.members.map((node) => [node, group])))
  return cards.flatMap((node): Pick<Block, 'group' | 'members'>[] => {
    const group = groupOf.get(node)
    if (!group) return [{ members: [node] }]
    return group.members[0] === node ? [{ group, members: group.members }] : []
  })
}

/** Similar machines count together, since a fault may keep one of them from getting any state. */
export const statefulOf = ({ cards }: LessonModel): Set<LessonNode> =>
  new Set(
    alikeSets(cards)
      .filter((set) => set.some(hasState))
      .flat(),
  )

function blockOf(set: Pick<Block, 'group' | 'members'>, form: Form, rows: number): Block {
  const columns = Math.ceil(set.members.length / rows)
  const block = { ...set, form, columns, width: 0 }
  const card = Math.max(...set.members.map((node) => leastWidth(node, form)))
  const cards = columns * (card + insetOf(form)) - insetOf(form) + 2 * paddingOf(block)
  return { ...block, width: Math.max(cards, set.group ? textWidth(set.group.label, 11) + 20 : 0) }
}

const widthOf = (shelf: readonly Block[]): number =>
  shelf.reduce((sum, { width }) => sum + width + GAP, -GAP)

const blockHeight = (block: Block, card: number): number =>
  block.group
    ? HEADING +
      rowsOf(block) * (card + insetOf(block.form)) -
      insetOf(block.form) +
      paddingOf(block)
    : card

type Heights = (block: Block, shelf: readonly Block[]) => number

const shelfHeight = (shelf: readonly Block[], cardHeight: Heights): number =>
  Math.max(0, ...shelf.map((block) => blockHeight(block, cardHeight(block, shelf))))

function totalHeight(shelves: Shelves, { network }: Room, cardHeight: Heights): number {
  const cards = shelves.reduce((sum, shelf) => sum + shelfHeight(shelf, cardHeight), 2 * MARGIN)
  if (network === 'none') return cards + GAP * (shelves.length - 1)
  return cards + THICKNESS[network] + DROP * shelves.length
}

const usualHeight =
  (card: number): Heights =>
  ({ form }) =>
    ({ card, tile: TILE, name: 24, dot: 10 })[form]

function shelve(blocks: readonly Block[], room: number): Shelves[] {
  const widest = (shelves: Shelves): number => Math.max(...shelves.map(widthOf))
  const [halves] = blocks
    .slice(1)
    .map((_, i): Shelves => [blocks.slice(0, i + 1), blocks.slice(i + 1)])
    .sort((a, b) => widest(a) - widest(b))
  return [[blocks], ...(halves ? [halves] : [])].filter((shelves) => widest(shelves) <= room)
}

/** For single machines and for members of groups, richest first. */
const FORMS: readonly (readonly [Form, Form])[] = [
  ['card', 'card'],
  ['card', 'tile'],
  ['tile', 'tile'],
  ['card', 'name'],
  ['tile', 'name'],
  ['name', 'name'],
  ['tile', 'dot'],
  ['name', 'dot'],
]
/** Up to this many machines keep their names, however little room there is. */
const MOST_NAMED = 18
const ROWS = [1, 2, 3, 4, 6, 8, 12, 16, 24]

function arrange(model: LessonModel, room: Room): Shelves {
  const sets = setsOf(model)
  const stateful = statefulOf(model)
  const width = room.width - 2 * MARGIN
  const usual = (shelves: Shelves): number => totalHeight(shelves, room, usualHeight(USUAL_CARD))
  const least = (shelves: Shelves): number => totalHeight(shelves, room, usualHeight(TILE)) + FOOTER
  const fits = (shelves: Shelves): boolean =>
    usual(shelves) <= (room.fills ? room.height : BAND) && least(shelves) <= room.height
  let lowest: Shelves | undefined
  const members = model.cards
  // A step may leave out a few machines, and a count would then be taken for the size of the system.
  const label = members.length > MOST_NAMED ? `${members.length} machines` : 'Machines'
  const all = { members, group: { label, members, isAlike: true } }
  const wrapped = (form: Form): Shelves => [
    [blockOf(all, form, Math.ceil(blockOf(all, form, 1).width / (0.85 * width)))],
  ]
  for (const [single, member] of FORMS) {
    if (member === 'dot' && members.length <= MOST_NAMED) {
      if (!lowest || least(wrapped('name')) < least(lowest) - 20) return wrapped('name')
      break
    }
    const formOf = ({ group, members }: (typeof sets)[number]): Form => {
      const form = group ? member : single
      const isSmall = group?.pool
        ? group.tiles || !members.some(({ chips }) => chips)
        : !members.some((node) => stateful.has(node))
      return form === 'card' && isSmall ? 'tile' : form
    }
    const options = ROWS.flatMap((rows) =>
      shelve(
        sets.map((set) => blockOf(set, formOf(set), rows)),
        width,
      ),
    ).sort((a, b) => usual(a) - usual(b))
    const [best] = options
    if (best && fits(best))
      return [best, ...(room.fills ? options.filter(fits) : [])].reduce(roomier(width))

    if (best && (!lowest || least(best) < least(lowest) - 20)) lowest = best
  }
  if (lowest) return lowest
  return [wrapped('tile'), wrapped('name')].find(fits) ?? wrapped('dot')
}

/** With height to spare, a crowded shelf gives way to a higher arrangement. */
const roomier =
  (width: number) =>
  (best: Shelves, other: Shelves): Shelves => {
    const load = (shelves: Shelves): number => Math.max(...shelves.map(widthOf)) / width
    return load(best) > 0.6 && load(other) < load(best) - 0.1 ? other : best
  }

function stretch(shelf: readonly Block[], room: number, widest: typeof WIDEST): Block[] {
  const most = ({ columns, form, width }: Block): number => Math.max(width, columns * widest[form])
  const wanted = shelf.reduce((sum, block) => sum + most(block) - block.width, 0)
  const share = Math.min(1, Math.max(0, room - widthOf(shelf)) / Math.max(1, wanted))
  return shelf.map((block) => ({
    ...block,
    width: block.width + share * (most(block) - block.width),
  }))
}

const formAt = (form: Form, height: number): Form =>
  form === 'card' && height < LOWEST_CARD ? 'tile' : form

/** The heights of cards that may be at most `limit` high. Cards that stand side by side are equally high. */
function heightsOf(shelves: Shelves): (limit: number) => Heights {
  const wanted = (block: Block, form: Form): number =>
    Math.max(...block.members.map((node) => fullHeight(node, form, cardWidthOf(block))))
  const own = new Map(
    shelves
      .flat()
      .map((block) => [block, [wanted(block, block.form), wanted(block, formAt(block.form, 0))]]),
  )
  return (limit) => (block, shelf) => {
    const isSmall = formAt(block.form, limit) !== block.form
    const peers = shelf.filter(
      (other) => other.form === block.form && rowsOf(other) === rowsOf(block),
    )
    return Math.min(limit, Math.max(...peers.map((peer) => own.get(peer)?.[Number(isSmall)] ?? 0)))
  }
}

function cardsIn(block: Block, box: Box, height: number, busY: number): PlacedCard[] {
  const { group, members, columns, form } = block
  const [width, inset] = [cardWidthOf(block), insetOf(form)]
  return members.map((node, i) => {
    const card = {
      x: box.x + paddingOf(block) + (i % columns) * (width + inset),
      y: box.y + (group ? HEADING : 0) + Math.floor(i / columns) * (height + inset),
      width,
      height,
    }
    // Below the network, a drop cable to the card would cross its group's heading.
    const wired = members.length > columns || box.y > busY ? box : card
    const x = wired.x + wired.width / 2
    const port: Point = [x, box.y < busY ? wired.y + wired.height : wired.y]
    return { node, form: formAt(form, height), box: card, port, tap: [x, busY] }
  })
}

export function placeOnBus(model: LessonModel, room: Room): Placement {
  const width = room.width - 2 * MARGIN
  const shelves = arrange(model, room).map((shelf) =>
    stretch(stretch(shelf, width, ENOUGH), width, WIDEST),
  )
  const heights = heightsOf(shelves)
  const heightAt = (limit: number): number => {
    const cards = shelves
      .flat()
      .flatMap(({ members, form }) => members.map((node) => ({ node, form: formAt(form, limit) })))
    return totalHeight(shelves, room, heights(limit)) + (needsFooter(model, cards) ? FOOTER - 2 : 0)
  }
  let limit = Math.max(TILE + WRAP, Math.floor(room.height))
  if (heightAt(limit) > room.height)
    limit =
      TILE +
      Math.max(0, bisect(0, limit - TILE, (more) => heightAt(TILE + more) <= room.height) - 1)
  const cardHeight = heights(limit)
  const [drop, thickness] = room.network === 'none' ? [GAP / 2, 0] : [DROP, THICKNESS[room.network]]
  const top = MARGIN + shelfHeight(shelves[0] ?? [], cardHeight) + drop
  const cards: PlacedCard[] = []
  const outlines: Placement['outlines'][number][] = []
  for (const [side, shelf] of shelves.entries()) {
    const spare = Math.max(0, width - widthOf(shelf)) / shelf.length
    let x = MARGIN + spare / 2
    for (const block of shelf) {
      const height = blockHeight(block, cardHeight(block, shelf))
      const y = side === 0 ? top - drop - height : top + thickness + drop
      const box = { x, y, width: block.width, height }
      if (block.group) outlines.push({ group: block.group, box, isFramed: isFramed(block) })
      cards.push(...cardsIn(block, box, cardHeight(block, shelf), top + thickness / 2))
      x += block.width + GAP + spare
    }
  }
  return {
    cards,
    outlines,
    bus: thickness > 0 ? { x: MARGIN, y: top, width, height: thickness } : undefined,
    height: heightAt(limit),
    isWhole: heightAt(Number.POSITIVE_INFINITY) <= room.height,
  }
}
