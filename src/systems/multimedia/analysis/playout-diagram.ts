import type { Lesson } from '../../../analysis/api.ts'
import { labelOf } from '../../../analysis/api.ts'
import { decodeOnto, PICTURE_COLUMNS, pixelsOf } from './picture.ts'
import { describePlayout } from './playout-chart.ts'
import { describeWork } from './playout-work.ts'

const GAP: readonly number[] = Array(PICTURE_COLUMNS).fill(0)

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  lesson.omit('variables')
  lesson.nameMessages((packet) => {
    if (packet.program.startsWith('bulk')) return null
    if (packet.type !== 'DATA') return undefined
    // Under one name, a frame's further packets would read as retransmissions.
    const frame = { name: 'FRAME', value: `#${packet.field('sequence')}` }
    const part = Number(packet.field('offset')) + 1
    const train = labelOf(frame)
    return { ...frame, note: part > 1 ? ` part ${part}` : '', train, alias: train }
  })
  for (const record of lesson.records('videoCaptured'))
    lesson.status(record, record.host, `sends #${record.frame}`)
  for (const process of lesson.processes('batch-load'))
    lesson.row(0, process, 'Batch job', ['compiler'])
  describeScreen(lesson)
  describePlayout(lesson)
  describeFrames(lesson)
}

const TO_COME = 'not yet due'
const [ROW, ROWS] = [10, 3]

/** Which frames are key frames, and what became of each. */
function describeFrames(lesson: Lesson): void {
  const captured = lesson.records('videoCaptured')
  const dues = lesson.records('videoDue')
  lesson.figure('frames', (now) => {
    const outcomes = new Map(
      now.past(dues, ROW * ROWS).map(({ frame, outcome }) => [frame, outcome]),
    )
    const first = Math.max(0, Math.ceil((now.past(dues, 1)[0]?.frame ?? 0) / ROW) - ROWS) * ROW
    const rows = Array.from({ length: ROWS }, (_, i) =>
      captured.slice(first + i * ROW, first + (i + 1) * ROW),
    )
    return {
      type: 'slots',
      title: 'Key frames and differences',
      rows: rows.map((frames) => {
        const states = frames.map(({ frame }) => outcomes.get(frame) ?? TO_COME)
        return {
          cells: frames.map(({ frame, isKeyFrame }, i) => ({
            text: isKeyFrame ? `key ${frame}` : `${frame}`,
            tone: states[i] === TO_COME ? 'plain' : states[i] === 'played' ? 'strong' : 'loss',
          })),
          captions: states.flatMap((label, from) => {
            if (label === states[from - 1]) return []
            const end = states.findIndex((each, i) => i > from && each !== label)
            return [{ from, to: (end < 0 ? states.length : end) - 1, label }]
          }),
        }
      }),
    }
  })
}

function describeScreen(lesson: Lesson): void {
  const buffer = new Map<number, number[]>()
  const screens = [{ index: -1, frame: 0, title: 'blank', cells: pixelsOf(0) }]
  // Frames may be decoded out of order, so each builds on the nearest earlier one.
  const pictures: number[][] = [pixelsOf(0)]
  let [shown, lastDue] = [pixelsOf(0), 0]
  for (const player of lesson.processes('media-player')) lesson.row(0, player, 'Playout buffer', [])
  for (const record of lesson.records('videoDecoded', 'videoDue')) {
    const { index, host, frame } = record
    if (record.type === 'videoDecoded') {
      const previous = pictures.slice(0, frame).filter(Boolean).at(-1) ?? []
      const decoded = decodeOnto(previous, frame, record.isKeyFrame)
      pictures[frame] = decoded
      if (frame > lastDue) buffer.set(frame, decoded)
    } else {
      const { outcome } = record
      if (outcome !== 'missed')
        shown = (buffer.get(frame) ?? shown).map((shade) => Math.max(0, Math.min(1, shade)))
      buffer.delete(frame)
      lastDue = frame
      screens.push({
        index,
        frame,
        title: `#${frame} ${outcome}`,
        cells: shown,
      })
      lesson.status(record, host, `#${frame} ${outcome}`, outcome === 'played' ? 'plain' : 'loss')
    }
    lesson.row(
      record,
      host,
      'Playout buffer',
      [...buffer.keys()].sort((x, y) => x - y).map((frame) => `#${frame}`),
    )
  }
  lesson.figure('screen', (now) => {
    const [screen] = now.past(screens, 1)
    return {
      type: 'grid',
      columns: PICTURE_COLUMNS,
      title: `Sent (top) and seen: ${screen?.title}`,
      cells: [...pixelsOf(screen?.frame ?? 0), ...GAP, ...(screen?.cells ?? [])],
    }
  })
}
