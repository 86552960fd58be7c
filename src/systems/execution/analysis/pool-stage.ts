/** The pool's stage: the run server, the users, and below them each processor with its queue. */
import type { Chip, Lesson, StagePlan } from '../../../analysis/api.ts'
import { isRunByHand } from '../../../analysis/api.ts'
import { hostsOf, runServerSet } from './load-table.ts'
import { queuesOf } from './queues-figure.ts'

type MachineSet = StagePlan['machines'][number]

const ON_STAGE = { stageOnly: true }
const JOB = { state: 'Job', large: true }
const SCREEN = [{ state: 'Screen' }, { state: 'Results' }]
const QUEUE = { state: 'Queue', as: 'list', label: 'queue', room: 3 } as const
const LOST = {
  state: 'Lost',
  while: 'Lost',
  as: 'cells',
  label: 'lost',
  room: 2,
  vacant: false,
} as const

export const poolLabel = (policy: unknown): string =>
  policy === 'private' ? 'Private processors' : 'Processor pool'

/** Ten machines stay in one row on a phone, so that no message passes through another machine. */
const widthOf = (row: readonly string[], isNarrow: boolean): number =>
  row.length <= 6 ? 112 : isNarrow ? 60 : 76

/** More users and processors than this are too small in one row. */
const MOST_IN_A_ROW = 8

/** A Sandbox has few machines. In one row they are larger, and leave the history a lane for each. */
function sandboxPlan(
  server: MachineSet,
  users: string[],
  workers: string[],
  policy: string,
): StagePlan {
  const isShared = policy === 'one-queue'
  return {
    layout: 'cable',
    share: 0.42,
    wraps: true,
    machines: [
      {
        names: users,
        shape: 'workstation',
        label: 'Users’ workstations',
        width: 108,
        colour: 'role',
        inside: SCREEN,
      },
      {
        ...server,
        tier: 0,
        optional: false,
        width: Math.max(140, 40 * workers.length),
        inside: [{ state: 'role' }, ...(isShared ? [QUEUE] : (server.inside ?? []))],
        outside: isShared ? [LOST] : [],
      },
      {
        names: workers,
        shape: 'processor',
        label: poolLabel(policy),
        colour: 'Job',
        width: 104,
        inside: [
          JOB,
          { state: 'Progress', as: 'progress' },
          ...(isShared ? [] : [{ ...QUEUE, room: 2 }]),
        ],
        outside: [LOST],
      },
    ],
  }
}

function planOf(
  lesson: Lesson,
  users: string[],
  workers: string[],
  policy: string,
  isNarrow = false,
): StagePlan {
  const server = runServerSet(lesson, workers.length, 1)
  const desks: MachineSet = {
    names: users,
    shape: 'workstation',
    label: 'Users’ workstations',
    width: widthOf(users, isNarrow),
  }
  const plan = { layout: 'tiers', share: 0.62 } as const
  if (workers.some((host) => users.includes(host)))
    return {
      ...plan,
      machines: [
        { ...desks, colour: 'Job', inside: [JOB], outside: [QUEUE] },
        { names: ['*'], shape: 'processor', tier: 1, optional: true },
      ],
    }
  if (isRunByHand(lesson) && users.length + workers.length <= MOST_IN_A_ROW)
    return sandboxPlan(server, users, workers, policy)
  const isShared = policy === 'one-queue'
  // Jobs pass through a shared queue. A run server only names a processor, so it stands out of their way.
  const tiers =
    policy === 'pooled' ? { server: 0, users: 1, workers: 2 } : { users: 0, server: 1, workers: 2 }
  const sources = isShared ? workers.map(() => server.names[0] ?? '') : users
  const hasLinks = policy !== 'pooled' && sources.length === workers.length
  return {
    ...plan,
    links: hasLinks ? workers.map((worker, i) => [sources[i] ?? '', worker]) : [],
    machines: [
      {
        ...desks,
        tier: tiers.users,
        inside: isRunByHand(lesson) ? SCREEN : [{ state: 'status' }],
      },
      isShared
        ? { ...server, inside: [{ state: 'role' }, { state: 'Queue', as: 'queue', room: 6 }] }
        : { ...server, tier: tiers.server, optional: policy === 'private' },
      {
        names: workers,
        shape: 'processor',
        label: poolLabel(policy),
        tier: tiers.workers,
        colour: 'Job',
        width: widthOf(workers, isNarrow),
        inside: [JOB],
        outside: isShared ? [] : [QUEUE],
      },
    ],
  }
}

export function describePoolStage(
  lesson: Lesson,
  users: string[],
  workers: string[],
  policy: string,
): void {
  const owners = new Map(lesson.records('jobSubmitted').map(({ job, host }) => [job, host]))
  const ownerOf = (job: number): string => owners.get(job) ?? 'job'
  for (const [host, history] of queuesOf(lesson, [...workers, ...hostsOf(lesson, 'run-server')]))
    for (const { index, running, waiting } of [
      { index: 0, running: 'idle', waiting: [] },
      ...history,
    ]) {
      // A processor is not idle in the moment between two jobs.
      const isStarting =
        running === 'idle' &&
        waiting.length > 0 &&
        history.some((each) => each.index > index && each.running === waiting[0])
      const job: Chip =
        typeof running === 'number'
          ? { text: ownerOf(running), tone: 'request' }
          : { text: isStarting ? 'starting' : running, tone: 'muted' }
      lesson.row(index, host, 'Job', [job], ON_STAGE)
      lesson.row(
        index,
        host,
        'Queue',
        waiting.map((each) => ({ text: ownerOf(each), tone: 'timer' })),
        ON_STAGE,
      )
    }
  const plan = planOf(lesson, users, workers, policy)
  const narrow = planOf(lesson, users, workers, policy, true).machines
  lesson.stage(isRunByHand(lesson) ? plan : { ...plan, narrow })
}
