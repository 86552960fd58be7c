/** Each update to a group of replicas: what its client reports, and which replicas apply it. */

import type { EntityId, Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  argumentsOf,
  crashAfter,
  fewOrCounted,
  groupBy,
  hostName,
  isDeclared,
  NONE,
  waiting,
} from '../../../analysis/api.ts'

interface Update {
  readonly start: LessonRecord
  readonly client: EntityId
  readonly number: number
  readonly sends: LessonRecord<'sendOpen'>[]
  /** The replicas that have handled it, and those that have applied it, once for each time. */
  readonly handled: LessonRecord<'executed'>[]
  readonly applied: LessonRecord<'executed'>[]

  end?: LessonRecord<'change:text'>
}

const FAILURES = ['no-answer', 'too-few', 'some-missing']
export const replicasOf = (lesson: Lesson): EntityId[] =>
  lesson.processes('replica').filter((each) => isDeclared(lesson, each))

function updatesOf(lesson: Lesson): Update[] {
  const { trace } = lesson
  const clients = new Set(lesson.processes('updater'))
  const updates: Update[] = []
  /** By client for the update in progress, and by exchange. */
  const owners = new Map<EntityId, Update>()
  const applying = new Set<EntityId>()
  for (const record of lesson.records(
    'change:value',
    'change:text',
    'sendOpen',
    'updateApplied',
    'executed',
  )) {
    const { type, entity, name } = record
    const client = trace.parentOf(entity)
    const update = owners.get(type === 'executed' ? entity : client)
    if (type === 'updateApplied') applying.add(entity)
    else if (type === 'change:value' && name === 'query' && clients.has(client)) {
      const next = {
        start: record,
        client,
        number: record.after,
        sends: [],
        handled: [],
        applied: [],
      }
      updates.push(next)
      owners.set(client, next)
    } else if (!update) continue
    else if (type === 'sendOpen') {
      update.sends.push(record)
      owners.set(entity, update)
    } else if (type === 'executed') {
      update.handled.push(record)
      if (applying.delete(record.server)) update.applied.push(record)
    } else if (type === 'change:text' && name === 'outcome' && record.after !== 'waiting')
      update.end = record
  }
  return updates
}

const named = (hosts: readonly string[]): string => fewOrCounted(hosts, 'replicas')

function reportOf({ end }: Update): 'interrupted' | 'failed' | 'sent' | 'OK' {
  if (!end) return 'interrupted'
  if (FAILURES.includes(end.after)) return 'failed'
  return end.after === 'unknown' ? 'sent' : 'OK'
}

function fateOf(
  { trace }: Lesson,
  update: Update,
  label: string,
  missing: readonly string[],
): Fate {
  const { start, applied, handled } = update
  const report = reportOf(update)
  const isFailure = report === 'failed' || report === 'interrupted'
  const state = isFailure ? 'failed' : 'done'
  const lead = {
    failed: `${start.host} reports failure`,
    interrupted: `${start.host} crashes`,
    sent: `${start.host} awaits no reply`,
    OK: `${start.host} reports OK`,
  }[report]
  const hosts = applied.map(({ server }) => hostName(trace, server))
  const twice = [...new Set(hosts.filter((host, i) => hosts.indexOf(host) < i))].sort()
  if (twice.length > 0)
    return {
      state,
      result: `${report}, repeated by ${named(twice)}`,
      sentence: `${named(twice)} ${twice.length > 1 ? 'apply' : 'applies'} ${label} more than once`,
      isWrong: true,
    }
  if (missing.length === 0 && handled.length > 0)
    return {
      state,
      result: `${report}, reaches every member`,
      sentence: isFailure
        ? `${lead}, but every member gets ${label}`
        : `Every member receives ${label}`,
    }
  const who = handled.length === 0 ? 'all replicas' : named(missing)
  const verb = missing.length > 1 || handled.length === 0 ? 'miss' : 'misses'
  return {
    state,
    result: `${report}, missed by ${who}`,
    sentence:
      report === 'interrupted'
        ? `${lead} before ${label} has reached every replica`
        : `${lead}, ${report === 'OK' ? 'but' : 'and'} ${who} ${verb} ${label}`,
  }
}

