/** The processes of a job and their states. A Sandbox draws them as circles within the outline of their group. */

import type { EntityId, Lesson, StagePlan, Tone } from '../../../analysis/api.ts'
import { argumentsOf, hostName, kernelMembers } from '../../../analysis/api.ts'

export const JOB = 'Job’s group'
/** The lesson's outline encloses whole machines, whereas the group consists of processes. */
export const HOSTS = 'Hosts of the job’s process group'

const HOST = { shape: 'workstation', width: 170, colour: 'role' } as const
const SANDBOX_STAGE: StagePlan = {
  layout: 'cable',
  share: 0.49,
  wraps: true,
  machines: [
    {
      ...HOST,
      names: ['O'],
      inside: [{ state: 'Needs' }, { state: 'Answers', as: 'list', room: 4, vacant: false }],
    },
    {
      ...HOST,
      names: ['*'],
      // The first line stays empty, so that the outline's name has room on a narrow machine.
      inside: [{ state: 'Outline' }, { state: 'processes', as: 'processes' }, { state: 'Worker' }],
    },
  ],
}

export const TONES = {
  running: 'reply',
  'not in the job': 'muted',
  suspended: 'timer',
  destroyed: 'muted',
  exited: 'muted',
  crashed: 'loss',
  orphan: 'loss',
  'suspended orphan': 'timer',
} satisfies Record<string, Tone>

interface Change {
  readonly index: number
  readonly state: keyof typeof TONES
}
export interface Member {
  readonly process: EntityId
  readonly host: string
  readonly role: string
  readonly changes: readonly Change[]
}

const isAlive = ({ state }: Change): boolean => !['destroyed', 'exited', 'crashed'].includes(state)

function lifeOf(lesson: Lesson, process: EntityId, role: string): Member {
  const host = hostName(lesson.trace, process)
  const changes: Change[] = []
  const kinds = [
    'processCreated',
    'controlled',
    'processDestroyed',
    'crash',
    'joined',
    'left',
  ] as const
  const first = argumentsOf(lesson, process).byHand === 'on' ? 'not in the job' : 'running'
  let unsuspended: Change['state'] = first
  for (const record of lesson.records(...kinds)) {
    const { index } = record
    if (record.type === 'controlled') {
      if (record.target === process && record.operation === 'suspend')
        changes.push({ index, state: 'suspended' })
      if (record.target === process && record.operation === 'resume')
        changes.push({ index, state: unsuspended })
    } else if (record.type === 'crash') {
      if (record.host !== host || changes.length === 0) continue
      return { process, host, role, changes: [...changes, { index, state: 'crashed' }] }
    } else if (record.type === 'joined' || record.type === 'left') {
      if (record.member !== process || (record.type === 'left' && record.reason !== 'left'))
        continue
      unsuspended = record.type === 'joined' ? 'running' : 'not in the job'
      const last = changes.at(-1)?.state
      if (last !== 'suspended' && last !== unsuspended) changes.push({ index, state: unsuspended })
    } else if (record.entity !== process) continue
    else if (record.type === 'processCreated') changes.push({ index, state: first })
    else {
      const state = record.reason === 'exit' ? 'exited' : 'destroyed'
      return { process, host, role, changes: [...changes, { index, state }] }
    }
  }
  return { process, host, role, changes }
}

/** The lesson has one job. A process that stays alive after the operator considers it ended is an orphan. */
export function memberOf(lesson: Lesson, process: EntityId, role: string): Member {
  const member = lifeOf(lesson, process, role)
  const [ended] = lesson.records('jobEnded')
  const last = member.changes.at(-1)
  if (!ended || !last || !isAlive(last) || last.state === 'not in the job') return member
  const index = Math.max(ended.index, last.index)
  return { ...member, changes: [...member.changes, { index, state: 'orphan' }] }
}

