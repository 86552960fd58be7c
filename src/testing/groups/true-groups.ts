/** Each lesson's groups according to the kernels' tables, the packets and the power. It reads no declaration. */

import { partitionsAt, sideOf } from '../../analysis/lesson/cable.ts'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { packetsOf } from '../../analysis/lesson/packets.ts'
import { argumentsOf, programsOf, recordsOf } from '../../analysis/lesson/records.ts'
import { hostName } from '../../analysis/wording/names.ts'
import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import { GROUP_ENTITY_PREFIX } from '../../systems/shell/records.ts'

export interface TrueGroup {
  readonly name: string
  /** As its bar should list them. */
  readonly members: readonly string[]
  readonly hosts: readonly string[]
  /** The kernels' group to which its multicasts go. */
  readonly address?: EntityId
  /** The first is 1. */
  readonly view?: number
  /** The members of the view whose processes have ended. */
  readonly gone?: readonly string[]
}

/** The groups that have members after `prefix` records. */
export type Truth = (model: LessonModel, prefix: number) => TrueGroup[]

interface Entry {
  readonly group: EntityId
  readonly process: EntityId
  readonly host: string
  readonly at: number
}

export const changesOf = cached(({ trace }: LessonModel) =>
  recordsOf(trace, [
    'change:memberOf',
    'crash',
    'reboot',
    'installed',
    'portAttached',
    'portDetached',
    'groupCreated',
    'isolationEnded',
    'cableHealed',
  ]),
)

const pastOf = (model: LessonModel, prefix: number) =>
  changesOf(model).filter(({ index }) => index < prefix)

export const isDown = (model: LessonModel, host: string, prefix: number): boolean =>
  pastOf(model, prefix).findLast(
    (each) => each.host === host && (each.type === 'crash' || each.type === 'reboot'),
  )?.type === 'crash'

export function tablesAt(model: LessonModel, prefix: number): Entry[] {
  const entries = new Map<EntityId, Entry>()
  for (const record of pastOf(model, prefix)) {
    const { entity, host, index: at } = record
    if (record.type === 'crash')
      for (const [key, entry] of entries) if (entry.host === host) entries.delete(key)
    if (record.type !== 'change:memberOf') continue
    if (record.after < 0) entries.delete(entity)
    else
      entries.set(entity, { group: record.after, process: model.trace.parentOf(entity), host, at })
  }
  return [...entries.values()]
}

function groupOf(name: string, entries: readonly Entry[]): TrueGroup[] {
  const hosts = [...new Set(entries.map(({ host }) => host))]
  return entries[0] ? [{ name, hosts, members: hosts, address: entries[0].group }] : []
}

const kernelGroup =
  (name: string, internalName: string): Truth =>
  (model, prefix) =>
    groupOf(
      name,
      tablesAt(model, prefix).filter(({ group }) => model.trace.localName(group) === internalName),
    )

/** A shell announces a background job on its terminal. The lessons type one job on each line. */
function isAnnounced({ trace }: LessonModel, leader: EntityId): boolean {
  const { command } =
    recordsOf(trace, ['commandJoined']).find(({ entity }) => entity === leader) ?? {}
  return recordsOf(trace, ['textShown']).some(
    (each) => each.command === command && /^\[\d+\] /.test(each.output),
  )
}

