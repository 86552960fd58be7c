/** Inside a frame, the cable shows the signals that it defers to and collides with, until it travels as a message. */

import { levelName } from '../../../../analysis/inside/level.ts'
import { partitionsAt, signalsAt } from '../../../../analysis/lesson/cable.ts'
import { ofKind } from '../../../../analysis/lesson/packets.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { networkOfFrame, networksOf } from '../../../../simulation/trace/networks.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { drawSignals, nameSignals } from '../machines/traffic.ts'
import type { Moment } from '../moment.ts'
import type { Box, Sketch } from '../sketch.ts'
import type { StageLayout } from './layout.ts'

const FRAME = levelName('frame', '')

export function drawContention(
  sketch: Sketch,
  moment: Moment,
  layout: StageLayout,
  cables: readonly Box[],
): void {
  const { model, prefix, time, show } = moment
  if (!show.inside?.startsWith(FRAME) || model.traffic.all.some(({ at }) => at < prefix)) return
  const own = model.trace.find(show.inside.slice(FRAME.length))
  if (own === NONE) return
  const network = networkOfFrame(model.trace, model.setup, own)
  const bus = cables[networksOf(model.setup).findIndex(({ entity }) => entity === network.entity)]
  if (!bus) return
  // A bent drop is lit as far as its first corner.
  const cards = [...layout.machines.values()].map((each) => ({
    ...each,
    tap: each.bends?.[0] ?? each.tap,
  }))
  const signals = signalsAt(model, prefix, time, network)
  const { trace } = model
  const isDeferring = [own, ...trace.childrenOf(own)]
    .flatMap((each) => ofKind(trace, each, Kind.deferOpen))
    .some((at) => at < prefix && prefix <= trace.closeOf(at))
  // Playback hurries through a backoff, in which the frames of others would flash.
  if (!isDeferring && !signals.some(({ frame }) => frame === own)) return
  const jam = signals.some(({ stretches }) => stretches.some((each) => each.jam))
  // The machines do not stand at their distances, so a signal fills the cable. It must not pass a break.
  const isCut = partitionsAt(model, prefix).some(
    (cut) => cut.isolated || cut.network === network.entity,
  )
  const stretches = isCut ? [] : [{ from: 0, to: model.setup.cable.metres, jam }]
  drawSignals(
    sketch,
    moment,
    { cards, bus },
    signals.map((signal) => ({ ...signal, stretches })),
  )
  if (signals.length > 1) nameSignals(sketch, moment, { cards, bus: layout.bus ?? bus }, signals)
}
