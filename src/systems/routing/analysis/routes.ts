/** Routing tables, on the cards and as a figure. */

import type { Chip, EntityId, Lesson, LessonRecord, Now, WorkDraft } from '../../../analysis/api.ts'
import { countWhile, groupBy, NONE, pushTo } from '../../../analysis/api.ts'
import { distinctAscending } from '../../../base/arithmetic.ts'
import { networksOf } from '../../../simulation/trace/networks.ts'

export type RouteOf = (gateway: string, now: Now) => { next: string; distance: string } | undefined

const NO_ROUTE = { next: 'none', distance: '∞' }

function routeOf(
  { trace, setup }: Lesson,
  record: LessonRecord<'routeChanged' | 'crash'>,
): { next: string; distance: string } {
  if (record.type === 'crash') return NO_ROUTE
  const program = setup.programs?.[trace.nameOf(record.entity).replace(/#\d+$/, '')]
  const fixed = program?.args.staticInterface
  const [number, distance = ''] = fixed ? [fixed, 'static'] : record.route.split('/')
  if (!distance) return NO_ROUTE
  const own = trace.find(record.host)
  const network = networksOf(setup)
    .flatMap(({ attachments }) =>
      attachments
        .filter((each) => each.host === own)
        .map((each) => ({ id: each.interface, attachments })),
    )
    .sort((a, b) => a.id - b.id)[Number(number) - 1]
  const peer = network?.attachments.find((each) => each.host !== own)
  return { next: peer ? trace.nameOf(peer.host) : 'direct', distance }
}

/** A gateway's next hop at a record, if it has one. */
export type NextHop = (gateway: string, at: number) => string | undefined

export function nextHopsTo(lesson: Lesson, network: number): NextHop {
  const changes = groupBy(
    lesson
      .records('routeChanged', 'crash')
      .filter((each) => each.type === 'crash' || each.network === network),
    ({ host }) => host,
  )
  return (gateway, at) => {
    const own = changes.get(gateway) ?? []
    const change = own[countWhile(own, ({ index }) => index <= at) - 1]
    const route = change ? routeOf(lesson, change) : NO_ROUTE
    return route === NO_ROUTE ? undefined : route.next
  }
}

/** A gateway knows a line by its name, but the picture shows only where it leads. */
function nameLinesByNeighbour({ trace, setup }: Lesson, work: WorkDraft): void {
  const networks = networksOf(setup)
  work.reword((decision) => {
    const line = networks.find(({ name }) => decision.act === `stops using ${name}`)
    const peer = line?.attachments.find(({ host }) => host !== decision.host)
    if (!peer) return decision
    const name = trace.nameOf(peer.host)
    const reason = decision.reason.replace('its neighbour there', name)
    return { ...decision, act: `stops using its line to ${name}`, reason }
  })
}

/** The cards show the next hop to the `featured` network, and the result looks it up. */
export function describeRoutes(lesson: Lesson, featured: number, label: string): RouteOf {
  const changes = lesson.records('routeChanged')
  const networks = distinctAscending(changes.map(({ network }) => network))
  const gateways = lesson.setup.hosts
    .map(({ name }) => name)
    .filter((name) => changes.some((each) => each.host === name))
  const history = new Map<string, { index: number; next: string; distance: string }[]>()
  for (const record of lesson.records('routeChanged', 'crash')) {
    const route = { index: record.index, ...routeOf(lesson, record) }
    for (const network of record.type === 'crash' ? networks : [record.network])
      pushTo(history, `${record.host} ${network}`, route)
    if (record.type === 'crash' || record.network !== featured) continue
    lesson.row(record, record.host, label, [route.next])
    const text =
      route.next === 'none'
        ? 'no route'
        : route.distance === '0'
          ? '0: direct'
          : `${route.distance} via ${route.next}`
    lesson.row(
      record,
      record.host,
      'Route',
      [{ text, tone: route.next === 'none' ? 'loss' : 'group' }],
      { stageOnly: true },
    )
  }
  lesson.figure('routes', (now) => ({
    type: 'table',
    title: 'Routing tables: next hop (distance)',
    columns: gateways,
    rows: networks.map((network) => ({
      label: `Network ${network}`,
      cells: gateways.map((name): Chip => {
        const [route] = now.past(history.get(`${name} ${network}`) ?? [], 1)
        return route
          ? {
              text: `${route.next} (${route.distance})`,
              tone: route.next === 'none' ? 'loss' : 'plain',
            }
          : ''
      }),
    })),
  }))
  lesson.figure('tree', (now) => ({
    type: 'graph',
    layout: 'right',
    title: `Each gateway is a child of its next hop to network ${featured}`,
    nodes: gateways.map((id) => ({ id })),
    edges: gateways.flatMap((to) =>
      now
        .past(history.get(`${to} ${featured}`) ?? [], 1)
        .filter(({ next }) => gateways.includes(next))
        .map(({ next }) => ({ from: next, to, tone: 'group' as const })),
    ),
  }))
  lesson.work((work) => nameLinesByNeighbour(lesson, work))
  lesson.omit('states', 'repeats')
  // A copy on the wrong line is routine, and its arrow already ends as discarded.
  for (const record of lesson.records('pupDiscarded', 'frameDropped'))
    if (record.reason !== 'wrong line')
      lesson.mark(
        record,
        record.type === 'pupDiscarded' ? record.node : record.receiver,
        record.reason,
        'loss',
      )
  return (gateway, now) => now.past(history.get(`${gateway} ${featured}`) ?? [], 1)[0]
}

/** The frame whose arrival led to a record within a few causes. */
export function arrivalBefore({ trace }: Lesson, record: number): EntityId {
  for (let at = record, steps = 0; at !== NONE && steps < 12; at = trace.cause(at), steps++)
    if (trace.read(at).type === 'packetIn') return trace.entity(at)
  return NONE
}
