/** The requirements of the sequence diagram, and of the list's numbers in it. */

import type { Item, LessonModel, LessonNode } from '../../analysis/lesson/model.ts'
import { groupBy } from '../../base/group-by.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { networkOfFrame } from '../../simulation/trace/networks.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Box, Point } from '../../ui/drawing/picture/sketch.ts'
import type { Diagram, Drawn, Given, Requirement } from './evidence.ts'
import { withoutIdleHeartbeats } from './heartbeats.ts'

/** Rounding, in px. */
const SLACK = 0.5
const NUMBER_DISTANCE = 48
const TRIGGER_STEPS = 12
/** Up to this many arrows, a reader counts them. */
const COUNTABLE = 12

interface Happening {
  readonly at: RecordIndex
  readonly x: number
  readonly node: LessonNode
  readonly what: string
}

const laneOf = ({ lanes }: Diagram, node: LessonNode): Diagram['lanes'][number] | undefined =>
  lanes.find(({ nodes }) => nodes.includes(node))

/** Where an arrow ends on its receiver's lane. */
function landingOf(diagram: Diagram, { rays }: Drawn, to: LessonNode): Point | undefined {
  const y = laneOf(diagram, to)?.y
  return rays
    .map((ray) => ray.at(-1))
    .find((end) => end && y !== undefined && Math.abs(end[1] - y) < SLACK)
}

function happeningsIn(diagram: Diagram, prefix: number): Happening[] {
  return diagram.drawn.flatMap((drawn) => {
    const { item, x, rays } = drawn
    const arrivals = item.arrivals.flatMap(({ to, at, taken = at, lost }) => {
      const isOnce = item.arrivals.filter((other) => other.to === to).length === 1
      const end = !lost && taken < prefix && isOnce && landingOf(diagram, drawn, to)
      return end ? { at: taken, x: end[0], node: to, what: `the arrival of ${item.label}` } : []
    })
    return [
      { at: item.at, x: rays[0]?.[0]?.[0] ?? x, node: item.node, what: item.label },
      ...arrivals,
    ]
  })
}

/** The drawn message whose arrival leads to an item, by a few steps of its machine. */
function triggerOf({ drawn }: Diagram, trace: Trace, { at, node }: Item): Drawn | undefined {
  for (
    let i = 0, record = at;
    i < TRIGGER_STEPS && record !== NONE;
    i++, record = trace.cause(record)
  ) {
    const found = drawn.find(({ item }) =>
      item.arrivals.some((each) => each.at === record && each.to === node),
    )
    if (found) return found
  }
  return undefined
}

/** Whether the same machine has put a frame of the same type and exchange on the same network before. */
function isRepeated({ trace, setup }: LessonModel, { entity }: Item): boolean {
  const kindOf = (frame: number): string =>
    `${trace.localName(frame).replace(/\.\d+$/, '')} ${networkOfFrame(trace, setup, frame).name}`
  return trace
    .childrenOf(trace.parentOf(entity))
    .some((each) => each < entity && kindOf(each) === kindOf(entity))
}

const distanceTo = ({ x, y, width, height }: Box, [px, py]: Point): number =>
  Math.hypot(Math.max(x - px, 0, px - x - width), Math.max(y - py, 0, py - y - height))

const sameKind = (a: Item, b: Item): boolean =>
  a.node === b.node &&
  (a.train ?? a.label) === (b.train ?? b.label) &&
  a.type === b.type &&
  a.arrivals[0]?.to === b.arrivals[0]?.to &&
  !a.dashed === !b.dashed

/** A requirement that applies to each view of the diagram. */
const ofDiagram =
  (check: (diagram: Diagram, given: Given) => string[]): Requirement['check'] =>
  (given) =>
    given.drawing().views.flatMap((view) => check(view, given))

const identityOf = ({ at, node, arrivals }: Item): string =>
  [at, node.id, ...arrivals.map((each) => `${each.to.id} ${each.at} ${each.lost}`)].join()

/** The messages that a history must show. Only a Sandbox's account has no baseline. */
function dueMessages({ drawing, baseline, run: { model } }: Given): Item[] {
  const messages = drawing().items.filter(({ type }) => type === 'message')
  return baseline || !model.setup.protocol ? messages : withoutIdleHeartbeats(model, messages)
}

