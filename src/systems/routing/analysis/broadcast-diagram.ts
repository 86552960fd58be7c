import { type Chip, hostName, type Lesson, pushTo } from '../../../analysis/api.ts'
import { sum } from '../../../base/arithmetic.ts'
import { addMeshFigures } from './mesh-figures.ts'
import { describeBroadcasts } from './packet-work.ts'
import { arrivalBefore, describeRoutes } from './routes.ts'

const COUNTED = [
  ['pupForwarded', 'Sent', 'group'],
  ['pupDelivered', 'Delivered', 'reply'],
  ['pupDiscarded', 'Discarded', 'loss'],
] as const

export function describeLesson(lesson: Lesson): void {
  const { trace, setup } = lesson
  const source = Object.values(setup.programs ?? {}).find(({ args }) => Number(args.broadcasts) > 0)
  const network = Number(source?.args.network)
  lesson.work((work) => describeBroadcasts(lesson, work, network))
  const nextHopOf = describeRoutes(lesson, network, 'Next hop')
  const copy = { name: 'COPY', tone: 'group', dashed: false } as const
  const rejected = new Map(
    lesson
      .records('pupDiscarded')
      .filter(({ reason }) => reason === 'wrong line')
      .map((record) => [arrivalBefore(lesson, record.index), record]),
  )
  lesson.nameMessages(({ type, entity }) =>
    type === 'ROUTES' || rejected.has(entity) ? null : type === 'BROADCAST' ? copy : undefined,
  )
  for (const { entity, sent, from } of lesson.packets) {
    const record = rejected.get(entity)
    if (record)
      lesson.message(sent, from, [{ to: record.node, at: record.index, lost: 'discarded' }], copy)
  }
  const history = new Map<string, { index: number; count: number }[]>()
  for (const record of lesson.records('pupForwarded', 'pupDelivered', 'pupDiscarded')) {
    const { index, type } = record
    const gateway =
      type === 'pupForwarded'
        ? record.gateway
        : type === 'pupDelivered'
          ? record.recipient
          : record.node
    const key = `${hostName(trace, gateway)} ${type}`
    const count = (history.get(key)?.length ?? 0) + 1
    pushTo(history, key, { index, count })
    if (type === 'pupDelivered')
      lesson.row(record, hostName(trace, gateway), 'Delivered', [
        { text: String(count), tone: 'reply' },
      ])
  }
  const columns = [
    ...new Set(lesson.processes('broadcast-gateway').map((process) => hostName(trace, process))),
  ]
  lesson.figure('copies', (now) => ({
    type: 'table',
    title: 'Copies at each gateway',
    columns: [...columns, 'Total'],
    rows: COUNTED.map(([type, label, tone]) => {
      const counts = columns.map(
        (name) => now.past(history.get(`${name} ${type}`) ?? [], 1)[0]?.count ?? 0,
      )
      const total = sum(counts)
      return {
        label,
        cells: [...counts, total].map(
          (count): Chip => ({ text: String(count), tone: count === 0 ? 'muted' : tone }),
        ),
      }
    }),
  }))
  addMeshFigures(lesson, columns, nextHopOf, rejected)
  lesson.defaultFigure('mesh')
}
