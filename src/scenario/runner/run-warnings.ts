/** What a run of scripts shows to be a likely mistake: posts lost without a fault, and expressions without a value. */

import { sum } from '../../base/arithmetic.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import type { FoldContext } from '../../simulation/trace/fold.ts'
import { type EntityId, NONE } from '../../simulation/trace/record.ts'
import { isMetricError, NOT_EVALUABLE } from '../../simulation/trace/script.ts'
import type { RunSummary, Warning } from '../../simulation/trace/setup.ts'
import type { Machines } from './build-machines.ts'

type Counts = Map<string, number>

const NAMES_MAX = 6
const LOSSLESS = 'give “network” the options { "lossless": true }'

function loss(counts: Counts, section: string, cause: (names: string) => string): Warning[] {
  const names = [...counts.keys()]
  const total = sum([...counts.values()])
  if (total === 0) return []
  const more = names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : ''
  const lost = total === 1 ? '1 posted message was' : `${total} posted messages were`
  const says = `${lost} lost because ${cause(names.slice(0, NAMES_MAX).join(', ') + more)}, or ${LOSSLESS}.`
  return [{ place: `${section} "${names[0]?.split('.').at(-1)}"`, says }]
}

/** Call the returned function after the run. */
export function watchWarnings(
  context: FoldContext,
  { kernels }: Machines,
): (summary: Pick<RunSummary, 'limits' | 'metrics'>) => readonly Warning[] {
  const overruns: Counts = new Map()
  const abandoned: Counts = new Map()
  const add = (counts: Counts, name: string, count = 1): void =>
    void counts.set(name, (counts.get(name) ?? 0) + count)
  const nameOf = (entity: EntityId): string => context.nameOf(entity).replace(/#\d+/g, '')
  // Only posts count: the kernel retransmits every other frame of a script.
  const recipients = new Map<EntityId, EntityId>()
  context.on('messagePosted', ({ entity, recipient }) => void recipients.set(entity, recipient))
  context.on('overrun', ({ entity, receiver }) => {
    const to = recipients.get(context.parentOf(entity))
    if (to === undefined) return
    // A frame is broadcast until its recipient's address is known, and no other host misses it.
    const isForOther =
      to !== NONE && context.typeOf(to) === EntityType.process && context.parentOf(to) !== receiver
    if (!isForOther) add(overruns, nameOf(receiver))
  })
  context.on('frameDone', ({ entity, outcome }) => {
    if (outcome === 'abandoned' && recipients.has(context.parentOf(entity)))
      add(abandoned, nameOf(entity).replace(/\..*/, ''))
  })
  return ({ limits = [], metrics }) => {
    const dropped: Counts = new Map()
    for (const [process, count] of kernels.flatMap(({ droppedDatagrams }) => [...droppedDatagrams]))
      if (context.setup.programs?.[nameOf(process)]?.program === 'script')
        add(dropped, nameOf(process), count)
    const unevaluated = limits.filter(({ limit }) => limit === NOT_EVALUABLE)
    return [
      ...unevaluated
        .filter(({ check }, i) => unevaluated.findIndex((other) => other.check === check) === i)
        .map(({ check, says }) => ({ place: `assertions "${check}"`, says })),
      ...Object.entries(metrics)
        .filter(([, value]) => isMetricError(value))
        .map(([name, value]) => ({
          place: `metrics "${name}"`,
          says: `The metric cannot be evaluated${String(value).slice('error'.length)}.`,
        })),
      ...loss(overruns, 'hosts', (at) => `the receive buffers of ${at} were full. Raise “buffers”`),
      ...loss(dropped, 'processes', (at) => `the queue of ${at} was full. Take messages sooner`),
      ...loss(
        abandoned,
        'hosts',
        (at) => `${at} gave up after 16 collisions. Spread the posts over time`,
      ),
    ]
  }
}
