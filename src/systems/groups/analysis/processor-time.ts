/** What a query costs the machines that hear it, as a bar for each. */
import { type EntityId, type Lesson, NONE } from '../../../analysis/api.ts'

/** `since` is the record at which the query is sent. */
export function addProcessorTime(
  lesson: Lesson,
  since: number,
  members: readonly EntityId[],
  bystanders: readonly EntityId[],
): void {
  const { trace, setup } = lesson
  const bursts = lesson
    .records('burstOpen')
    .filter(({ index }) => index > since && trace.closeOf(index) !== NONE)
  const machines = [...members, ...bystanders].flatMap((process) =>
    setup.hosts
      .filter(({ entity }) => entity === trace.parentOf(process))
      .map(({ name, processor }) => ({
        label: `${name} ${members.includes(process) ? 'member' : 'bystander'}`,
        tone: members.includes(process) ? ('reply' as const) : ('timer' as const),
        own: bursts.filter(({ entity }) => entity === processor),
      })),
  )
  const msUntil = (own: typeof bursts, until: number): number =>
    own.reduce(
      (sum, { index, time }) =>
        sum + Math.max(0, Math.min(until, trace.time(trace.closeOf(index))) - time),
      0,
    ) / 1e6
  const max = Math.max(0.1, ...machines.map(({ own }) => msUntil(own, Infinity)))
  lesson.figure('processor-time', ({ time }) => ({
    type: 'bars',
    title: 'CPU time spent on the query',
    durable: true,
    unit: 'ms',
    max,
    unmeasured: machines.every(({ own }) => msUntil(own, time) === 0),
    rows: machines.map(({ label, tone, own }) => ({
      label,
      parts: [{ value: msUntil(own, time), tone }],
    })),
  }))
}
