/** On each file server's card: its latest file and version, or the one in which it is behind the others. */
import type { Lesson, LessonRecord, RecordIndex } from '../../../analysis/api.ts'
import { count, NONE } from '../../../analysis/api.ts'
import { inDoubt, transactionsOf } from './transactions.ts'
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
  const transactions = transactionsOf(lesson.trace)
  for (const record of stored.filter((each) => !isInitial(each))) {
    const { index, host, path, version } = record
    // A server that has voted has the new version in its log.
    const voters = transactions
      .filter(({ proposed, paths }) => proposed < index && paths.includes(path))
      .flatMap((each) => inDoubt(each, index))
    for (const server of servers) {
      if (server.name === host) {
        server.versions.set(path, version)
        if (isServing(record)) server.latest = path
      }
      const newest = Math.max(
        ...servers.map(({ versions }) => Math.abs(versions.get(path) ?? 0)),
        Math.abs(version),
      )
      server.behind.delete(path)
      if (Math.abs(server.versions.get(path) ?? 0) < newest && !voters.includes(server.name))
        server.behind.add(path)
      const file = [...server.behind].at(-1) ?? server.latest
      const shown = {
        at: index,
        text: file ? textOf(lesson, server, file) : countText(server.versions),
        isStale: server.behind.size > 0,
      }
      if (shown.text === server.shown.text && shown.isStale === server.shown.isStale) continue
      endChip(server, index)
      server.shown = shown
    }
  }
  for (const server of servers) endChip(server, NONE)
  return states
}
