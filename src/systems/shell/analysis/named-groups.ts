/** The groups that users have named, and what became of each command `group`. */

import type { EntityId, LessonRecord, RecordIndex, Trace } from '../../../analysis/api.ts'
import { cached, groupBy, hostName, NONE, recordsOf } from '../../../analysis/api.ts'
import {
  type KernelMember,
  kernelMembers,
  membersAt,
} from '../../../analysis/lesson/process-groups.ts'
import { groupName } from '../../../analysis/wording/names.ts'
import { count } from '../../../analysis/wording/numbers.ts'
import { GROUP_ENTITY_PREFIX } from '../records.ts'
import { commandOf } from './work.ts'

export interface NamedGroup {
  readonly name: string
  readonly entity: EntityId
  readonly members: readonly KernelMember[]
}

/** Those that have had a member, in the order of their first. */
export const namedGroupsOf = cached((trace: Trace): NamedGroup[] => {
  if (recordsOf(trace, ['groupAddressed']).length === 0) return []
  return [...groupBy(kernelMembers(trace), ({ group }) => group)].flatMap(([entity, members]) => {
    const [, name] = trace.localName(entity).split(GROUP_ENTITY_PREFIX)
    return name ? { name, entity, members } : []
  })
})

export interface GroupCall {
  readonly begun: LessonRecord<'groupAddressed'>
  /** Undefined if its program is killed or crashes first. */
  readonly ended: LessonRecord<'groupAnswered'> | undefined
  readonly command: number
  /** The exchange of its multicast. NONE for a join or a departure, which goes to each host's manager. */
  readonly multicast: EntityId
  /** When it arrives at each host's member, which may be after the command's end. */
  readonly receipts: ReadonlyMap<string, RecordIndex>
  /** The hosts that have a member throughout the call, which never gets the multicast. */
  readonly missed: readonly string[]
  /** Those whose member gets it only after the call's end. */
  readonly late: readonly string[]
}

function receiptsOf(trace: Trace, exchange: EntityId): [host: string, at: RecordIndex][] {
  const receipts: [string, RecordIndex][] = []
  for (const index of exchange === NONE ? [] : trace.recordsOf(exchange)) {
    const record = trace.read(index)
    if (record.type === 'received') receipts.push([hostName(trace, record.receiver), index])
    if (record.type === 'controlled') receipts.push([hostName(trace, record.target), index])
  }
  return receipts
}

export const groupCallsOf = cached((trace: Trace): GroupCall[] => {
  const all = recordsOf(trace, ['groupAddressed'])
  if (all.length === 0) return []
  const ends = recordsOf(trace, ['groupAnswered'])
  return all.map((begun) => {
    const { entity, index, action, group } = begun
    const command = commandOf(trace, entity, index)
    // A program that migrates goes on as another entity.
    const ended =
      ends.find((each) => each.entity === entity) ??
      ends.find(
        (each) =>
          commandOf(trace, each.entity, each.index) === command &&
          all.every((other) => other.entity !== each.entity),
      )
    const isMulticast = action !== 'join' && action !== 'leave'
    const opened = recordsOf(trace, ['sendOpen'], index, ended?.index).find(
      (each) => trace.parentOf(each.entity) === entity,
    )
    const multicast = (isMulticast ? opened?.entity : undefined) ?? NONE
    const receipts = new Map(receiptsOf(trace, multicast).reverse())
    const { members = [] } = namedGroupsOf(trace).find(({ name }) => name === group) ?? {}
    const hosts = (isMulticast && ended ? membersAt(members, index) : [])
      .filter(({ end }) => end > (ended?.index ?? NONE))
      .map(({ host }) => host)
      .sort((a, b) => trace.find(a) - trace.find(b))
    const missed = hosts.filter((host) => !receipts.has(host))
    const late = hosts.filter(
      (host) => receipts.has(host) && isLate(trace, receipts.get(host), ended),
    )
    return { begun, ended, command, multicast, receipts, missed, late }
  })
})

/** A Send returns with its first reply, which may be a moment before the same frame is taken by another member. */
const SAME_FRAME_NS = 5e7

const isLate = (trace: Trace, receipt = NONE, ended: GroupCall['ended']): boolean =>
  trace.time(receipt) - (ended?.time ?? 0) > SAME_FRAME_NS

/** The members that join or leave through a request of this call that arrives after its end, perhaps for the second time. */
export function lateChangesOf(
  trace: Trace,
  { begun, ended }: GroupCall,
): LessonRecord<'joined' | 'left'>[] {
  if (!ended || begun.action === 'send' || begun.action === 'members') return []
  const arrivals = recordsOf(trace, ['sendOpen'], begun.index, ended.index)
    .filter(({ entity }) => trace.parentOf(entity) === begun.entity)
    .flatMap(({ entity }) => receiptsOf(trace, entity))
    .filter(([, at]) => isLate(trace, at, ended))
  const type = begun.action === 'join' ? 'joined' : 'left'
  return recordsOf(trace, [type], ended.index).filter(
    ({ entity, member, index, time }) =>
      groupName(trace, entity) === begun.group &&
      arrivals.some(
        ([host, at]) =>
          host === hostName(trace, member) && at < index && time - trace.time(at) < SAME_FRAME_NS,
      ),
  )
}

export const groupCallsOfCommand = (trace: Trace, command: number): GroupCall[] =>
  groupCallsOf(trace).filter((each) => each.command === command)

/** What its sender has learned, in a few words. It is empty if no host has confirmed a change, because a silent one may have made it. */
export function answersOf({ action }: GroupCall['begun'], answers: number): string {
  if (action === 'join') return answers > 0 ? `${answers} joined` : ''
  if (action === 'leave')
    return answers > 0 ? `${answers} ${answers > 1 ? 'have' : 'has'} left` : ''
  if (answers === 0) return 'no reply'
  if (action === 'send') return answers === 1 ? '1 reply' : `${answers} replies`
  return action === 'kill' ? `${answers} killed` : count(answers, 'member')
}