/** A shell uses an identifier again, so a job lasts until another begins in its empty group. A remote program may still join after a crash has emptied it. */
const jobs: Truth = (model, prefix) => {
  const { trace } = model
  const hasBar = (group: EntityId): boolean => {
    const hosts = new Set<string>()
    let [size, leader] = [0, -1]
    for (const record of changesOf(model)) {
      if (record.type !== 'change:memberOf' || Math.max(record.before, record.after) !== group)
        continue
      if (size === 0 && /^job(#|$)/.test(trace.localName(trace.parentOf(record.entity)))) {
        if (record.index >= prefix) break
        hosts.clear()
        leader = trace.parentOf(record.entity)
      }
      hosts.add(record.host)
      size += record.after < 0 ? -1 : 1
    }
    return hosts.size > 1 || isAnnounced(model, leader)
  }
  // The idle helpers of a make that has ended stay in the kernel's table, but no longer belong to a job.
  const runs = ({ process }: Entry, program: string): boolean =>
    programsOf(trace).get(process) === program
  const working = tablesAt(model, prefix).filter(
    (entry, _, all) =>
      !runs(entry, 'sh-recipe') ||
      all.some((each) => each.group === entry.group && runs(each, 'sh-make')),
  )
  return [...groupBy(working, ({ group }) => group)]
    .filter(([group]) => /^group\d/.test(trace.localName(group)) && hasBar(group))
    .flatMap(([, entries]) => groupOf('job', entries))
}

/** The groups that users have formed with the command `group`. */
const namedGroups: Truth = (model, prefix) =>
  [...groupBy(tablesAt(model, prefix), ({ group }) => model.trace.localName(group))]
    .filter(([name]) => name.startsWith(GROUP_ENTITY_PREFIX))
    .flatMap(([name, entries]) => groupOf(name.slice(GROUP_ENTITY_PREFIX.length), entries))

const jobsAndNamedGroups: Truth = (model, prefix) => [
  ...jobs(model, prefix),
  ...namedGroups(model, prefix),
]

/** A creator that finds the identifier unused founds a group. The Sandbox names processes, and unites groups that meet. */
const foundings: Truth = (model, prefix) => {
  const { trace, setup, cards } = model
  const isSandbox = setup.parameters?.processes === 'started'
  const rivals = new Set<number>()
  const past = pastOf(model, prefix)
  for (const [i, record] of past.entries()) {
    if (
      isSandbox &&
      partitionsAt(model, record.index + 1).length === 0 &&
      /Ended|Healed/.test(record.type)
    )
      rivals.clear()
    if (record.type !== 'change:memberOf' || record.after < 0) continue
    const side = (host: string) =>
      sideOf(partitionsAt(model, record.index), cards.find(({ name }) => name === host)!)
    const others = tablesAt(model, record.index).filter(({ group }) => group === record.after)
    const local = others.filter(({ host }) => host === record.host)
    const asked = local[0] ? local : others.filter(({ host }) => side(host) === side(record.host))
    const isRival =
      past[i - 1]?.type === 'groupCreated'
        ? others.some(({ at }) => !rivals.has(at))
        : asked[0] && asked.every(({ at }) => rivals.has(at))
    if (isRival) rivals.add(record.index)
  }
  const nameOf = ({ group, at }: Entry): string =>
    trace.localName(group).replace('group', rivals.has(at) ? 'Another ' : 'Group ')
  return [...groupBy(tablesAt(model, prefix), nameOf)].flatMap(([name, entries]) => {
    const members = entries.map(({ process }) => trace.localName(process).replace(/#\d+$/, ''))
    return groupOf(name, entries).map((group) => (isSandbox ? { ...group, members } : group))
  })
}

/** The words of a packet's header that hold the sender's view, and a bit for each of its members. */
const [VIEW_WORD, MEMBERS_WORD] = [0, 4]

const announcementsOf = cached((model: LessonModel) =>
  packetsOf(model).filter(({ type }) => type === 'RESULT' || type === 'NEW-LIST'),
)

const views =
  (name: string, internalName: string): Truth =>
  (model, prefix) => {
    const { trace, setup } = model
    if (Object.values(setup.programs ?? {}).some(({ args }) => args.ordering === 'off'))
      return kernelGroup(name, internalName)(model, prefix)
    const all = setup.hosts.map((host) => host.name)
    const installs = pastOf(model, prefix).filter((each) => each.type === 'installed')
    const numbers = [...new Set(installs.map(({ view }) => view))]
    const formed = installs.find(({ view }) => view === Math.max(...numbers))
    const bits = announcementsOf(model)
      .find(({ field }) => field('data', VIEW_WORD) === formed?.view)
      ?.field('data', MEMBERS_WORD)
    // If its creator crashes before announcing the view, only its size is on record.
    const hosts = all.filter((host, i) =>
      bits === undefined ? !(formed && isDown(model, host, formed.index)) : bits & (1 << i),
    )
    const running = tablesAt(model, prefix).filter(({ at, process }) =>
      formed ? at < formed.index : !trace.nameOf(process).includes('#'),
    )
    const gone = hosts.filter((host) => running.every((each) => each.host !== host))
    const view = numbers.indexOf(formed?.view ?? 0) + 2
    return gone.length < hosts.length ? [{ name, hosts, members: hosts, view, gone }] : []
  }

const portGroup: Truth = (model, prefix) => {
  const isUsed = [...programsOf(model.trace).keys()].some(
    (process) => (argumentsOf(model, process).addressing ?? 'port') !== 'port',
  )
  const sites = new Set<string>()
  for (const record of pastOf(model, prefix)) {
    const host = hostName(model.trace, record.entity)
    if (record.type === 'portAttached' && record.port === 'G') sites.add(host)
    if (record.type === 'crash' || (record.type === 'portDetached' && record.port === 'G'))
      sites.delete(host)
  }
  const hosts = [...sites]
  return isUsed && hosts[0] ? [{ name: 'Group G', hosts, members: hosts }] : []
}

/** The lessons that are about groups. In any other, no group has a row. */
export const TRUTHS: Readonly<Record<string, Truth>> = {
  'whole-system': jobsAndNamedGroups,
  'one-machine-image': jobs,
  'job-as-a-group': kernelGroup('Job’s group', 'job'),
  'multicast-or-unicast': kernelGroup('Process group', 'servers'),
  'reply-implosion': kernelGroup('Process group', 'servers'),
  'first-reply': kernelGroup('Replica group', 'file-servers'),
  'k-of-n-replies': kernelGroup('Replica group', 'replicas'),
  'name-lookup': kernelGroup('File servers', 'managers'),
  'host-selection': kernelGroup('Managers', 'program-managers'),
  'nobody-holds-the-list': foundings,
  'ordered-multicast': views('Replicas', 'replicas'),
  'token-site': views('Sites', 'sites'),
  'chorus-ports': portGroup,
}
