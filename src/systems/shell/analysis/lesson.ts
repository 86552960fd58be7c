/** The whole system in the Lesson view: what each machine runs, the files' versions, and activity over time. */

import type { Lesson, LessonRecord } from '../../../analysis/lesson/description.ts'
import type { Chip, FigureSource } from '../../../analysis/lesson/figure.ts'
import { type EntityId, NONE } from '../../../trace/record.ts'
import { type Activity, activityFigure } from './activity.ts'
import { messageNamer } from './message-names.ts'

/** Longer text would widen every tile, and rearrange the picture in the middle of a session. */
const TILE_CHARACTERS = 10

const shortLabel = (line: string): string =>
  line
    .replace(/^cc -c /, 'cc ')
    .replace(/^(cc -o \S+)[^(]*/, '$1 ')
    .replace(/\w+:/g, '')
    .trim()

/** Whole words only: a number or a name that is cut short would be wrong. */
const tileLabel = (label: string): string =>
  [label.replace(' (retry)', ''), label.replace(/ .*/, '')].find(
    ({ length }) => length <= TILE_CHARACTERS,
  ) ?? 'busy'

function describeMachines(lesson: Lesson): void {
  const withRole = (role: string, isRemote = false): string[] =>
    lesson.setup.hosts
      .filter((host) => host.role === role && host.roleLabel.startsWith('remote') === isRemote)
      .map(({ name }) => name)
  lesson.group('Workstations', withRole('workstation'), { pool: true })
  lesson.group('Processor pool', withRole('pool'), { pool: true })
  lesson.group('File servers', withRole('file-server'), { pool: true })
  lesson.group('Second site', withRole('file-server', true), { pool: true })
  for (const { name, role } of lesson.setup.hosts)
    lesson.status(0, name, role === 'gateway' ? 'forwarding' : 'idle', 'muted')
  const [runServer] = lesson.processes('run-server')
  const loads = new Map<EntityId, number>()
  for (const record of lesson.records('loadReported')) {
    loads.set(lesson.trace.parentOf(record.manager), record.load)
    const up = [...loads.values()].filter((load) => load >= 0)
    const busy = up.filter((load) => load > 0).length
    if (runServer !== undefined)
      lesson.status(
        record,
        runServer,
        busy > 0 ? `${busy} of ${up.length} busy` : 'idle',
        busy > 0 ? 'plain' : 'muted',
      )
  }
}

function describePrograms(lesson: Lesson): Activity[] {
  const all: Activity[] = []
  const running = new Map<EntityId, Activity>()
  const frozen = new Map<number, string | undefined>()
  for (const record of lesson.records(
    'taskBegun',
    'printBegun',
    'guestFrozen',
    'guestThawed',
    'taskEnded',
    'printEnded',
    'processDestroyed',
  )) {
    const { type, entity, host, index } = record
    const current = running.get(entity)
    const label =
      type === 'guestThawed'
        ? frozen.get(record.digest)
        : type === 'taskBegun' || type === 'printBegun'
          ? shortLabel(type === 'taskBegun' ? record.line : record.file)
          : undefined
    if (type === 'guestFrozen') frozen.set(record.digest, current?.label)
    if (current) {
      current.to = index
      running.delete(entity)
    } else if (label !== undefined) {
      const activity: Activity = { host, label, from: index, to: NONE, tone: 'strong' }
      running.set(entity, activity)
      all.push(activity)
    } else continue
    const here = [...running.values()].findLast((each) => each.host === host)
    lesson.status(record, host, here ? tileLabel(here.label) : 'idle', here ? 'strong' : 'muted')
  }
  return all
}

function describeServers(lesson: Lesson, servers: readonly string[]): void {
  for (const record of lesson.records('replicaAssigned'))
    lesson.status(
      record,
      record.host,
      record.machine !== record.host
        ? `now ${record.machine}`
        : record.replica > 0
          ? 'has files'
          : 'no files',
      record.replica > 0 ? 'plain' : 'muted',
    )
  for (const record of lesson.records('replicaDamaged'))
    lesson.status(record, record.host, 'damaged', 'loss')
  for (const record of lesson.records('replicaCaughtUp', 'replicaRejoined'))
    lesson.status(record, record.host, 'caught up', 'strong')
  for (const record of lesson.records('voted'))
    if (record.vote === 'yes') lesson.status(record, record.host, 'prepared', 'pending')
  for (const record of lesson.records('decided'))
    if (servers.includes(record.host))
      lesson.status(record, record.host, record.decision === 'commit' ? 'committed' : 'aborted')
    else
      lesson.mark(record, record.host, record.decision === 'commit' ? 'commit' : 'abort', 'strong')
  for (const record of lesson.records('hintFailed'))
    lesson.mark(record, record.host, 'stale hint', 'timer')
}

/** Before it serves, a server only installs the initial files or replays its log. */
function whileServing(lesson: Lesson): (record: LessonRecord) => boolean {
  const since = new Map(
    lesson
      .records('replicaAssigned')
      .toReversed()
      .map(({ entity, index }) => [entity, index]),
  )
  return ({ entity, index }) => index > (since.get(entity) ?? NONE)
}

function replicaFigure(lesson: Lesson, servers: readonly string[]): FigureSource {
  const isServing = whileServing(lesson)
  // Replaying the log after a reboot changes nothing on the disk.
  const stored = lesson
    .records('replicaStored')
    .filter(
      (record) => !record.path.endsWith('/') && (!record.name.includes('#') || isServing(record)),
    )
  const isRemote = servers.map((server) =>
    lesson.setup.hosts.some(
      ({ name, roleLabel }) => name === server && roleLabel.startsWith('remote'),
    ),
  )
  return (now) => {
    const files = new Map<string, number[]>()
    for (const { path, host, version } of now.past(stored))
      files.set(
        path,
        (files.get(path) ?? servers.map(() => 0)).with(servers.indexOf(host), version),
      )
    const rows = [...files].map(([label, versions]) => ({
      label,
      cells: versions.map(
        (version, i): Chip =>
          isRemote[i] !== isRemote[versions.findIndex(Boolean)]
            ? { text: 'other site', tone: 'muted' }
            : {
                text: version > 0 ? `v${version}` : version < 0 ? 'deleted' : 'missing',
                tone: versions.some((other) => Math.abs(other) > Math.abs(version))
                  ? 'loss'
                  : 'plain',
              },
      ),
    }))
    return { type: 'table', title: 'Versions on each file server’s disk', columns: servers, rows }
  }
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables', 'groups', 'timeouts', 'duplicates')
  lesson.nameMessages(messageNamer(lesson.trace, lesson.packets))
  describeMachines(lesson)
  const { trace } = lesson
  const servers = [
    ...new Set(
      lesson.processes('file-replica').map((process) => trace.localName(trace.parentOf(process))),
    ),
  ]
  describeServers(lesson, servers)
  const replicas = replicaFigure(lesson, servers)
  const written = lesson.records('replicaStored').filter(whileServing(lesson))
  const activity = activityFigure(lesson, describePrograms(lesson), servers, written)
  const tasks = lesson.records('taskBegun')
  lesson.figure('replicas', replicas)
  // A typed session has no story step to choose the figure, so `where` does.
  lesson.figure('activity', (now) =>
    (now.past(tasks, 1)[0]?.line.startsWith('where ') ? replicas : activity)(now),
  )
  for (const record of lesson.records('commandBegun', 'textShown'))
    lesson.event(
      record,
      `${record.host}: ${record.type === 'textShown' ? record.output : record.line}`,
    )
  for (const record of lesson.records('promptShown'))
    lesson.event(record, `The shell on ${record.host} is ready.`)
}
