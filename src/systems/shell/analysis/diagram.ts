/** The whole system in the Lesson view: what each machine runs, the files' versions, and activity over time. */

import type { Chip, EntityId, FigureSource, Lesson, LessonRecord } from '../../../analysis/api.ts'
import { chipText, chipTone, NONE, nowAt, programsOf } from '../../../analysis/api.ts'
import { remoteServersOf } from '../../../analysis/timeline/session-tracks.ts'
import { FAULT } from '../records.ts'
import { type Activity, activityFigure } from './activity.ts'
import { describeReasons } from './command-reasons.ts'
import { commandTable } from './command-table.ts'
import { describeCommandWork } from './command-work.ts'
import { describeFailures } from './failure-marks.ts'
import { describeNamedGroups } from './group-picture.ts'
import { describeGroupWork } from './group-words.ts'
import { describeHints, showsHints } from './hints.ts'
import { describeLevels } from './inside/levels.ts'
import { describeJobs } from './job-bars.ts'
import { jobsOf, type Member } from './jobs.ts'
import { messageNamer, toneOfReply, withAlias } from './message-names.ts'
import { describeFreezes, programStyle } from './owned-programs.ts'
import { finalArrivals } from './relayed.ts'
import {
  describeReplicas,
  newVersionsOf,
  type ReplicaState,
  whileServing,
} from './replica-chips.ts'
import { describeLoads } from './run-server.ts'
import { describeSmallStage } from './small-stage.ts'
import { describeStage } from './stage.ts'
import { stageLabeller } from './stage-labels.ts'
import { hostsOf } from './stage-plan.ts'
import { describeSummary } from './summary.ts'
import { describeTracks } from './tracks.ts'
import { isInDoubtAbout, packetTopics } from './transactions.ts'
import { sessionValues } from './values.ts'
import { whenShown } from './when-shown.ts'
import { baseName, commandOf, commandTopic, shortLabel } from './work.ts'

/** Longer text would widen every tile, and rearrange the picture in the middle of a session. */
const CHIP_CHARACTERS = 10
const MOST_CARDS = 9
const CHANGED_FILES = 'Versions of changed files'

/** With a processor pool there are too many messages to draw them all. A smaller system is about single messages. */
const isLarge = ({ setup }: Lesson): boolean => setup.hosts.some(({ role }) => role === 'pool')

/** Whole words only: a number or a name that is cut short would be wrong. `group` says little without its verb. */
const chipLabel = (label: string): string =>
  [
    label.replace(' (retry)', ''),
    label.replace(/^(group \w+).*/, '$1'),
    label.replace(/ .*/, ''),
  ].find(({ length }) => length <= CHIP_CHARACTERS) ?? 'busy'

function describeMachines(lesson: Lesson): void {
  const withRole = (role: string, isThere = false): string[] =>
    lesson.setup.hosts
      .filter((host) => host.role === role && isRemote(lesson, host.name) === isThere)
      .map(({ name }) => name)
  const { hosts } = lesson.setup
  // Machines without state get no card, so a large system would be rearranged by every command.
  const options = { pool: true, tiles: hosts.length > MOST_CARDS }
  lesson.group('Workstations', withRole('workstation'), options)
  lesson.group('Processor pool', withRole('pool'), options)
  lesson.group('File servers', withRole('file-server'), options)
  lesson.group('Second site', withRole('file-server', true), options)
  for (const label of options.tiles ? ['Run server', 'Printer'] : []) {
    const members = hosts.filter(({ roleLabel }) => roleLabel === label.toLowerCase())
    lesson.group(
      label,
      members.map(({ name }) => name),
      options,
    )
  }
}

function describeMove(lesson: Lesson, source: Activity, { host, index }: LessonRecord): void {
  // The program moves after the last of its pages.
  const last = lesson.packets.findLast(({ type, sent }) => type === 'DATA' && sent < index)
  const sent = Math.min(index, Math.max(source.to, last?.arrivals[0]?.at ?? 0))
  const style = { name: 'MOVE', subject: chipLabel(source.label), tone: 'group' } as const
  lesson.message(sent, source.host, [{ to: host, at: index }], style)
  if (isLarge(lesson)) lesson.summary(sent, source.host, [{ to: host, at: index }], style)
}

