/** Places the numbers of an explanation's causes on the Timeline. */
import type { CauseMark } from '../../drawing/picture/moment.ts'
import type { Sketch } from '../../drawing/picture/sketch.ts'
import type { Now } from './layers.ts'
import type { Plot } from './plot.ts'
import type { Row } from './rows.ts'
import { rowAt } from './shared-rows.ts'

/** A cause that is folded away, or that nothing draws, is numbered on its machine's row at its time. */
export function anchor(
  { records, machine }: CauseMark,
  { tips, targets }: Sketch,
  plot: Plot,
  rows: readonly Row[],
  now: Now,
): void {
  const isDrawn = records.some((at) => tips.has(at) || targets.some(({ record }) => record === at))
  const node = rows
    .flatMap((row) => row.members ?? row.node ?? [])
    .find(({ name }) => name === machine)
  const { trace } = plot.moment.model
  const at = records.find(
    (each) =>
      each < now.prefix && trace.time(each) >= plot.range.from && trace.time(each) <= plot.range.to,
  )
  const row = node && rowAt(rows, node, at ?? 0)
  // An arrow's target may be the label that it shares with much later ones.
  const isSending =
    at !== undefined && !tips.has(at) && targets.some(({ record, path }) => record === at && path)
  if ((!isDrawn || isSending) && row && at !== undefined) tips.set(at, [plot.xOf(at, now), row.y])
}
