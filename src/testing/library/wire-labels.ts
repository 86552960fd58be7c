/** Reads the Wire's labels as a viewer does: each belongs to the row that is nearest to it. */
import { Kind } from '../../simulation/trace/kinds.ts'
import type { PictureRun } from '../../ui/drawing/picture/moment.ts'
import { centreOf, overlap } from '../../ui/drawing/picture/sketch.ts'
import { LABEL_HEIGHT } from '../../ui/views/timeline/plot.ts'
import { timelineScenes } from '../../ui/views/timeline/scene.ts'

interface WireLabel {
  readonly text: string
  readonly row: string
  /** According to the trace. */
  readonly sender: string
}

export function wireLabels([run]: readonly PictureRun[]): WireLabel[] {
  const { trace, setup } = run.model
  // At this height, every row has room for its name.
  const size = { width: 995, height: 200 + 22 * setup.hosts.length }
  const [{ sketch }] = timelineScenes()([run], size, {
    tab: 'wire',
    timeRange: null,
    unfolded: [],
  }).panels
  const texts = sketch.shapes.filter((shape) => shape.type === 'text')
  const rows = texts.filter(({ full, text }) => / · [\d,]+\sm$/.test(full ?? text))
  return (rows.length > 0 ? sketch.targets : [])
    .filter(({ path, record }) => path && trace.kind(record) === Kind.transmitOpen)
    .filter(({ box }) => box.height === LABEL_HEIGHT)
    .map(({ box, record }) => {
      const distance = (row): number => Math.abs(centreOf(row.box)[1] - centreOf(box)[1])
      const [nearest] = rows.toSorted((a, b) => distance(a) - distance(b))
      return {
        text: texts.find((each) => overlap(each.box, box)).text,
        row: nearest.text.split(' ')[0],
        sender: trace.nameOf(trace.field(record, 'transmitOpen', 'sender')),
      }
    })
}