/** A machine of the pool says that it is idle until it gets a program, and again when its last one has ended. */
function describeIdle(lesson: Lesson, programs: readonly Activity[]): void {
  for (const { name } of lesson.setup.hosts.filter(({ role }) => role === 'pool')) {
    let idleFrom = 0
    for (const { from, to } of programs.filter(({ host }) => host === name)) {
      if (idleFrom < from) {
        lesson.status(idleFrom, name, 'idle', 'muted')
        lesson.status(from, name, '')
      }
      idleFrom = Math.max(idleFrom, to)
    }
    if (idleFrom !== NONE) lesson.status(idleFrom, name, 'idle', 'muted')
  }
}

function describePrograms(lesson: Lesson): Activity[] {
  const all: (Activity & { readonly process: EntityId })[] = []
  const running = new Map<EntityId, Activity>()
  const frozen = new Map<number, Activity | undefined>()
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
    // A move that fails before the freeze leaves the program running.
    if (type === 'guestThawed' && current) continue
    const label =
      type === 'guestThawed'
        ? frozen.get(record.digest)?.label
        : type === 'taskBegun' || type === 'printBegun'
          ? shortLabel(type === 'taskBegun' ? record.line : record.file)
          : undefined
    if (type === 'guestFrozen') frozen.set(record.digest, current)
    const source = type === 'guestThawed' && frozen.get(record.digest)
    if (source && source.host !== host) describeMove(lesson, source, record)
    if (current) {
      current.to = index
      if (type === 'processDestroyed')
        current.ending = { label: `${current.label}, until it is killed`, word: '✗', tone: 'loss' }
      running.delete(entity)
    } else if (label !== undefined) {
      const activity = {
        host,
        label,
        from: index,
        to: NONE,
        tone: 'strong',
        process: entity,
        ...(source && { continues: source }),
      } as const
      running.set(entity, activity)
      all.push(activity)
    }
  }
  describeIdle(lesson, all)
  describeFreezes(lesson, all)
  const crashes = lesson.records('crash')
  for (const { from, to, process, host, label, ending } of all) {
    const topic = commandTopic(commandOf(lesson.trace, process, from))
    const short = chipLabel(label)
    lesson.chip(from, to, process, short, { tone: 'group' })
    lesson.span(from, to, host, short, programStyle(lesson, process, from, label))
    lesson.topic(from, topic)
    // A crash is drawn already, and nobody killed the programs that end with it.
    if (
      !ending ||
      crashes.some((each) => each.host === host && each.time === lesson.trace.time(to))
    )
      continue
    lesson.mark(to, host, 'killed', 'loss')
    lesson.topic(to, topic)
  }
  return all
}

function describeServers(lesson: Lesson): void {
  // Where the files are matters if a server has none, or if a single shell shows its hints.
  const showsFiles =
    lesson.records('replicaAssigned').some(({ replica }) => replica === 0) || showsHints(lesson)
  for (const record of lesson.records('replicaAssigned'))
    lesson.status(
      record,
      record.host,
      record.machine !== record.host
        ? `now ${record.machine}`
        : record.replica === 0
          ? 'no files'
          : showsFiles
            ? 'has files'
            : '',
      record.replica > 0 ? 'plain' : 'muted',
    )
  for (const record of lesson.records('replicaDamaged'))
    lesson.status(record, record.host, 'damaged', 'loss')
  for (const record of lesson.records('replicaCaughtUp', 'replicaRejoined')) {
    lesson.status(record, record.host, '')
    lesson.mark(record, record.host, 'caught up', 'strong')
  }
  for (const record of isLarge(lesson) ? [] : lesson.records('hintFailed'))
    lesson.mark(record, record.host, 'stale hint', 'timer')
}

