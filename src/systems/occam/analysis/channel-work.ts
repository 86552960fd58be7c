/** Whether the Transputers finish their program, and what blocks those that do not. */

import type { EntityId, Lesson, WorkDraft } from '../../../analysis/api.ts'
import {
  argumentsOf,
  done,
  failed,
  fewOrCounted,
  hostName,
  waiting,
} from '../../../analysis/api.ts'
import { CHANNEL_KINDS, WaitForGraph } from '../../../simulation/trace/wait-for.ts'

/** Returns the decisions to tell: those that a fault causes directly, if there are any. */
function addWaits(
  lesson: Lesson,
  work: WorkDraft,
  graph: WaitForGraph,
  deaths: ReadonlyMap<EntityId, number>,
): number[] {
  const name = (entity: EntityId): string => hostName(lesson.trace, entity)
  const starts = new Map(
    lesson
      .records('occamWaits')
      .map(({ entity, partner, direction, index }) => [
        `${entity} ${partner} ${direction === 'output'}`,
        index,
      ]),
  )
  const losses = new Map<string, number>()
  for (const { from, type, arrivals } of lesson.packets)
    for (const { to, at, lost } of arrivals)
      if (lost) losses.set(`${type} ${name(from)} ${name(to)}`, at)
  const cycle = new Set(graph.inCycle())
  const waits = graph.waits
    .filter(({ from }) => !deaths.has(from))
    .map(({ from, to, output }) => {
      const [own, peer] = [name(from), name(to)]
      // In a cycle, the neighbour would not have input the lost value anyway.
      const unheard = cycle.has(from) ? undefined : losses.get(`DATA ${own} ${peer}`)
      const loss = output
        ? (unheard ?? losses.get(`ACK ${peer} ${own}`))
        : losses.get(`DATA ${peer} ${own}`)
      // A neighbour in a cycle would never have answered, even if it had lived.
      const death = cycle.has(to) ? undefined : deaths.get(to)
      const fault = death ?? loss
      const at = Math.max(starts.get(`${from} ${to} ${output}`) ?? 0, fault ?? 0)
      const rendezvous = cycle.has(from)
        ? 'it is in a cycle in which each Transputer waits for the next'
        : `${peer} is blocked on another channel`
      const link = `a link never resends a lost ${output && unheard === undefined ? 'ACK' : 'value'}`
      const reason = death
        ? `a channel has no timeout to reveal that ${peer}’s process is gone`
        : loss
          ? link
          : rendezvous
      work.because(
        at,
        from,
        `waits forever to ${output ? 'send to' : 'receive from'} ${peer}`,
        reason,
        {
          rule: `blocks in its ${output ? 'output' : 'input'}`,
          restsOn: [fault],
        },
      )
      return { at, fault }
    })
  const struck = waits.filter(({ fault }) => fault)
  return (struck.length > 0 ? struck : waits).map(({ at }) => at)
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const nodes = lesson.processes('occam-node')
  const start = lesson.records('processCreated').find(({ entity }) => nodes.includes(entity))
  if (!start) return
  const { shape } = argumentsOf(lesson, start.entity)
  const head = {
    label: shape === 'grid' ? 'matrix product' : 'exchange',
    plural: 'programs',
    isShared: true,
    durable: true,
  }
  const graph = new WaitForGraph()
  for (const record of lesson.records(...CHANNEL_KINDS)) graph.apply(record)
  const dead = lesson
    .records('processDestroyed')
    .filter(({ entity, reason }) => reason !== 'exit' && nodes.includes(entity))
  const deaths = new Map(dead.map(({ entity, index }) => [entity, index]))
  const finished = lesson.records('occamFinished')
  const blocked = nodes.filter(
    (each) => !deaths.has(each) && !finished.some(({ entity }) => entity === each),
  )
  const [last, death] = [finished.at(-1), dead.at(-1)]
  if (blocked.length > 0) {
    const who = fewOrCounted(
      blocked.map((each) => hostName(lesson.trace, each)),
      'Transputers',
    )
    const isStuck = lesson.records('runEnd')[0]?.reason === 'quiescent'
    const isDeadlock = graph.inCycle().length > 0
    const sentence = isDeadlock
      ? 'The Transputers deadlock'
      : `${who} ${blocked.length > 1 ? 'are' : 'is'} blocked forever`
    work.operation(start, undefined, start.host, {
      ...head,
      ...waiting(isDeadlock ? 'a deadlocked channel' : `${who} to finish`),
      ...(isStuck && { sentence, restsOn: addWaits(lesson, work, graph, deaths) }),
    })
  } else if (death) {
    work.operation(start, death, start.host, {
      ...head,
      ...failed('lacks a result', `The ${head.label} lacks ${death.host}’s result`),
      restsOn: [death],
    })
  } else if (last) {
    work.operation(start, last, start.host, {
      ...head,
      ...done('finishes', `All ${nodes.length} Transputers finish the ${head.label}`),
      restsOn: [last],
    })
  }
}
