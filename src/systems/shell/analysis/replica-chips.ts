/** On each file server's card: its latest file and version, or the one in which it is behind the others. */
import type { Lesson, LessonRecord, RecordIndex } from '../../../analysis/api.ts'
import { count, NONE } from '../../../analysis/api.ts'
import { isInDoubtAbout, transactionWithId } from './transactions.ts'
import { baseName, directoryOf } from './work.ts'

const NAME_CHARACTERS = 8

export interface ReplicaState {
  readonly host: string
  readonly at: RecordIndex
  readonly text: string
  readonly isStale: boolean
}

interface Server {
  readonly name: string
  readonly versions: Map<string, number>
  /** The files of which another server has a newer version, oldest first. */
  readonly behind: Set<string>
  latest: string
  shown: Omit<ReplicaState, 'host'>
}

function textOf({ setup }: Lesson, { versions }: Server, path: string): string {
  const letters = [...baseName(path)]
  const name =
    letters.length > NAME_CHARACTERS
      ? `${letters.slice(0, NAME_CHARACTERS - 1).join('')}…`
      : letters.join('')
  const version = versions.get(path) ?? 0
  const file = directoryOf(setup, path) + name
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
export function newVersionsOf(lesson: Lesson): LessonRecord<'replicaStored'>[] {
  const isServing = whileServing(lesson)
  const newest = new Map<string, number>()
  return lesson.records('replicaStored').filter((record) => {
    const [key, version] = [`${record.host} ${record.path}`, Math.abs(record.version)]
    const isNew = isServing(record) || version > (newest.get(key) ?? 0)
    if (isNew) newest.set(key, version)
    return isNew
  })
}

const countText = (versions: Server['versions']): string =>
  count(
    [...versions].filter(([path, version]) => version > 0 && !path.endsWith('/')).length,
    'file',
  )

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
    return { name, versions, behind: new Set(), latest: '', shown: { at: 0, text, isStale: false } }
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
    const file = [...server.behind].at(-1) ?? server.latest
    const text = file ? textOf(lesson, server, file) : countText(server.versions)
    const isStale = server.behind.size > 0
    if (text === server.shown.text && isStale === server.shown.isStale) return
    endChip(server, at)
    server.shown = { at, text, isStale }
  }
  // An abort ends a doubt without storing anything, and another attempt may have committed meanwhile.
  const aborts = lesson.records('decided').filter(({ decision }) => decision !== 'commit')
  const changes = [...stored.filter((each) => !isInitial(each)), ...aborts]
  for (const record of changes.sort((a, b) => a.index - b.index)) {
    const own = servers.find(({ name }) => name === record.host)
    if (!own) continue
    if (record.type === 'decided') {
      for (const path of transactionWithId(lesson.trace, record.name)?.paths ?? [])
        compare(own, path, record.index)
      show(own, record.index)
      continue
    }
    own.versions.set(record.path, record.version)
    if (isServing(record)) own.latest = record.path
    for (const server of servers) {
      compare(server, record.path, record.index)
      show(server, record.index)
    }
  }
  for (const server of servers) endChip(server, NONE)
  return states
}