/** Each command is a section. A build is shown as activity, and so is whatever is typed while it runs. A command without messages keeps the figure. */
function describeCommands(lesson: Lesson, talking: ReadonlySet<string>): void {
  const isMake = ({ process }: Member): boolean =>
    programsOf(lesson.trace).get(process) === 'sh-make'
  const builds = jobsOf(lesson.trace)
    .filter(({ members }) => members.length > 2 && members.some(isMake))
    .map(({ command, members }) => ({ command, end: Math.max(...members.map(({ to }) => to)) }))
  const begun = lesson.records('commandBegun')
  const starts = new Map(begun.map(({ command, index }) => [command, index]))
  let figure = 'sequence'
  for (const { index, command: own } of begun) {
    const isBuild = builds.some(
      ({ command, end }) => (starts.get(command) ?? 0) <= index && index < end,
    )
    if (isBuild) figure = 'activity'
    else if (talking.has(commandTopic(own))) figure = 'sequence'
    lesson.section(index, figure)
  }
  if (begun.length === 0) lesson.section(0)
  const pool = hostsOf(lesson, 'pool')
  for (const record of lesson.records('taskEnded')) {
    if (record.status !== FAULT || !pool.includes(record.host)) continue
    lesson.mark(record, record.host, 'fails', 'loss')
    lesson.topic(record, commandTopic(record.command))
  }
}

const isRemote = ({ setup }: Lesson, server: string): boolean => remoteServersOf(setup).has(server)

function replicaFigure(lesson: Lesson, servers: readonly string[]): FigureSource {
  const isServing = whileServing(lesson)
  const stored = newVersionsOf(lesson).filter(({ path }) => !path.endsWith('/'))
  const changes = stored.filter(isServing)
  const sites = servers.map((server) => isRemote(lesson, server))
  return (now) => {
    const files = new Map<string, number[]>()
    for (const { path, host, version } of now.past(stored))
      files.set(
        path,
        (files.get(path) ?? servers.map(() => 0)).with(servers.indexOf(host), version),
      )
    // The files that the session has written matter more than those that it began with.
    const written = new Set(now.past(changes).map(({ path }) => path))
    const rows = [...files]
      .filter(([path]) => written.size === 0 || written.has(path))
      .map(([label, versions]) => ({
        label,
        cells: versions.map((version, i): Chip => {
          if (sites[i] !== sites[versions.findIndex(Boolean)])
            return { text: 'other site', tone: 'muted' }
          const text = version > 0 ? `v${version}` : version < 0 ? 'deleted' : 'missing'
          if (versions.every((other) => Math.abs(other) <= Math.abs(version)))
            return { text, tone: 'plain' }
          const hasVoted = isInDoubtAbout(lesson.trace, servers[i] ?? '', label, now.prefix)
          return hasVoted ? { text: 'in doubt', tone: 'timer' } : { text, tone: 'loss' }
        }),
      }))
    return {
      type: 'table',
      title: written.size > 0 ? CHANGED_FILES : 'Versions on each file server',
      columns: servers,
      rows,
    }
  }
}

/** The table of versions with a row for each server, which is low enough to be large under the stage. */
function diskFigure(lesson: Lesson, replicas: FigureSource): FigureSource {
  // As on the cards, the initial files are there from the start.
  const installed =
    lesson.records('replicaAssigned').findLast(({ name }) => !name.includes('#'))?.index ?? 0
  return (now) => {
    const table = replicas(nowAt(Math.max(installed, now.prefix), now.time))
    if (table.type !== 'table') return table
    const rows = (table.columns ?? []).map((server, i) => ({
      label: server,
      cells: table.rows.map(({ label = '', cells }): Chip => {
        const cell = cells[i] ?? ''
        const isCurrent = chipTone(cell) === 'plain' && chipText(cell) !== 'deleted'
        if (isCurrent) return { text: baseName(label), tone: 'reply' }
        return chipText(cell) === 'missing' ? { text: 'absent', tone: 'loss' } : cell
      }),
    }))
    return {
      type: 'slots',
      title: `${table.title === CHANGED_FILES ? 'New files' : 'Files'} on each server’s disk`,
      durable: true,
      rows,
    }
  }
}

