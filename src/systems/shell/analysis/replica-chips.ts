/** On each file server's card: its latest file and version, or the one in which it is behind the others. */
import type { Lesson, LessonRecord, RecordIndex } from '../../../analysis/api.ts'
import { cached, count, groupBy, NONE } from '../../../analysis/api.ts'
import { remoteServersOf } from '../../../analysis/timeline/session-tracks.ts'
import { abridged, committedContents } from './file-contents.ts'
import { shortened } from './stage-rows.ts'
import { isInDoubtAbout, transactionWithId } from './transactions.ts'
import { baseName, directoryOf, isRemote } from './work.ts'

const NAME_CHARACTERS = 8
const CHIP_CHARACTERS = 14

export interface ReplicaState {
  readonly host: string
  readonly at: RecordIndex
  readonly text: string
  /** The same with the file's contents, if they fit. */
  readonly withValue?: string | undefined
  readonly isStale: boolean
}

interface Server {
  readonly name: string
  readonly versions: Map<string, number>
  /** The files of which another server has a newer version, oldest first. */
  readonly behind: Set<string>
  /** The files that it has stored since its disk last lost data. */
  readonly intact: Set<string>
  latest: string
  shown: Omit<ReplicaState, 'host'>
}

function textOf({ setup }: Lesson, { versions }: Server, path: string): string {
  const version = versions.get(path) ?? 0
  const file = directoryOf(setup, path) + shortened(baseName(path), NAME_CHARACTERS)
  return version > 0 ? `${file} v${version}` : `no ${file}`
}

/** Before it serves, a server only installs the initial files or replays its log. */
export function whileServing(lesson: Lesson): (record: LessonRecord) => boolean {
  const since = new Map(
    lesson
      .records('replicaAssigned')
      .toReversed()
      .map(({ entity, index }) => [entity, index]),
  )
  return ({ entity, index }) => index > (since.get(entity) ?? NONE)
}

/**
 * Replaying the log after a reboot changes nothing on the disk, so it is left out. But a server that crashed at 0 ms
 * installs the initial files only when it reboots.
 */
export const newVersionsOf = cached((lesson: Lesson): readonly LessonRecord<'replicaStored'>[] => {
  const isServing = whileServing(lesson)
  const newest = new Map<string, number>()
  return lesson.records('replicaStored').filter((record) => {
    const key = `${record.host} ${record.path}`
    const version = Math.abs(record.version)
    const isNew = isServing(record) || version > (newest.get(key) ?? 0)
    if (isNew) newest.set(key, version)
    return isNew
  })
})

/** Returns a function that tells whether a server lacks a file's newest version at a record. One that is in doubt is about to store it. */
export const replicasDiffer = cached((lesson: Lesson) => {
  const { trace, setup } = lesson
  const stored = groupBy(newVersionsOf(lesson), ({ path }) => path)
  const servers = setup.hosts.flatMap(({ role, name }) => (role === 'file-server' ? name : []))
  return (path: string, at: RecordIndex): boolean => {
    const past = stored.get(path)?.filter(({ index }) => index <= at) ?? []
    const versions = new Map(past.map(({ host, version }) => [host, Math.abs(version)]))
    const newest = Math.max(0, ...versions.values())
    return servers
      .filter((name) => remoteServersOf(setup).has(name) === isRemote(setup, path))
      .some(
        (name) => (versions.get(name) ?? 0) < newest && !isInDoubtAbout(trace, name, path, at + 1),
      )
  }
})

/** Other users write very many files, none of which is the subject. */
function withValueOf(lesson: Lesson, server: Server, path: string, at: number): string | undefined {
  if (lesson.setup.otherUsers || !server.intact.has(path)) return undefined
  const version = server.versions.get(path) ?? 0
  const value = committedContents(lesson)(path, version)
  if (!value) return undefined
  const text = `${baseName(path)} = ${abridged(value)}${replicasDiffer(lesson)(path, at) ? ` (v${version})` : ''}`
  return text.length <= CHIP_CHARACTERS ? text : undefined
}

const countText = (versions: Server['versions']): string =>
  count(
    [...versions].filter(([path, version]) => version > 0 && !path.endsWith('/')).length,
    'file',
  )

/** From each of these records on, its server may have lost what it had stored. */
export const lossesOf = (lesson: Lesson): readonly LessonRecord<'diskLost' | 'replicaDamaged'>[] =>
  lesson.records('diskLost', 'replicaDamaged')

/** `names` are the replicas of one volume. */
export function describeReplicas(lesson: Lesson, names: readonly string[]): ReplicaState[] {
  const states: ReplicaState[] = []
  const isServing = whileServing(lesson)
  const stored = newVersionsOf(lesson).filter(({ host }) => names.includes(host))
  const isInitial = (record: LessonRecord): boolean =>
    !isServing(record) && !record.name.includes('#')
  const servers = names.map((name): Server => {
    const own = stored.filter((record) => record.host === name && isInitial(record))
    const versions = new Map(own.map(({ path, version }) => [path, version]))
    const text = countText(versions)
    const shown = { at: 0, text, isStale: false }
    return { name, versions, behind: new Set(), intact: new Set(), latest: '', shown }
  })
  const endChip = ({ name, shown }: Server, end: RecordIndex): void => {
    states.push({ ...shown, host: name })
    lesson.chip(shown.at, end, name, shown.text, { durable: true })
    if (shown.isStale) lesson.chip(shown.at, end, name, 'stale', { tone: 'pending', durable: true })
  }
  const compare = (server: Server, path: string, index: RecordIndex): void => {
    const versionAt = ({ versions }: Server): number => Math.abs(versions.get(path) ?? 0)
    const isOlder = servers.some((other) => versionAt(other) > versionAt(server))
    server.behind.delete(path)
    if (isOlder && !isInDoubtAbout(lesson.trace, server.name, path, index + 1))
      server.behind.add(path)
  }
  const show = (server: Server, at: RecordIndex): void => {
    const { shown, behind } = server
    const isStale = behind.size > 0
    const file = isStale ? ([...behind].at(-1) as string) : server.latest
    const text = file ? textOf(lesson, server, file) : countText(server.versions)
    const withValue = withValueOf(lesson, server, file, at)
    if (text === shown.text && withValue === shown.withValue && isStale === shown.isStale) return
    endChip(server, at)
    server.shown = { at, text, isStale, withValue }
  }
  // An abort ends a doubt without storing anything, and another attempt may have committed meanwhile.
  const aborts = lesson.records('decided').filter(({ decision }) => decision !== 'commit')
  const changes = [...stored.filter((each) => !isInitial(each)), ...aborts, ...lossesOf(lesson)]
  for (const record of changes.sort((a, b) => a.index - b.index)) {
    const own = servers.find(({ name }) => name === record.host)
    if (!own) continue
    if (record.type === 'decided')
      for (const path of transactionWithId(lesson.trace, record.name)?.paths ?? [])
        compare(own, path, record.index)
    else if (record.type === 'replicaStored') {
      own.versions.set(record.path, record.version)
      own.intact.add(record.path)
      if (isServing(record)) own.latest = record.path
      for (const server of servers) compare(server, record.path, record.index)
    } else own.intact.clear()
    for (const server of servers) show(server, record.index)
  }
  for (const server of servers) endChip(server, NONE)
  return states
}
