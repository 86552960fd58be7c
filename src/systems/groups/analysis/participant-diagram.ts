/** The processes that a user starts: their states, each kernel's table, and the group's membership over time. */

import type { EntityId, Lesson, StagePlan, Tone } from '../../../analysis/api.ts'
import {
  foundingsOf,
  groupBy,
  hostName,
  joinWithAnd,
  kernelMembers,
  membersAt,
  NONE,
  PARTITIONS,
  servesCalls,
  sideAt,
} from '../../../analysis/api.ts'
import { nameMessages } from './membership-diagram.ts'
import { createdGroup, creatingJoins, describeWork, shortName } from './participant-work.ts'

const PROCESSES_MAX = 3

const STAGE: StagePlan = {
  layout: 'cable',
  share: 0.56,
  wraps: true,
  machines: [
    {
      names: ['*'],
      shape: 'workstation',
      width: 188,
      colour: 'role',
      inside: [
        { state: 'processes', as: 'processes', room: PROCESSES_MAX },
        { state: 'Table', as: 'cells', room: PROCESSES_MAX, label: 'kernel' },
      ],
    },
  ],
}

type Activity = 'idle' | 'waits' | 'suspended'

const TONES: Readonly<Record<Activity, Tone>> = {
  idle: 'plain',
  waits: 'strong',
  suspended: 'pending',
}

/** A process that is ready or running is between two of these, and keeps its look for that instant. */
const ACTIVITIES: Readonly<Record<string, Activity>> = {
  receiving: 'idle',
  'awaiting-reply': 'waits',
  'get-reply': 'waits',
  suspended: 'suspended',
}

interface Change {
  readonly index: number
  readonly process: EntityId
  readonly activity: Activity | 'ended'
}

function activityChanges(lesson: Lesson): Change[] {
  const latest = new Map<EntityId, Change['activity']>()
  return lesson.records('processCreated', 'change:state', 'processDestroyed').flatMap((record) => {
    const { index, entity: process, name } = record
    const before = latest.get(process)
    const isStart =
      record.type === 'processCreated' && !servesCalls(name) && !name.startsWith('launcher')
    if (!(before || isStart) || before === 'ended') return []
    let activity: Change['activity'] = isStart ? 'idle' : 'ended'
    if (record.type === 'change:state')
      activity = ACTIVITIES[record.after] ?? (before === 'waits' ? before : 'idle')
    latest.set(process, activity)
    return activity === before ? [] : { index, process, activity }
  })
}

function describeProcesses(lesson: Lesson, changes: readonly Change[]): void {
  for (const [process, own] of groupBy(changes, (each) => each.process)) {
    const name = shortName(lesson, process)
    for (const [i, { index, activity }] of own.entries()) {
      if (i === 0) lesson.mark(index, process, `${name} starts`, 'muted')
      if (activity === 'ended') continue
      const [end, tone] = [own[i + 1]?.index, TONES[activity]]
      lesson.chip(index, end, process, name, {
        tone,
        state: activity === 'idle' ? undefined : activity,
      })
      if (activity === 'waits') lesson.span(index, end, process, `${name} waits`, { tone })
    }
  }
  const started = new Set(changes.map(({ process }) => process))
  for (const { index, entity, reason } of lesson.records('processDestroyed')) {
    if (!started.has(entity) || reason === 'crash') continue
    const name = shortName(lesson, entity)
    if (reason === 'exit') lesson.mark(index, entity, `${name} exits`, 'muted')
    else lesson.mark(index, entity, `${name} is destroyed`, 'loss')
  }
}

/** A machine has one bar for all its suspended processes, because several would cover one another. */
function describeSuspensions(lesson: Lesson, changes: readonly Change[]): void {
  const { trace } = lesson
  for (const [host, own] of groupBy(changes, ({ process }) => hostName(trace, process))) {
    const suspended = new Set<string>()
    const states = own.flatMap(({ index, process, activity }) => {
      const name = shortName(lesson, process)
      if (activity === 'suspended') suspended.add(name)
      else if (!suspended.delete(name)) return []
      return { index, names: [...suspended].sort() }
    })
    for (const [i, { index, names }] of states.entries()) {
      const end = states[i + 1]?.index
      if (names.length === 0 || (end && trace.time(end) === trace.time(index))) continue
      const label = `${joinWithAnd(names)} ${names.length > 1 ? 'are' : 'is'} suspended`
      lesson.span(index, end, host, label, { tone: TONES.suspended })
    }
  }
}

/** A process is offered what it can do in its state, and a machine what has an effect on some process. */
function offersOf(
  lesson: Lesson,
  host: string,
  live: ReadonlyMap<EntityId, Activity>,
  members: ReadonlySet<EntityId>,
): string[] {
  const own = [...live].filter(([process]) => hostName(lesson.trace, process) === host)
  const ofProcesses = own.flatMap(([process, activity]) => {
    const names = {
      idle: [members.has(process) ? 'leave' : 'join', 'send', 'suspend', 'exit'],
      waits: ['suspend'],
      suspended: ['resume'],
    }[activity]
    return names.map((name) => `${name} ${shortName(lesson, process)}`)
  })
  const activities = [...members].flatMap((member) => live.get(member) ?? [])
  return [
    ...(own.length < PROCESSES_MAX ? ['start', 'add'] : []),
    'multicast',
    ...(activities.some((each) => each !== 'suspended') ? ['suspend-all'] : []),
    ...(activities.includes('suspended') ? ['resume-all'] : []),
    ...(activities.length > 0 ? ['destroy-all'] : []),
    ...ofProcesses,
  ]
}

