/** A station without a kernel: its queue, its current frame and its share of the cable. */
import { EntityType } from '../../trace/entities.ts'
import { Kind } from '../../trace/kinds.ts'
import { type EntityId, NONE } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import { frameShort } from '../names.ts'
import { count } from '../numbers.ts'
import type { StageIndex } from './stage-index.ts'
import type { StageBackoff, StageRun, StageStation, StageTimer } from './stage-model.ts'

/** The highest number of frames that any station has sent, which a full bar represents. */
export function mostSent({ setup }: StageRun, index: StageIndex, prefix: number): number {
  let most = 0
  for (const { entity, station } of setup.hosts)
    if (station) most = Math.max(most, index.load(entity, prefix).sent)
  return most
}

export function stationAt(
  { trace, setup }: StageRun,
  index: StageIndex,
  host: EntityId,
  prefix: number,
  most: number,
  timers: readonly StageTimer[],
): StageStation {
  const { queued, left, sent, abandoned, head } = index.load(host, prefix)
  const backoff = timers.find(({ entity }) => entity === head)
  const slotNs = setup.cable.slotBits * setup.cable.bitNs
  return {
    waiting: queued - left,
    sent,
    abandoned,
    share: most === 0 ? 0 : sent / most,
    frame:
      head === NONE
        ? null
        : { entity: head, name: frameShort(trace, head), attempt: attempts(trace, head, prefix) },
    backoff: backoff ? backoffAt(trace, head, prefix, backoff.left / slotNs) : null,
  }
}

function attempts(trace: Trace, frame: EntityId, prefix: number): number {
  return trace
    .childrenOf(frame)
    .filter(
      (child) =>
        trace.typeOf(child) === EntityType.attempt && (trace.recordsOf(child)[0] ?? NONE) < prefix,
    ).length
}

function backoffAt(
  trace: Trace,
  frame: EntityId,
  prefix: number,
  left: number,
): StageBackoff | null {
  const open = trace
    .recordsOf(frame, 0, prefix)
    .findLast((record) => trace.kind(record) === Kind.backoffOpen)
  if (open === undefined) return null
  const { slots, window: of } = trace.read(open, 'backoffOpen')
  return { slots, of, left, chosen: trace.because(open) !== NONE }
}

/** For example `drew 3 of 0–7`. No number is drawn when random backoff is off. */
function waitWords({ slots, of, chosen }: StageBackoff): string {
  if (of < 2) return `waits ${count(slots, 'slot')}`
  return `${chosen ? 'given' : 'drew'} ${slots} of 0–${of - 1}`
}

/** Descriptions of a station's current frame, longest first. */
export function frameWords({ frame, backoff }: StageStation): readonly string[] {
  if (!frame) return ['queue empty', 'none']
  if (backoff) {
    const drew = waitWords(backoff)
    const left = `${backoff.left.toFixed(1)} slots left`
    return [
      `${frame.name} after attempt ${frame.attempt}: ${drew}, ${left}`,
      `${drew}, ${left}`,
      left,
    ]
  }
  if (frame.attempt === 0) return [`${frame.name} waits`, frame.name]
  return [`${frame.name}, attempt ${frame.attempt}`, frame.name]
}

export function sentWords({ sent, abandoned }: StageStation): readonly string[] {
  return [`${sent} sent, ${abandoned} abandoned`, `${sent} sent`, `${sent}`]
}
