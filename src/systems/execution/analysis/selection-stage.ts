/** The stage of host selection: the run server, the users with their offers, and the hosts with their programs. */
import { type Chip, hostName, type Lesson, type StagePlan } from '../../../analysis/api.ts'
import { hostsOf, runServerSet } from './load-table.ts'

type Programs = ReadonlyMap<string, readonly { index: number; load: number; guests: number }[]>

const ON_STAGE = { stageOnly: true }

/** The offers for a user's latest query, in the order of their arrival. Only the first is used. */
function describeOffers(lesson: Lesson): void {
  const offers = new Map<number, Set<string>>()
  const arrived = lesson.packets
    .filter(({ type, request }) => type === 'REPLY' && request === 'host query')
    .flatMap(({ arrivals, exchange, from }) =>
      arrivals.map((each) => ({ ...each, exchange, from })),
    )
    .filter(({ lost }) => !lost)
  for (const { at, to, exchange, from } of arrived.sort((a, b) => a.at - b.at)) {
    const hosts = offers.get(exchange) ?? new Set()
    offers.set(exchange, hosts.add(hostName(lesson.trace, from)))
    lesson.row(
      at,
      to,
      'Offers',
      [...hosts].map((text, i) => ({ text, tone: i === 0 ? 'reply' : 'muted' })),
      ON_STAGE,
    )
  }
}

export function describeSelectionStage(lesson: Lesson, programs: Programs): void {
  const users = hostsOf(lesson, 'host-user')
  const isAlone = users.length === 1
  for (const [host, history] of programs)
    for (const { index, load, guests } of history) {
      const chipOf = (i: number): Chip =>
        i < load - guests ? { text: 'owner’s', tone: 'strong' } : { text: 'guest', tone: 'request' }
      lesson.row(
        Math.max(0, index),
        host,
        'Programs',
        Array.from({ length: load }, (_, i) => chipOf(i)),
        ON_STAGE,
      )
    }
  describeOffers(lesson)
  const machines = (isNarrow: boolean): StagePlan['machines'] => [
    { ...runServerSet(lesson, programs.size, 0), optional: false },
    {
      names: users,
      shape: 'workstation',
      tier: 1,
      width: isAlone ? 320 : isNarrow ? 102 : 146,
      colour: 'role',
      inside: isAlone
        ? [
            { state: 'status', large: true },
            { state: 'Offers', as: 'cells', label: 'Offers', room: Math.min(6, programs.size) },
          ]
        : [{ state: 'status', room: isNarrow ? 2 : 1 }],
    },
    {
      names: [...programs.keys()],
      shape: 'workstation',
      tier: 2,
      width: isNarrow ? 82 : 128,
      colour: isAlone ? 'Manager' : 'role',
      inside: isAlone
        ? [
            { state: 'status', large: true },
            { state: 'Manager', room: isNarrow ? 2 : 1 },
          ]
        : [{ state: 'status', large: true }],
      outside: [{ state: 'Programs', as: 'list', room: isAlone ? 3 : 6 }],
    },
  ]
  // The hosts stay in one row on a phone, so that no message passes through another host.
  lesson.stage({ layout: 'tiers', share: 0.55, machines: machines(false), narrow: machines(true) })
}
