/** The requirements of figures and cards, and of the legibility of the whole picture. */
import type { Chip, Edge, Figure } from '../../analysis/lesson/figure.ts'
import type { Point, Sketch } from '../../ui/drawing/picture/sketch.ts'
import type { Requirement } from './evidence.ts'
import { labelProblems, overlap, pointsOf } from './labels.ts'

const textOf = (chip: Chip | null): string => (typeof chip === 'string' ? chip : (chip?.text ?? ''))

/** What each row of a figure says that a machine holds, by the row's place. */
function holdings(figure: Figure, host: number, isAlone: boolean): Map<number, string> {
  // With one machine, all the state in a figure is that machine's.
  if (isAlone && !figure.durable && (figure.type === 'graph' || figure.type === 'code')) {
    const texts =
      figure.type === 'code'
        ? (figure.variables ?? []).map(textOf)
        : figure.nodes.map(({ note = '' }) => note)
    return new Map(
      [...texts.entries()].filter(([, text]) => text && !/^(nobody|empty)$/.test(text)),
    )
  }
  const rows =
    !figure.durable && (figure.type === 'table' || figure.type === 'slots') ? figure.rows : []
  return new Map(
    rows.flatMap(({ label = '', cells }, i) => {
      // A cell that shows a loss is nothing that the machine holds.
      const text = cells
        .filter((cell) => typeof cell === 'string' || cell?.tone !== 'loss')
        .map(textOf)
        .filter((each) => /[\p{L}1-9]/u.test(each))
        .join(' ')
      return figure.machines?.get(label)?.host === host && text ? [[i, text]] : []
    }),
  )
}

/** A sign that comes nearer to another link seems to lie on it. */
const SIGN_RADIUS = 10

const idOf = ({ from, to, live }: Edge): string =>
  live ? `message ${live.item.at} ${live.arrival.at}` : `edge ${from} ${to}`

const pathOf = ({ shapes }: Sketch, edge: Edge): Point[] =>
  pointsOf(
    shapes.filter((shape) => shape.type === 'path').find(({ id }) => id === idOf(edge))?.d,
  ).flat()

function misplacedLosses(sketch: Sketch, edges: readonly Edge[]): string[] {
  const linkOf = ({ from, to }: Edge): string => [from, to].sort().join()
  const distance = (some: readonly Edge[], [x, y]: Point): number =>
    Math.min(
      ...some
        .flatMap((edge) => pathOf(sketch, edge))
        .map((point) => Math.hypot(point[0] - x, point[1] - y)),
    )
  return edges
    .filter(({ lost, cut }) => lost || cut)
    .flatMap((edge) => {
      const own = edges.filter((each) => linkOf(each) === linkOf(edge))
      const others = edges.filter(
        (each) => !own.includes(each) && [each.from, each.to].includes(edge.from),
      )
      const tip = pathOf(sketch, edge).at(-1)
      const label = sketch.shapes
        .filter((shape) => shape.type === 'text')
        .find(({ id }) => id === `${idOf(edge)} label`)?.at
      const isAstray =
        (tip && distance(others, tip) < SIGN_RADIUS) ||
        (label && distance(others, label) + SIGN_RADIUS < distance(own, label))
      return isAstray ? `The loss between ${edge.from} and ${edge.to} lies on another link.` : []
    })
}

export const FIGURE_REQUIREMENTS: readonly Requirement[] = [
  {
    name: 'loss-is-on-its-edge',
    says: 'In a graph, the sign and the label of a loss lie on its own link, and on no other of its sender.',
    check: ({ screen, drawing }) =>
      drawing().figures.flatMap(({ sketch, at }) => {
        const figure = at(screen.prefix)
        return figure.type === 'graph' ? misplacedLosses(sketch, figure.edges) : []
      }),
  },
  {
    name: 'figure-forgets-at-crash',
    says: 'A figure’s row keeps its contents through a crash of its machine only if the figure is durable, or shows a protocol’s node that has stable storage.',
    check: ({ run: { model }, screen, drawing }) =>
      model.outages
        .filter(({ at }) => at < screen.prefix)
        .filter(
          ({ host }) =>
            !model.setup.protocol ||
            !model.cards.some(
              (card) => card.host === host && card.rows.some(({ durable }) => durable),
            ),
        )
        .flatMap(({ host, at }) =>
          drawing().figures.flatMap((figure) => {
            const { trace } = model
            const isAlone = model.setup.hosts.length === 1
            const [before, after, now] = [
              at,
              Math.min(screen.prefix, trace.firstAt(trace.time(at) + 1)),
              screen.prefix,
            ].map((prefix) => holdings(figure.at(prefix), host, isAlone))
            const initial = holdings(figure.at(trace.firstAt(1)), host, isAlone)
            return [...(before ?? [])]
              .filter(
                ([row, text]) =>
                  text !== initial.get(row) &&
                  after?.get(row) === text &&
                  now?.get(row)?.includes(text),
              )
              .map(
                ([, text]) =>
                  `“${figure.at(at).title}” shows ${trace.nameOf(host)}’s “${text}” after its crash.`,
              )
          }),
        ),
  },
  {
    name: 'card-forgets-at-crash',
    says: 'The card of a machine that is down shows only what is durable.',
    check: ({ run: { model }, screen: { prefix } }) =>
      model.cards
        .filter(({ host }) =>
          model.outages.some(
            (each) => each.host === host && each.at < prefix && each.end >= prefix,
          ),
        )
        .flatMap(({ name, rows }) =>
          rows
            .filter(
              ({ durable, history }) =>
                !durable && history.findLast(({ at }) => at < prefix)?.total,
            )
            .map(({ label }) => `${name}’s card keeps “${label}”.`),
        ),
  },
  {
    name: 'labels-are-legible',
    says: 'No label is cut short, leaves its panel, covers another, or stands on another message’s arrow only.',
    check: ({ drawing }) => drawing().panels.flatMap(labelProblems),
  },
  {
    name: 'signs-are-clear',
    says: 'In the diagram, no text lies on an arrowhead or on the sign of a failure.',
    check: ({ drawing }) => {
      const { shapes = [], signs = [] } = drawing().views[0]?.sketch ?? {}
      return shapes
        .filter((shape) => shape.type === 'text')
        .filter(({ box }) => signs.some((sign) => overlap(box, sign, 3)))
        .map(({ text }) => `“${text}” lies on a sign.`)
    },
  },
]
