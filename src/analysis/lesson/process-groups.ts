/** How a system declares a group, and the kernels' memberships from which most do so. */

import { cached } from '../../base/cached.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { hostName } from '../wording/names.ts'
import type { DeclaredBar, Stretch } from './declared-bar.ts'
import type { Tone } from './figure.ts'
import type { LessonModel, LessonNode } from './model.ts'
import { recordsOf } from './records.ts'
import { Intervals } from './sorted.ts'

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

/** What a shell knows of a group that is one of its jobs. The group's first member is the job's leader. */
export interface ShellJob {
  /** The workstation. */
  readonly owner: string
  /** Only a background job has one. */
  readonly number: number | undefined
  readonly line: string
  /** A simulated user has typed it. */
  readonly isSimulated: boolean
}

export interface ProcessGroup extends Pick<DeclaredBar, 'shortNames' | 'isAmongOthers'> {
  /** By default `group`. */
  readonly tone?: Tone
  readonly job?: ShellJob
  /** The number by which its users address it. Its outline has it beside the name. */
  readonly number?: number | undefined
  /** A shell's user has named it, with the command `group`. */
  readonly isNamed?: boolean
  /** The topics of the commands that start or address it, or migrate one of its programs. */
  readonly topics?: readonly string[]
  /** Stored steps may have this in place of its name, in any label. */
  readonly formerName?: string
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

const jobSpans = cached(
  (groups: readonly ProcessGroup[]) =>
    new Intervals(
      groups.flatMap((group) => {
        const { job, members } = group
        const end = Math.max(...members.map((each) => each.end))
        return job ? { at: members[0]?.at ?? end, end, group } : []
      }),
    ),
)

/** The jobs that have begun and not ended after `prefix` records, oldest first. */
export const jobsAt = ({ processGroups }: LessonModel, prefix: number): ProcessGroup[] =>
  jobSpans(processGroups)
    .overlapping(prefix, prefix, NONE)
    .map(({ group }) => group)

export const namedGroupsIn = ({ processGroups }: LessonModel): ProcessGroup[] =>
  processGroups.filter(({ isNamed }) => isNamed)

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