export const DIAGRAM_REQUIREMENTS: readonly Requirement[] = [
  {
    name: 'message-is-drawn',
    says: 'Scrolling back through the history shows every message, as an arrow or inside a fold.',
    check: (given) => {
      const { screen, drawing } = given
      const { views } = drawing()
      const shown = new Set(
        views.flatMap(({ drawn }) => drawn.flatMap(({ standsFor }) => standsFor)).map(identityOf),
      )
      // A step's own picture, or a figure, begins where its author has chosen.
      const from = views[0]?.sketch.isHistory ? 0 : (views[0]?.from ?? NONE)
      return dueMessages(given)
        .filter(
          (item) =>
            (item.at > from || from === 0) &&
            item.at < screen.prefix &&
            !shown.has(identityOf(item)),
        )
        .map(({ node, label, at }) => `${node.name}’s ${label} at record ${at} is not drawn.`)
    },
  },
  {
    name: 'page-has-no-gap',
    says: 'A page of the history has every message that is sent between its first arrow and its last.',
    check: ofDiagram(({ drawn, sketch }, given) => {
      const arrows = drawn.filter(({ item }) => item.type === 'message')
      const shown = new Set(arrows.flatMap(({ standsFor }) => standsFor).map(identityOf))
      const sends = arrows.map(({ item }) => item.at)
      const [first, last] = [Math.min(...sends), Math.max(...sends)]
      return (sketch.isHistory ? dueMessages(given) : [])
        .filter(({ at }) => first < at && at < last)
        .filter((item) => !shown.has(identityOf(item)))
        .map(({ node, label }) => `${node.name}’s ${label} is missing from the middle of a page.`)
    }),
  },
  {
    name: 'listed-send-is-drawn',
    says: 'If a listed decision puts a packet on the network, as a resend does, the history has its arrow.',
    check: ({ screen, drawing, run: { model } }) => {
      const { views, isChosen } = drawing()
      // A session draws summaries, each of which stands for many packets.
      if (!views[0]?.sketch.isHistory || isChosen || model.overview) return []
      const drawn = new Set(
        views.flatMap(({ drawn }) =>
          drawn.flatMap(({ standsFor }) =>
            standsFor.flatMap(({ type, at }) => (type === 'message' ? at : [])),
          ),
        ),
      )
      return screen.lines
        .flatMap((line) => (line.kind === 'decision' ? [line, ...(line.repeats ?? [])] : []))
        .filter(({ at }) => at < screen.prefix && model.trace.kind(at) === Kind.packetOut)
        .filter(({ at }) => !drawn.has(at))
        .map(({ sentence }) => `No arrow shows “${sentence}”`)
    },
  },
  {
    name: 'arrow-is-a-message',
    says: 'Each arrow is a message of the run, with its sender, its receivers and its fate.',
    check: ({ drawing }) => {
      const { views, items } = drawing()
      const sent = new Set(items.map(identityOf))
      return views
        .flatMap(({ drawn }) => drawn)
        .filter(({ item }) => item.type === 'message' && !sent.has(identityOf(item)))
        .map(({ item }) => `${item.node.name} sends no such ${item.label}.`)
    },
  },
  {
    name: 'number-is-on-its-event',
    says: 'A line whose event is in view has its number beside that event.',
    check: ({ screen, drawing }) =>
      screen.lines.flatMap(({ number, records, at }) => {
        const {
          numbers,
          views: [diagram],
        } = drawing()
        const isOwn = (item: Item): boolean =>
          [item, ...item.arrivals].some(
            (each) => each.at < screen.prefix && records.includes(each.at),
          )
        const own = diagram?.drawn.filter(({ standsFor }) => standsFor.some(isOwn)) ?? []
        if (!diagram || at >= screen.prefix || own.length === 0) return []
        const place = numbers.find((each) => each.number === number)
        const counts = diagram.sketch.shapes.flatMap((shape) =>
          shape.type === 'text' && shape.text.startsWith('×') ? shape.box : [],
        )
        const boxes = own.flatMap(({ box, rays, isInBracket }) =>
          [
            box ?? [],
            isInBracket ? counts : [],
            rays.flat().map(([x, y]) => ({ x, y, width: 0, height: 0 })),
          ].flat(),
        )
        return place && boxes.some((box) => distanceTo(box, place.at) <= NUMBER_DISTANCE)
          ? []
          : `Number ${number} is not beside its event.`
      }),
  },
  {
    name: 'number-is-not-ahead',
    says: 'No number stands right of the playhead, where its event would seem not to have happened.',
    check: ({ drawing }) =>
      drawing()
        .numbers.filter(({ sketch, at: [x] }) => x > sketch.playhead + SLACK)
        .map(({ number }) => `Number ${number} is beyond the playhead.`),
  },
  {
    name: 'lanes-are-in-order',
    says: 'On each lane, sends, arrivals and marks stand in the trace’s order.',
    check: ofDiagram((diagram, { screen, run }) => {
      const { trace } = run.model
      const lanes = groupBy(happeningsIn(diagram, screen.prefix), ({ node }) => node)
      return [...lanes].flatMap(([node, all]) =>
        (laneOf(diagram, node)?.nodes.length === 1 ? all : []).flatMap((later) => {
          const earlier = all.find(
            ({ at, x }) =>
              (diagram.isToScale ? trace.time(at) < trace.time(later.at) : at < later.at) &&
              x > later.x + SLACK,
          )
          return earlier ? `On ${node.name}, ${later.what} is drawn before ${earlier.what}.` : []
        }),
      )
    }),
  },
  {
    name: 'arrival-precedes-effect',
    says: 'A message is taken before its reply leaves, and before any other message that it sets off.',
    check: ofDiagram((diagram, { run }) =>
      diagram.drawn.flatMap(({ item, rays }) => {
        const request =
          diagram.drawn.find((each) => each.item.at === item.request && each.rays.length > 0) ??
          triggerOf(diagram, run.model.trace, item)
        const isAlone = laneOf(diagram, item.node)?.nodes.length === 1
        const isOnce = request?.item.arrivals.filter(({ to }) => to === item.node).length === 1
        const taken = isAlone && isOnce && rays[0] && landingOf(diagram, request, item.node)
        return taken && taken[0] > (rays[0]?.[0]?.[0] ?? 0) + SLACK
          ? `${item.label} leaves before ${request.item.label} is taken.`
          : []
      }),
    ),
  },
  {
    name: 'loss-is-on-its-link',
    says: 'A lost message ends on its way to its own receiver, and never on a lane.',
    check: ofDiagram((diagram, { screen }) =>
      diagram.drawn.flatMap((drawn) =>
        drawn.item.arrivals.flatMap(({ to, at, lost }) => {
          const [from, goal] = [drawn.item.node, to].map((node) => laneOf(diagram, node)?.y)
          if (
            !lost ||
            at >= screen.prefix ||
            goal === undefined ||
            from === undefined ||
            from === goal
          )
            return []
          const isOnWay = drawn.rays.some((ray) =>
            ray.slice(-1).some(([, y]) => (y - from) * (y - goal) < 0),
          )
          return isOnWay
            ? []
            : `The loss of ${drawn.item.label} is not between ${drawn.item.node.name} and ${to.name}.`
        }),
      ),
    ),
  },
  {
    name: 'partition-stops-all',
    says: 'No message arrives across the boundary of a machine while that is cut off.',
    check: ofDiagram(({ drawn }, { run: { model }, screen }) =>
      drawn.flatMap(({ item }) =>
        item.arrivals
          .filter(({ to, at, lost }) =>
            model.partitions.some(
              ({ isolated, at: from, end }) =>
                !lost &&
                from < at &&
                at < Math.min(end, screen.prefix) &&
                isolated?.includes(to.host) !== isolated?.includes(item.node.host),
            ),
          )
          .map(({ to }) => `${item.label} reaches ${to.name} through a partition.`),
      ),
    ),
  },
  {
    name: 'count-is-true',
    says: '“× 3” counts three, and no further one lies among them. In a history, they all leave one lane.',
    check: ofDiagram((diagram, { run, screen }) =>
      diagram.drawn.flatMap(({ text, group, item, isInBracket }) => {
        const count = Number(/ × (\d+)$/.exec(item.label.includes('×') ? '' : (text ?? ''))?.[1])
        if (!count) return []
        const members = group.filter(({ at }) => at < screen.prefix)
        const records = new Set(
          diagram.drawn.flatMap(({ standsFor }) => standsFor.map(({ at }) => at)),
        )
        const like = run.model.unfolded.all.find(
          ({ at, node }) => at === item.at && node === item.node,
        )
        const missed = run.model.unfolded.all.filter(
          (each) =>
            like &&
            !isInBracket &&
            each.at > (members[0]?.at ?? 0) &&
            each.at < (members.at(-1)?.at ?? 0) &&
            !records.has(each.at) &&
            sameKind(each, like),
        )
        const all = members.length + missed.length
        if (all !== count) return `“${text}” stands for ${all}.`
        // A step's own picture may sample a burst.
        if (item.type !== 'message' || isInBracket || !diagram.sketch.isHistory) return []
        const { length } = diagram.drawn.filter((each) => each.group === group)
        if (count <= COUNTABLE && length !== count) return `“${text}” has ${length} arrows.`
        if (members.some(({ node }) => laneOf(diagram, node) !== laneOf(diagram, item.node)))
          return `“${text}” counts arrows from several lanes.`
        const isLost = ({ arrivals }: Item): boolean => arrivals.every(({ lost }) => lost)
        return members.some((each) => each.node !== item.node && isLost(each) !== isLost(item))
          ? `“${text}” counts one machine’s loss with another’s delivery.`
          : []
      }),
    ),
  },
  {
    name: 'dashes-mean-repetition',
    says: 'A dashed arrow repeats a message that its machine has sent before.',
    check: ofDiagram(({ drawn }, { run: { model } }) =>
      drawn
        .filter(({ item }) => item.dashed && model.trace.typeOf(item.entity) === EntityType.frame)
        .filter(({ item }) => !isRepeated(model, item))
        .map(
          ({ item }) =>
            `${item.node.name}’s ${item.label} is dashed, but is the first on its link.`,
        ),
    ),
  },
]
