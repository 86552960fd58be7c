/** How a system declares a group, and the kernels' memberships from which most do so. */

import { cached } from '../../base/cached.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import { hostName } from '../wording/names.ts'
import type { Stretch } from './declared-bar.ts'
import type { LessonModel, LessonNode } from './model.ts'
import { recordsOf } from './records.ts'

/** One stay of a process in a group. */
export interface GroupMember {
  readonly at: RecordIndex
  /** NONE if it never ends. */
  readonly end: RecordIndex
  readonly host: string
  /** How the group's bar lists it; by default as its machine. */
  readonly name?: string
  /** With it, the bar also marks a join or a departure that leaves the list as it is. */
  readonly process?: EntityId
}

/** From its record on, a group's bar has these words. Without any, it has a gap. */
export type GroupState = Pick<Stretch, 'at' | 'words' | 'lastingWords'>

export interface ProcessGroup {
  readonly name: string
  readonly members: readonly GroupMember[]
  /** By default it has a row of its own. */
  readonly row?: string
  /** The label of an outline around machines, which each of them leaves with its last member. */
  readonly outline?: string
  /** The kernels' group that it stands for. */
  readonly entity?: EntityId
  /** The kernels' group to which its multicasts go, if that is another. */
  readonly address?: EntityId | undefined
  /** By default its bar lists the members, and the latest change. */
  readonly states?: readonly GroupState[]
  /** Former labels of its bar between two records, by which stored steps still find it. */
  readonly aliases?: (at: RecordIndex, end: RecordIndex) => readonly string[]
  /** The lesson is not about it, so it has a row only in a step that highlights it. */
  readonly isInternal?: boolean
  /** It has a row even if it is internal. */
  readonly keepsRow?: boolean
}

export interface KernelMember extends GroupMember {
  readonly group: EntityId
  readonly process: EntityId
}

/** In the order of their joins. */
export const kernelMembers = cached((trace: Trace): readonly KernelMember[] => {
  const all: KernelMember[] = []
  const present = new Map<string, { readonly host: string; end: RecordIndex }>()
  for (const record of recordsOf(trace, ['joined', 'left'])) {
    const { type, index: at, entity: group, member: process } = record
    const key = `${group} ${process}`
    const known = present.get(key)
    if (type === 'joined') {
      const member = { at, end: NONE, group, process, host: hostName(trace, process) }
      present.set(key, member)
      all.push(member)
    } else if (known) known.end = at
  }
  // A kernel empties its table in the records that follow its crash.
  const crashes = recordsOf(trace, ['crash'])
  return all.map((member) => {
    const crash = crashes.find(({ host, index }) => host === member.host && index > member.at)
    return crash && crash.index < member.end ? { ...member, end: crash.index } : member
  })
})

/** Those who are members once a record has happened. */
export const membersAt = <T extends GroupMember>(members: readonly T[], record: RecordIndex): T[] =>
  members.filter(({ at, end }) => at <= record && record < end)

/** Whether a machine has dropped out of an outline. One that is still starting up has not. */
export function hasLeftOutline(
  { processGroups, outages, trace }: LessonModel,
  label: string,
  { host }: LessonNode,
  prefix: number,
): boolean {
  const groups = processGroups.filter(({ outline }) => outline === label)
  if (groups.length === 0) return false
  const name = trace.nameOf(host)
  const stays = groups.flatMap(({ members }) =>
    members.filter((member) => member.host === name && member.at < prefix),
  )
  return stays.length > 0
    ? stays.every(({ end }) => end < prefix)
    : outages.some((outage) => outage.host === host && outage.at < prefix)
}
