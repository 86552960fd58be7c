/** The tracks of a shell session: its jobs, the programs of each machine, and the collisions on its cables. */

import { cached } from '../../base/cached.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { LessonModel, LessonNode } from '../lesson/model.ts'
import { hasAllUsers } from '../lesson/owners.ts'
import { namedGroupsIn, type ProcessGroup } from '../lesson/process-groups.ts'
import { commandTrack } from './command-tracks.ts'
import { groupTracks } from './group-tracks.ts'
import { laneTracks } from './lane-tracks.ts'
import { isTrack } from './run-tracks.ts'
import { ownLook, type Span, spansIn, type TimeRange, type Track, trackOf } from './track.ts'

export type MachineKind = 'workstation' | 'pool' | 'file-server' | 'remote' | 'other'

/** The names of the machines whose file servers are in the group that a shell asks for /remote. */
export const remoteServersOf = cached(({ hosts, programs = {} }: RunSetup): ReadonlySet<string> => {
  const groups = new Set(Object.values(programs).flatMap(({ args }) => args.remoteFiles ?? []))
  const members = hosts.filter(({ name, processes }) =>
    processes.some((process) => {
      const group = programs[`${name}.${process}`]?.args.group
      return group !== undefined && groups.has(group)
    }),
  )
  return new Set(members.map(({ name }) => name))
})

export function kindOf({ setup }: LessonModel, { host }: LessonNode): MachineKind {
  const { role, name = '' } = setup.hosts.find(({ entity }) => entity === host) ?? {}
  if (role === 'file-server') return remoteServersOf(setup).has(name) ? 'remote' : role
  return role === 'workstation' || role === 'pool' ? role : 'other'
}

/** The chart of a command has only some of the groups. */
function tracksOf(model: LessonModel, groups: readonly ProcessGroup[]): Track[] {
  const starts = new Set(model.unfolded.all.filter(({ node }) => isTrack(node)).map(({ at }) => at))
  const processGroups = groups.filter(({ members }) => members.some(({ at }) => starts.has(at)))
  return groupTracks({ ...model, processGroups, since: 0 })
}

export const jobTrack = cached((model: LessonModel): Track => {
  const jobs = model.processGroups.filter(({ isNamed }) => !isNamed)
  return tracksOf(model, jobs)[0] ?? trackOf('Group', [], ownLook)
})

export const namedGroupTracks = cached((model: LessonModel): Track[] =>
  tracksOf(model, namedGroupsIn(model)),
)

/** A machine's bars without statuses such as “idle”. A program in the pool is filled, as its processor is on the stage. */
export function programTrack(model: LessonModel, node: LessonNode): Track {
  if (hasAllUsers(model) && kindOf(model, node) === 'workstation') return commandTrack(model, node)
  const { name, spans, lookOf } = laneTracks(model)(node).bars
  const isFilled = kindOf(model, node) === 'pool'
  const shown = spans.all.filter((span) => {
    const { isState, tone } = lookOf(span, 0)
    return !isState || tone === 'loss'
  })
  return trackOf(name, shown, (span, prefix) => {
    const look = lookOf(span, prefix)
    if (look.worksFor)
      return { ...look, label: `${look.label} for ${look.worksFor}`, alias: look.label }
    return isFilled && look.tone === 'muted' ? { ...look, tone: 'strong' } : look
  })
}

/** The transmissions of a network's track that end in a collision. */
export const collisionsIn = (trace: Trace, network: Track, range: TimeRange): Span[] =>
  spansIn(trace, network.spans, range, NONE).filter(
    ({ end }) => end !== NONE && trace.field(end, 'transmitClose', 'outcome') === 'jammed',
  )
