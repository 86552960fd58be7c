/** The work that processors and networks do for a message. The kernel's bursts have no owner, so their causes tell. */
import { distinctAscending } from '../../base/arithmetic.ts'
import { budgetPartOf, type KernelPart } from '../../simulation/trace/budget.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { causeAmong, hostOf, ofKind } from '../lesson/packets.ts'
import { recordsOf } from '../lesson/records.ts'
import type { Span } from '../timeline/track.ts'
import { stageName } from '../wording/names.ts'

export type Part =
  KernelPart | 'cable' | 'interfaces' | 'contention' | 'waiting' | 'server' | 'other'

export interface Activity {
  readonly part: Part
  readonly label: string
  /** What a narrow bar says instead. */
  readonly shorter?: readonly string[]
  /** If its bar is too narrow, its label may stand beside it. */
  readonly isProminent?: boolean
  readonly isCollision?: boolean
  readonly awaits?: 'processor' | 'Receive'
}

export interface Step extends Span, Activity {
  /** A machine or a network, or the server while it is at its own work. */
  readonly place: EntityId
}

export const waitingActivity = (label: string, ...shorter: string[]): Activity => ({
  part: 'waiting',
  label,
  shorter,
})

export const FOR_PROCESSOR: Activity = {
  ...waitingActivity('waits for the processor', 'processor busy', 'waits'),
  awaits: 'processor',
}

/** The kernel's stages that are not simply shown by their names. */
const STAGES: Readonly<Record<string, Partial<Activity>>> = {
  'protocol out': { shorter: ['protocol'], isProminent: true },
  'protocol in': { shorter: ['protocol'], isProminent: true },
  'to interface': { label: 'copy to interface', shorter: ['copy'] },
  'from interface': { label: 'copy from interface', shorter: ['copy'] },
  'copy message': { shorter: ['copy'] },
  switch: { shorter: ['switch'] },
  // Process control is a Send to a kernel, and costs the same.
  suspend: { label: 'Send' },
  resume: { label: 'Send' },
  end: { label: 'Send' },
  'query-process': { label: 'Send' },
}

/** The kernel queues each of these stages directly behind another, which is therefore not among its causes. */
const QUEUED_BEHIND: Readonly<Record<string, readonly string[]>> = {
  'to interface': ['protocol out', 'packet of a move', 'segment'],
  'protocol in': ['from interface'],
  switch: ['segment'],
  call: ['segment'],
  Reply: ['segment'],
}

/** What precedes these records is another leg of the journey, or work for something else. */
const BOUNDARIES: readonly number[] = [
  Kind.sendOpen,
  Kind.sendClose,
  Kind.replied,
  Kind.forwarded,
  Kind.queued,
  Kind.received,
  Kind.handed,
  Kind.packetIn,
  Kind.frameQueued,
  Kind.timerEnd,
  Kind.moveOpen,
  Kind.moveClose,
]

const stageOf = (trace: Trace, open: RecordIndex): string => trace.field(open, 'burstOpen', 'stage')

/** The burst that ends on the same processor as this one begins, or NONE. */
function burstBefore(trace: Trace, open: RecordIndex): RecordIndex {
  for (let at = open - 1; at >= 0 && trace.time(at) === trace.time(open); at--)
    if (trace.kind(at) === Kind.burstClose && trace.entity(at) === trace.entity(open))
      return trace.span(at)
  return NONE
}

/** Whether two successive bursts are one job: queued together, or divided by a change of speed. */
function areOneJob(trace: Trace, first: RecordIndex, second: RecordIndex): boolean {
  if (first === NONE || trace.time(trace.cause(first)) !== trace.time(trace.cause(second)))
    return false
  const [before, stage] = [stageOf(trace, first), stageOf(trace, second)]
  return before === stage
    ? trace.field(trace.closeOf(first), 'burstClose', 'outcome') === 'pre-empted'
    : (QUEUED_BEHIND[stage]?.includes(before) ?? false)
}