export function describeMember(lesson: Lesson, member: Member, members: readonly Member[]): void {
  const { host, role, changes } = member
  // A card lists chips by age, so all of a host's chips are renewed together to keep their order.
  const renewals = members
    .filter((each) => each.host === host)
    .flatMap((each) => each.changes.map(({ index }) => index))
  for (const [i, { index, state }] of changes.entries()) {
    const end = changes[i + 1]?.index
    if (state === 'crashed') continue
    const starts = [...new Set(renewals)]
      .filter((at) => at >= index && at < (end ?? Infinity))
      .sort((a, b) => a - b)
    for (const [n, start] of starts.entries())
      lesson.chip(start, starts[n + 1] ?? end, host, `${role} ${state}`, { tone: TONES[state] })
  }
  drawHistory(lesson, member)
}

function drawHistory(lesson: Lesson, { host, role, changes }: Member, name = role): void {
  for (const [i, { index, state }] of changes.entries()) {
    const end = changes[i + 1]?.index
    if (state === 'suspended' && role === 'worker')
      lesson.span(index, end, host, state, { tone: TONES[state] })
    if (state === 'destroyed')
      lesson.mark(index, host, `${name} ends`, 'muted', undefined, `${role} ends`)
    if (state === 'orphan' && role === 'worker')
      lesson.span(index, end, host, 'orphaned', { tone: 'loss' })
    if (state === 'suspended orphan')
      lesson.span(index, end, host, 'orphaned and suspended', { tone: TONES[state] })
  }
}

/** A Sandbox has one job after another. A worker is an orphan from the end of its own job until a new one takes it in. */
export function sandboxMemberOf(lesson: Lesson, process: EntityId): Member {
  const member = lifeOf(lesson, process, 'worker')
  const memberships = lesson.records('joined', 'left').filter((each) => each.member === process)
  const ends = lesson
    .records('jobEnded')
    .filter(({ index }) => memberships.findLast((each) => each.index < index)?.type === 'joined')
    .map(({ index }) => ({ index, hasEnded: true }))
  const adoptions = lesson.packets
    .filter(
      ({ program, request, type }) =>
        program === 'job-operator' && request === 'add' && type === 'REPLY',
    )
    .filter(({ from }) => hostName(lesson.trace, from) === member.host)
    .map(({ sent }) => ({ index: sent, hasEnded: false }))
  const changes: Change[] = []
  let own: Change['state'] | undefined
  let isOrphan = false
  for (const event of [...member.changes, ...ends, ...adoptions].sort(
    (a, b) => a.index - b.index,
  )) {
    if ('state' in event) own = event.state
    else isOrphan = event.hasEnded
    isOrphan &&= own === 'running' || own === 'suspended'
    const asOrphan = own === 'suspended' ? 'suspended orphan' : 'orphan'
    const state = isOrphan ? asOrphan : own
    if (state && state !== changes.at(-1)?.state) changes.push({ index: event.index, state })
  }
  return { ...member, changes }
}

export function describeSandboxMembers(lesson: Lesson, members: readonly Member[]): void {
  lesson.stage(SANDBOX_STAGE, { overrides: true })
  for (const member of members) {
    const { process, host, changes } = member
    // Between close rows, “worker ends” could be taken for the neighbour's.
    drawHistory(lesson, member, host.toLowerCase())
    for (const [i, change] of changes.entries()) {
      const { state } = change
      const tone = TONES[state]
      if (changes[i - 1]?.state.endsWith('orphan') && !state.endsWith('orphan') && isAlive(change))
        lesson.work((work) =>
          work.because(
            change,
            host,
            'gives its orphan to the new job',
            'that worker has outlived the old job, and the new one uses the same group',
          ),
        )
      if (isAlive(change))
        lesson.chip(change, changes[i + 1], process, host.toLowerCase(), { tone })
      const text = state === 'suspended orphan' ? state : `worker ${state}`
      if (state !== 'crashed')
        lesson.row(change, host, 'Worker', [{ text, tone }], { stageOnly: true })
    }
  }
  for (const { at, end, process, host } of kernelMembers(lesson.trace)) {
    lesson.member(at, end, process, JOB)
    // Stored steps may highlight the hosts by this name.
    lesson.member(at, end, host, HOSTS)
  }
}