/** A restarted replica replaces the earlier one on its machine from the time when it joins. */
const hasJoined = (changes: readonly LessonRecord[] | undefined, at: number): boolean =>
  (changes?.[0]?.index ?? NONE) < at

function hasLeft(
  changes: readonly LessonRecord<'joined' | 'left'>[] | undefined,
  at: number,
): boolean {
  const change = changes?.findLast(({ index }) => index < at)
  return change?.type === 'left' && change.reason === 'left'
}

function addCrashes(lesson: Lesson, work: WorkDraft, replicas: readonly EntityId[]): void {
  const crashes = lesson.records('crash')
  for (const { index, member, reason } of lesson.records('left')) {
    const crash = crashes.findLast((each) => each.index < index)
    if (!crash || reason !== 'crash' || !replicas.includes(member)) continue
    const host = lesson.trace.find(crash.host)
    const staysOut =
      work.model.outages.some(({ at, end }) => at === crash.index && end !== NONE) &&
      !lesson
        .records('joined')
        .some((each) => each.index > index && lesson.trace.parentOf(each.member) === host)
    if (staysOut)
      work.because(crash, member, 'stays out of the group', 'nothing restarts its member process')
    else
      work.because(crash, member, 'leaves the group', 'the crash has destroyed its member process')
  }
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const { trace } = lesson
  const replicas = replicasOf(lesson)
  const memberships = groupBy(lesson.records('joined', 'left'), ({ member }) => member)
  const groups = groupBy(replicas, (each) => argumentsOf(lesson, each).group)
  const packets = groupBy(lesson.packets, ({ exchange }) => exchange)

  const receipts = groupBy(lesson.records('received'), ({ entity }) => entity)
  const crashes = lesson.records('crash')
  addCrashes(lesson, work, replicas)
  for (const update of updatesOf(lesson)) {
    const { start, end, client, number, sends, handled } = update
    const { group, about } = argumentsOf(lesson, client)
    const noun = about === 'time' ? 'request' : 'update'
    const label = `${noun} #${number}`
    const head = { label: isDeclared(lesson, client) ? `call ${number}` : 'send', plural: 'calls' }
    const last = end ?? crashAfter(lesson, start.host, start.index)
    if (!last) {
      work.operation(start, undefined, client, { ...head, ...waiting('replies') })
      continue
    }
    const reached = new Set(handled.map(({ server }) => hostName(trace, server)))
    const members = [...groupBy(groups.get(group) ?? [], (each) => hostName(trace, each)).values()]
      .map((own) => own.findLast((each) => hasJoined(memberships.get(each), last.index)) ?? own[0])
      .flatMap((each) =>
        each === undefined || hasLeft(memberships.get(each), last.index) ? [] : each,
      )
    const hosts = new Set(members.map((each) => hostName(trace, each)))
    const missing = [...hosts].filter((host) => !reached.has(host))
    const until = Math.max(last.index, handled.at(-1)?.index ?? 0)
    const absences = [
      ...crashes
        .filter(({ host, index }) => missing.includes(host) && index < until)
        .map(({ index }) => index),
      ...sends
        .flatMap(({ entity }) => packets.get(entity) ?? [])
        .flatMap(({ arrivals }) => arrivals.filter(({ lost }) => lost).map(({ at }) => at)),
    ]
    const stated = work.statedBy(client, start, last)
    const ofKernel = sends
      .flatMap(({ entity }) => receipts.get(entity) ?? [])
      .map(({ index }) => index)
    work.operation(start, until, client, {
      ...head,
      ...fateOf(lesson, update, label, missing),
      // The client reports before the slowest replica has finished.
      ...(last.index < until && {
        waits: [{ at: last.index, words: `${reportOf(update)}, replicas still at work` }],
      }),
      restsOn: [
        last,
        stated[0]?.at,
        stated.at(-1)?.at,
        work.statedAs('applies the update again').find((at) => at > start.index && at < until),
        ...ofKernel,
        ...absences,
      ],
    })
  }
}