/** A burst, after its siblings and its wait for the processor. */
export function jobSteps(trace: Trace, open: RecordIndex): Step[] {
  const { owner, stage, entity, cause } = trace.read(open, 'burstOpen')
  const place = hostOf(trace, entity)
  // The budget has only a small message's stages. Copying a segment or relaying a frame is protocol too.
  const part = budgetPartOf(stage) ?? 'protocol'
  const label = owner < 0 ? stageName(stage) : trace.localName(owner).replace(/#\d+$/, '')
  const look = owner < 0 ? STAGES[stage] : undefined
  const own: Step = { at: open, end: trace.closeOf(open), place, part, label, ...look }
  const before = burstBefore(trace, open)
  if (areOneJob(trace, before, open)) return [...jobSteps(trace, before), own]
  let busy = open
  while (busy !== NONE && trace.time(busy) > trace.time(cause)) {
    busy = burstBefore(trace, busy)
    // Kernel work never waits for a program, so a timer without a record has started it.
    if (busy === NONE || (owner < 0 && trace.field(busy, 'burstOpen', 'owner') >= 0)) return [own]
  }
  return [{ at: cause, end: open, place, ...FOR_PROCESSOR }, own]
}

/** The uninterrupted work on one machine that leads to a record, in order. */
export function workBefore(trace: Trace, record: RecordIndex): Step[] {
  const steps: Step[] = []
  let at = trace.cause(record)
  let reached = trace.kind(record) === Kind.burstOpen ? at : record
  while (
    at !== NONE &&
    trace.time(at) === trace.time(reached) &&
    !BOUNDARIES.includes(trace.kind(at))
  ) {
    if (trace.kind(at) === Kind.burstClose && trace.field(at, 'burstClose', 'outcome') === 'done') {
      at = trace.span(at)
      steps.unshift(...jobSteps(trace, at))
      reached = (steps[0] as Step).at
      // Before a call or a copy, the process was at its own work.
      if (['copy message', 'Reply', 'Forward'].includes(stageOf(trace, at))) break
    }
    at = trace.cause(at)
  }
  return steps
}

/** All that the kernels do for some frames within a span, including the work that follows each of them. */
export function workFor(trace: Trace, entities: ReadonlySet<EntityId>, { at, end }: Span): Step[] {
  const origins = [...BOUNDARIES, Kind.frameDone]
  return recordsOf(trace, ['burstOpen'], at, end)
    .filter(
      ({ owner, index }) =>
        owner < 0 && entities.has(trace.entity(causeAmong(trace, index, origins))),
    )
    .flatMap(({ index }) => jobSteps(trace, index))
}

/** The burst that a crash cuts short, or NONE. */
export function burstLostIn(trace: Trace, crash: RecordIndex): RecordIndex {
  for (let at = crash; trace.time(at) === trace.time(crash); at++)
    if (
      trace.kind(at) === Kind.burstClose &&
      hostOf(trace, trace.entity(at)) === trace.entity(crash)
    )
      return trace.span(at)
  return NONE
}

export const hasCollided = (trace: Trace, transmission: RecordIndex): boolean =>
  ofKind(trace, trace.entity(transmission), Kind.collision).length > 0

/** Cuts steps to a span, so that none overlap or are empty. Where several coincide, the last in the list counts. */
export function flattenSteps(trace: Trace, steps: readonly Step[], span: Span): Step[] {
  const within = (record: RecordIndex): RecordIndex => Math.max(span.at, Math.min(span.end, record))
  const edges = distinctAscending(steps.flatMap(({ at, end }) => [within(at), within(end)]))
  const places = new Map(edges.map((edge, i) => [edge, i]))
  const owners = new Array<Step | undefined>(edges.length)
  for (const step of steps)
    owners.fill(step, places.get(within(step.at)), places.get(within(step.end)))
  const flat: Step[] = []
  let previous: Step | undefined
  for (const [i, step] of owners.entries()) {
    const [at = NONE, end = at] = [edges[i], edges[i + 1]]
    if (trace.time(at) === trace.time(end)) continue
    if (step) flat.push({ ...step, at: step === previous ? (flat.pop() as Step).at : at, end })
    previous = step
  }
  return flat
}

export const durationOf = (trace: Trace, { at, end }: Span): number =>
  trace.time(end) - trace.time(at)
