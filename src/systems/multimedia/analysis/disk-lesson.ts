import type { Lesson } from '../../../analysis/lesson/description.ts'
import { Schedule } from '../../../analysis/lesson/schedule.ts'
import { hostName } from '../../../analysis/names.ts'
import { PICTURE_COLUMNS, pixelsOf } from './picture.ts'

export function describeLesson(lesson: Lesson): void {
  const name = (process: number): string => hostName(lesson.trace, process)
  lesson.nameMessages((packet) =>
    ['READ', 'DATA'].includes(packet.type)
      ? `${packet.type} #${packet.field('sequence')}`
      : undefined,
  )
  const viewers = lesson.processes('film-viewer').map(name)
  const chart = new Schedule(['disk', ...viewers])
  for (const record of lesson.records(
    'filmReadBegan',
    'filmReadEnded',
    'filmBuffered',
    'filmPlaying',
    'filmStarved',
    'filmClosed',
    'crash',
  )) {
    const { type, host } = record
    if (type === 'filmReadBegan')
      chart.begin(
        record,
        'disk',
        record.viewer === record.entity ? 'bulk' : name(record.viewer),
        'request',
      )
    else if (type === 'filmBuffered') {
      const { block } = record
      if (block === 1) lesson.status(record, host, '#1 buffered')
      else lesson.status(record, host, `plays #${block - 1}, holds #${block}`, 'strong')
    } else if (type === 'filmPlaying' || type === 'filmStarved') {
      const [label, tone] =
        type === 'filmPlaying'
          ? ([`plays #${record.block}`, 'strong'] as const)
          : (['frozen', 'loss'] as const)
      chart.begin(record, host, label, tone)
      lesson.status(record, host, label, tone)
    } else chart.end(record, viewers.includes(host) ? host : 'disk')
    if (type === 'filmClosed')
      lesson.status(record, host, record.outcome, record.outcome === 'finished' ? 'muted' : 'loss')
  }
  lesson.figure(
    'streams',
    chart.figure(
      'Whom the disk serves, and what each viewer sees',
      6 * Math.max(3, viewers.length),
    ),
  )
  for (const record of lesson.records('filmAdmitted'))
    lesson.status(record, record.viewer, 'admitted')
  const period = (lesson.records('filmOpened')[0]?.periodUs ?? 0) / 1000
  const admissions = lesson.records('filmAdmitted')
  lesson.figure('budget', (now) => ({
    type: 'bars',
    title: 'Worst-case time reserved in each period',
    unit: 'ms',
    rows: [
      { label: 'period', parts: [{ value: period, tone: 'muted' }] },
      {
        label: 'reserved',
        parts: now.past(admissions).map(({ viewer, reservedUs }, i) => ({
          label: name(viewer),
          value: (reservedUs - (admissions[i - 1]?.reservedUs ?? 0)) / 1000,
          tone: reservedUs / 1000 > period ? 'loss' : 'request',
        })),
      },
    ],
  }))
  describeScreen(lesson, viewers, period)
}

function describeScreen(lesson: Lesson, viewers: readonly string[], period: number): void {
  const playback = lesson
    .records('filmPlaying', 'filmStarved')
    .filter(({ host }) => host === viewers[0])
  lesson.figure('screen', (now) => {
    const [last] = now.past(playback, 1)
    const playing = last?.type === 'filmPlaying'
    const blocks = last
      ? last.block - 1 + (playing ? Math.min(1, (now.time - last.time) / 1e6 / period) : 0)
      : 0
    return {
      type: 'grid',
      columns: PICTURE_COLUMNS,
      title: `${viewers[0]}’s screen${last && !playing ? ': frozen' : ''}`,
      cells: pixelsOf(Math.ceil((blocks * period) / 40)),
    }
  })
}
