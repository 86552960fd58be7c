/** The buttons of a complete history: one on each fold, and one at each edge beyond which it goes on. */
import { countWhile } from '../../../../base/search.ts'
import { FOOTNOTE_WIDTH, SIGN_LAYER } from '../footnote.ts'
import type { Moment } from '../moment.ts'
import { boxAround, type Sketch, type Target } from '../sketch.ts'
import { buttonStride, foldName } from './history.ts'
import { FOOTER, type Layout, MARGIN } from './layout.ts'

/** The distance in px that the user drags to scroll by one item. */
export const PAN_PER_ITEM = 50
export const BUTTON_WIDTH = 70

/** A fold opens from its count: that of a bracket, or the label of a burst. An outline shows that it is a button. */
function addFolds(sketch: Sketch, { prefix }: Moment, { slots }: Layout): void {
  const folds = new Map<string, Target>()
  for (const { source, box: label } of slots) {
    const { cycle, repeats } = source
    const last = repeats?.findLast(({ at }) => at < prefix)
    const box = cycle ? sketch.laterRounds.get(last?.at ?? -1) : label
    if (!box || !last || last.at === source.at) continue
    const entity = foldName(source)
    folds.set(entity, {
      type: 'fold',
      entity,
      label: source.label,
      box,
      description: `Show each repeat of ${source.label}`,
    })
  }
  sketch.layer(SIGN_LAYER, () => {
    for (const { box } of folds.values()) sketch.rect(box, { stroke: 'edge', weight: 1.5 })
  })
  sketch.targets.push(...folds.values())
}

export function drawHistoryControls(sketch: Sketch, moment: Moment, layout: Layout): void {
  if (!layout.scroll) return
  const { items, earlier, end, later } = layout.scroll
  sketch.isHistory = true
  if (moment.show.history?.still) return
  addFolds(sketch, moment, layout)
  const button = (x: number, label: string, description: string, to: Partial<Target>): void => {
    const box = boxAround([x, sketch.height - FOOTER / 2 - 2], BUTTON_WIDTH, FOOTER + 2)
    sketch.layer(SIGN_LAYER, () => sketch.chip(box, label, 'plain'))
    sketch.targets.push({ type: 'scroll', entity: label, label, description, box, ...to })
  }
  const begun = countWhile(items, ({ at }) => at < moment.prefix)
  const stride = buttonStride(layout.scroll)
  const panTo = (last: number): Partial<Target> => ({
    pan: (Math.max(0, begun - last) + (moment.behind ?? 0)) * PAN_PER_ITEM,
  })
  if (earlier > 0)
    button(
      2 * MARGIN + FOOTNOTE_WIDTH + BUTTON_WIDTH / 2,
      '‹ Earlier',
      'Show earlier events',
      panTo(Math.min(begun - 1, end - stride)),
    )
  const right = sketch.width - MARGIN - BUTTON_WIDTH / 2
  const next = items.slice(begun, begun + stride).at(-1)
  if (later !== undefined && end < begun)
    button(right, 'Later ›', 'Show later events', panTo(later))
  else if (next && moment.show.history?.goesOn && moment.prefix >= moment.show.history.end) {
    const { type, at, end: arrival } = next.repeats?.at(-1) ?? next
    const record = type === 'message' && arrival < moment.model.trace.length ? arrival : at
    button(right, 'Later ›', 'Show later events', { record })
  }
}