function describeMachines(lesson: Lesson, changes: readonly Change[]): void {
  const live = new Map<EntityId, Activity>()
  const members = new Set<EntityId>()
  const shown = new Map<string, string>()
  const describe = (at: number): void => {
    for (const { name: host } of lesson.setup.hosts) {
      lesson.offered(at, host, offersOf(lesson, host, live, members))
      const table = [...members]
        .filter((member) => hostName(lesson.trace, member) === host)
        .map(
          (member) =>
            ({
              text: shortName(lesson, member),
              tone: live.has(member) ? 'group' : 'loss',
            }) as const,
        )
      const key = JSON.stringify(table)
      if (shown.get(host) !== key) lesson.row(at, host, 'Table', table)
      shown.set(host, key)
    }
  }
  describe(0)
  const all = [...changes, ...lesson.records('joined', 'left')].sort((a, b) => a.index - b.index)
  for (const change of all) {
    if ('type' in change) members[change.type === 'joined' ? 'add' : 'delete'](change.member)
    else if (change.activity === 'ended') live.delete(change.process)
    else live.set(change.process, change.activity)
    describe(change.index)
  }
}

/** The group's lane shows what no machine knows: the union of the kernels' tables, on each side of a partition. */
function describeGroupLane(lesson: Lesson): { at: number; end: number; label: string }[] {
  lesson.node('Group', { card: false, lane: true, order: -1 })
  const states = lesson.records('joined', 'left', ...PARTITIONS).map((change) => {
    const members = membersAt(kernelMembers(lesson.trace), change.index)
    const sides = groupBy(members, ({ host }) => sideAt(lesson, change.index, host))
    const lists = [...sides.values()].map((side) =>
      side
        .map(({ process }) => shortName(lesson, process))
        .sort()
        .join(', '),
    )
    return { change, label: lists.sort().join(' cut off from ') }
  })
  const bars = states.filter(({ label }, i) => label !== states[i - 1]?.label)
  return bars.flatMap(({ change, label }, i) => {
    const next = bars[i + 1]?.change
    if (!label || next?.time === change.time) return []
    lesson.span(change, next, 'Group', label, { tone: 'group' })
    return { at: change.index, end: next?.index ?? NONE, label }
  })
}

/** Every process here means the same group, so two foundings are one again when the network is whole. */
function declareGroups(lesson: Lesson): void {
  const lane = describeGroupLane(lesson)
  const aliases = (from: number, to: number): string[] =>
    lane.filter(({ at, end }) => at < to && from < end).map(({ label }) => label)
  const merges = lesson
    .records('isolationEnded', 'cableHealed')
    .map(({ index }) => index)
    .filter(
      (at) => new Set(lesson.setup.hosts.map(({ name }) => sideAt(lesson, at, name))).size === 1,
    )
  for (const group of foundingsOf(lesson, merges)) {
    const members = group.members.map((each) => ({
      ...each,
      name: shortName(lesson, each.process),
    }))
    lesson.processGroup({ ...group, members, aliases })
  }
  // The stage tells two foundings apart by breaking their outline at the partition.
  for (const { at, end, process, group } of kernelMembers(lesson.trace))
    lesson.member(at, end, process, lesson.trace.localName(group).replace(/^group/, 'group '))
}

function describeGroup(lesson: Lesson): void {
  const changes = lesson.records('joined', 'left')
  const creations = creatingJoins(lesson)
  for (const change of changes) {
    const { index, member } = change
    const name = shortName(lesson, member)
    if (change.type === 'joined') {
      lesson.mark(
        index,
        member,
        `${name} ${creations.has(index) ? `creates ${createdGroup(lesson, change)}` : 'joins'}`,
        'group',
      )
    } else if (change.reason === 'left') lesson.mark(index, member, `${name} leaves`, 'muted')
  }
  for (const { index, member, reason } of lesson.records('joinRefused'))
    if (reason === 'anotherUser')
      lesson.mark(index, member, `${shortName(lesson, member)} is refused`, 'loss')
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  lesson.omit('variables', 'groups', 'states')
  lesson.stage(STAGE, { overrides: true })
  for (const { name } of lesson.setup.hosts) lesson.role(name, 'host')
  nameMessages(lesson)
  lesson.nameMessages(({ entity, exchange, type, request }) => {
    // A message within one machine only passes the user's operation to a process.
    if (entity === exchange) return null
    return request !== '' && (type === 'SEND' || type === 'REPLY') ? type : undefined
  })
  const changes = activityChanges(lesson)
  describeProcesses(lesson, changes)
  describeSuspensions(lesson, changes)
  describeMachines(lesson, changes)
  declareGroups(lesson)
  describeGroup(lesson)
}
