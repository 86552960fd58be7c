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

/** `names` are the replicas of one volume, and `changes` what they store while they serve. */
export function describeReplicas(
  lesson: Lesson,
  names: readonly string[],
  changes: readonly LessonRecord<'replicaStored'>[],
): ReplicaState[] {
  const states: ReplicaState[] = []
  const changed = new Set(changes.map(({ index }) => index))
  const initial = lesson
    .records('replicaStored')
    .filter(({ index, name }) => !changed.has(index) && !name.includes('#'))
  const servers = names.map((name): Server => {
    const own = initial.filter(({ host }) => host === name)
    const text = count(own.filter(({ path }) => !path.endsWith('/')).length, 'file')
    const versions = new Map(own.map(({ path, version }) => [path, version]))
    return { name, versions, behind: new Set(), latest: '', shown: { at: 0, text, isStale: false } }
  })
  const endChip = ({ name, shown }: Server, end: RecordIndex): void => {
    states.push({ ...shown, host: name })
    lesson.chip(shown.at, end, name, shown.text, { durable: true })
    if (shown.isStale) lesson.chip(shown.at, end, name, 'stale', { tone: 'pending', durable: true })
  }
  const transactions = transactionsOf(lesson.trace)
  for (const { index, host, path, version } of changes.filter((each) =>
    names.includes(each.host),
  )) {
    // A server that has voted has the new version in its log.
    const voters = transactions
      .filter(({ proposed, paths }) => proposed < index && paths.includes(path))
      .flatMap((each) => inDoubt(each, index))
    for (const server of servers) {
      if (server.name === host) {
        server.versions.set(path, version)
        server.latest = path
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
        text: textOf(lesson, server, file),
        isStale: server.behind.size > 0,
      }
      if (!file || (shown.text === server.shown.text && shown.isStale === server.shown.isStale))
        continue
      endChip(server, index)
      server.shown = shown
    }
  }
  for (const server of servers) endChip(server, NONE)
  return states
}