/** Gives each packet its command and its transaction. Returns the topics of the commands that use the network. */
function describeOwners(lesson: Lesson): Set<string> {
  const topicsOf = packetTopics(lesson)
  const owners = new Map<EntityId, readonly string[]>()
  const talking = new Set<string>()
  for (const packet of lesson.packets) {
    const topics = topicsOf(packet)
    lesson.topic(packet.sent, ...topics)
    owners.set(packet.entity, topics)
    // A local message has no frame of its own.
    if (packet.entity !== packet.exchange) talking.add(topics[0] ?? '')
  }
  describeLevels(lesson, owners)
  return talking
}

function describeMessages(lesson: Lesson): void {
  const nameOf = messageNamer(lesson)
  const onStage = stageLabeller(lesson)
  const arrivalsOf = finalArrivals(lesson)
  lesson.nameMessages((packet) => {
    const fields = nameOf(packet)
    if (fields === null) return null
    const arrivals = arrivalsOf(packet).map((each) => ({ ...each, process: each.to }))
    return {
      // Among all the messages, a reply stands beside the request that names its file.
      ...withAlias(packet.isReply ? { ...fields, subject: undefined } : fields),
      ...toneOfReply(packet),
      onStage: onStage(packet, fields),
      arrivals,
    }
  })
}

/** It yields, because a session with other users is described again while it plays. */
export function* describeLesson(lesson: Lesson): Generator<void, void> {
  lesson.omit('variables', 'groups', 'timeouts', 'duplicates')
  if (isLarge(lesson)) lesson.omit('housekeeping')
  describeMessages(lesson)
  yield
  describeMachines(lesson)
  describeLoads(lesson)
  const { trace } = lesson
  const servers = [
    ...new Set(
      lesson.processes('file-replica').map((process) => trace.localName(trace.parentOf(process))),
    ),
  ]
  describeServers(lesson)
  describeHints(lesson)
  describeJobs(lesson)
  describeNamedGroups(lesson)
  describeTracks(lesson)
  yield
  const talking = describeOwners(lesson)
  const replicas = whenShown(() => replicaFigure(lesson, servers))
  const states: ReplicaState[] = []
  if (isLarge(lesson)) {
    describeSummary(lesson)
    describeCommands(lesson, talking)
    describeFailures(lesson)
    if (!lesson.setup.otherUsers) lesson.values(() => sessionValues(lesson))
    for (const isThere of [false, true])
      states.push(
        ...describeReplicas(
          lesson,
          servers.filter((name) => isRemote(lesson, name) === isThere),
        ),
      )
    for (const { name, role } of lesson.setup.hosts)
      if (role === 'workstation' || role === 'file-server') lesson.node(name, { lane: true })
  }
  yield
  const programs = describePrograms(lesson)
  if (isLarge(lesson)) describeStage(lesson, programs, states)
  else describeSmallStage(lesson)
  yield
  lesson.work((work) => {
    describeReasons(lesson, work, programs)
    describeCommandWork(lesson, work)
    describeGroupWork(lesson, work)
  })
  const activity = whenShown(() => activityFigure(lesson, programs, servers))
  const commands = whenShown(() => commandTable(lesson))
  lesson.figure('replicas', replicas)
  lesson.figure('activity', activity)
  lesson.figure('commands', commands)
  if (isLarge(lesson)) lesson.figure('disks', diskFigure(lesson, replicas))
  for (const record of lesson.records('commandBegun', 'textShown'))
    lesson.event(
      record,
      record.type === 'textShown'
        ? `The terminal on ${record.host} shows “${record.output.trim()}”.`
        : `The shell on ${record.host} runs “${record.line}”.`,
    )
  for (const record of lesson.records('promptShown'))
    lesson.event(record, `The shell on ${record.host} is ready.`)
  for (const record of lesson.records('inquiriesStopped'))
    lesson.event(record, `${record.host} stops asking for the decision.`)
}
