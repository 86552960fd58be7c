/** AFS and NFS in the Lesson view. The cards follow the shared file. */

import type { Chip, EntityId, Lesson, LessonRecord } from '../../../analysis/api.ts'
import { hostName, isRunByHand, servesCalls } from '../../../analysis/api.ts'
import { LOAD_KINDS, ServerLoad } from '../../../simulation/trace/server-load.ts'
import { versionChip } from '../../files/analysis/cache-stage.ts'
import { BENCHMARK_PHASES } from '../records.ts'
import { messageName } from './messages.ts'
import { describeUserWork, versionNames } from './user-work.ts'
import { describeWork } from './volume-work.ts'

const isShared = ({ path }: { readonly path: string }): boolean => path === '/notes'

function designOf({ setup }: Lesson): string {
  const server = Object.values(setup.programs ?? {}).find(
    ({ program }) => program === 'volume-server',
  )
  return String(server?.args.design).toUpperCase()
}

function describeSharedFile(lesson: Lesson): void {
  const versions = lesson
    .records('contentsWriting')
    .filter(isShared)
    .map(({ digest }) => digest)
  const calls = new Map<EntityId, { newest: number; isLocal: boolean }>()
  const nameOf = versionNames(lesson)
  let newest = 0
  for (const record of lesson.records(
    'vnodeStored',
    'contentsRead',
    'contentsWriting',
    'contentsWritten',
    'fileCallBegun',
    'fileServerCalled',
  )) {
    const { type, entity, host } = record
    const call = calls.get(entity)
    // A copy that only had to be validated is still served from the cache.
    if (call && type === 'fileServerCalled' && record.call !== 'validate') call.isLocal = false
    if (type === 'fileServerCalled' || !isShared(record)) continue
    if (type === 'fileCallBegun') {
      calls.set(entity, { newest, isLocal: true })
      continue
    }
    const version = versions.indexOf(record.digest)
    const text = nameOf(record.digest) ?? 'partial'
    if (type === 'vnodeStored' || call) {
      const options = { stageOnly: true, durable: type === 'vnodeStored' }
      lesson.row(
        record,
        host,
        'Version',
        [text === `v${version}` ? versionChip(version) : text],
        options,
      )
    }
    if (type === 'vnodeStored') lesson.row(record, host, 'File', [text], { durable: true })
    else if (type === 'contentsWriting') {
      if (version > 0)
        lesson.row(record, host, 'Wrote', [{ text: `${text} pending`, tone: 'pending' }])
    } else if (call && type === 'contentsWritten') {
      newest = version
      lesson.row(record, host, 'Wrote', [text])
    } else if (call) {
      const tone = version < call.newest ? 'loss' : 'plain'
      lesson.row(record, host, 'Cache', [{ text, tone }])
      lesson.mark(
        record,
        host,
        `${tone === 'loss' ? 'stale read' : call.isLocal ? 'cache hit' : 'read'} ${text}`,
        tone,
      )
    }
  }
}

const PLACES = {
  vnodeStored: 'file on disk',
  contentsRead: 'cached copy',
  contentsWriting: 'edited copy',
  contentsWritten: 'edited copy',
}

/** Says what kind of copy a machine has. A Sandbox has no caption, so it also marks one that is saved or outdated. */
function describePlaces(lesson: Lesson): void {
  const callers = new Set(
    lesson
      .records('fileCallBegun')
      .filter(isShared)
      .map(({ entity }) => entity),
  )
  const places = new Map<string, string>()
  const show = (at: number, host: string, place: string): void => {
    places.set(host, place)
    lesson.row(at, host, 'Place', [place], {
      stageOnly: true,
      durable: place === PLACES.vnodeStored,
    })
  }
  const kinds = Object.keys(PLACES) as (keyof typeof PLACES)[]
  for (const record of lesson.records(...kinds, 'callbackBroken', 'crash')) {
    const { type, index, host, entity } = record
    if (type === 'crash') places.delete(host)
    if (type === 'crash' || !isShared(record)) continue
    if (type === 'callbackBroken') {
      if (record.client < 0 || !isRunByHand(lesson)) continue
      const client = hostName(lesson.trace, record.client)
      if (places.has(client) && places.get(client) !== PLACES.contentsWriting)
        show(index, client, 'outdated copy')
    } else if (type === 'vnodeStored' || callers.has(entity))
      show(
        index,
        host,
        type === 'contentsWritten' && isRunByHand(lesson) ? 'has saved' : PLACES[type],
      )
  }
}

/** Heads the diagram with the call on the shared file that is in progress. */
function describeCalls(lesson: Lesson): void {
  const writers = new Set(lesson.records('contentsWriting').map(({ entity }) => entity))
  const seen = new Set<EntityId>()
  let caller: EntityId | undefined
  for (const record of lesson.records('fileCallBegun', 'fileCallEnded')) {
    const { entity, host } = record
    if (record.type === 'fileCallEnded') {
      if (entity !== caller) continue
      lesson.phase(record, '')
      caller = undefined
      continue
    }
    if (!isShared(record) || servesCalls(lesson.trace.nameOf(entity))) continue
    caller = entity
    const action = writers.has(entity)
      ? 'writes'
      : seen.has(entity)
        ? 'opens again'
        : 'opens the file'
    lesson.phase(record, `${host} ${action}`)
    seen.add(entity)
  }
  const asked = new Map<EntityId, string>()
  for (const record of lesson.records('fileCallAsked', 'fileCallEnded')) {
    const { entity, host } = record
    if (record.type === 'fileCallAsked') asked.set(entity, record.request)
    else if (asked.get(entity) === 'close') lesson.status(record, host, 'file closed', 'muted')
    else if (asked.has(entity) && record.isSuccess) lesson.status(record, host, 'file open')
  }
  const reader = lesson.records('contentsRead').find(isShared)?.host
  for (const record of lesson.records('cableHealed'))
    if (reader) lesson.mark(record, reader, 'partition heals')
}

/** Heads the diagram with the user's calls that are in progress. */
function describeUserCalls(lesson: Lesson): void {
  let open: LessonRecord<'fileCallAsked'>[] = []
  const heading = (): string => open.map(({ host, request }) => `${host}: ${request}`).join(', ')
  for (const record of lesson.records('fileCallAsked', 'fileCallEnded', 'processDestroyed')) {
    const before = heading()
    open = open.filter(({ entity }) => entity !== record.entity)
    if (record.type === 'fileCallAsked') open.push(record)
    if (heading() !== before) lesson.phase(record, heading())
  }
}

interface TimeSample {
  readonly index: number
  readonly time: number
  readonly busy: number
}

/** The server's processor time since the benchmark began, at each call and each new phase. */
function serverTimes(lesson: Lesson): TimeSample[] {
  const phases = lesson.records('benchmarkPhase')
  const start = phases[0]?.time ?? Number.POSITIVE_INFINITY
  const load = new ServerLoad(lesson.setup, start)
  const samples: TimeSample[] = []
  for (const record of lesson.records(...LOAD_KINDS, 'fileServerCalled', 'benchmarkPhase')) {
    const { index, time } = record
    if (record.type !== 'fileServerCalled' && record.type !== 'benchmarkPhase') load.add(record)
    else if (time >= start) samples.push({ index, time, busy: load.totals.processor })
  }
  return samples
}

function describeServerTime(lesson: Lesson, samples: readonly TimeSample[]): void {
  const start = samples[0]?.time ?? 0
  const end = samples.at(-1)?.time ?? 0
  lesson.figure('server-time', (now) => {
    const elapsed = Math.max(0, Math.min(now.time, end) - start)
    const busy = now.past(samples, 1)[0]?.busy ?? 0
    return {
      type: 'bars',
      title: `Running the benchmark under ${designOf(lesson)}`,
      unit: 's',
      rows: [
        { label: 'Elapsed time', parts: [{ value: elapsed / 1e9, tone: 'request' }] },
        { label: 'Server busy', parts: [{ value: busy / 1e9, tone: 'strong' }] },
      ],
    }
  })
}

function describeCallbacks(lesson: Lesson): void {
  const tables = new Map<string, Map<string, Chip>>()
  for (const record of lesson.records(
    'callbackGranted',
    'callbackBroken',
    'callbackDelayed',
    'callbackExpired',
    'crash',
  )) {
    const { type, host } = record
    if (type === 'crash') tables.delete(host)
    if (type === 'crash' || !isShared(record) || record.client < 0) continue
    const table = tables.get(host) ?? new Map()
    const client = lesson.trace.nameOf(lesson.trace.parentOf(record.client))
    tables.set(host, table)
    if (type === 'callbackGranted') table.set(client, client)
    else if (type === 'callbackDelayed')
      table.set(client, { text: `${client} retry`, tone: 'pending' })
    else table.delete(client)
    if (type === 'callbackExpired') lesson.mark(record, host, 'callback expired', 'timer')
    lesson.row(record, host, 'Callbacks', [...table.values()])
  }
}

function describeBenchmark(lesson: Lesson): void {
  const phases = lesson.records('benchmarkPhase')
  const hosts = [...new Set(phases.map(({ host }) => host))]
  const start = phases[0]?.time ?? 0
  for (const record of phases)
    lesson.status(record, record.host, record.phase === 'done' ? 'done' : 'running', 'strong')
  for (const record of lesson.records('fileCallEnded'))
    if (!record.isSuccess && hosts.includes(record.host))
      lesson.status(record, record.host, 'failed', 'loss')
  if (phases[0]) lesson.phase(phases[0], 'Andrew benchmark')
  const ends = lesson
    .records('benchmarkPhase', 'fileCallEnded', 'crash')
    .filter((record) =>
      record.type === 'benchmarkPhase'
        ? record.phase === 'done'
        : record.type === 'crash' || !record.isSuccess,
    )
  const running = new Set(hosts)
  const last = ends.find(
    ({ host, time }) => time >= start && running.delete(host) && running.size === 0,
  )
  if (last) lesson.phase(last, '')
  lesson.figure('phases', (now) => ({
    type: 'bars',
    title: 'Time in each phase of the benchmark',
    unit: 's',
    rows: BENCHMARK_PHASES.slice(0, -1).map((label, n) => {
      const reached = (host: string, phase: number): number =>
        Math.min(
          now.time,
          phases.find((each) => each.host === host && each.phase === BENCHMARK_PHASES[phase])
            ?.time ?? now.time,
        )
      return {
        label,
        parts: [
          {
            value: hosts.reduce(
              (sum, host) => sum + (reached(host, n + 1) - reached(host, n)) / hosts.length / 1e9,
              0,
            ),
          },
        ],
      }
    }),
  }))
  const counts = { validate: 0, read: 0, write: 0, other: 0 }
  const samples = lesson
    .records('fileServerCalled')
    .filter(({ time, host }) => time >= start && hosts.includes(host))
    .map(({ index, call }) => {
      counts[call]++
      return { index, counts: Object.values(counts) }
    })
  lesson.figure('calls', (now) => ({
    type: 'bars',
    title: `Calls to the ${designOf(lesson)} server`,
    unit: 'calls',
    rows: ['Validate', 'Read data', 'Write data', 'Look up, create'].map((label, i) => ({
      label,
      parts: [{ value: now.past(samples, 1)[0]?.counts[i] ?? 0 }],
    })),
  }))
}

/** The benchmark's workstations in two rows, with the server between them. */
function describeSharing(lesson: Lesson, samples: readonly TimeSample[]): void {
  const phases = lesson.records('benchmarkPhase')
  const hosts = [...new Set(phases.map(({ host }) => host))].sort(
    (a, b) => a.length - b.length || (a < b ? -1 : 1),
  )
  const start = phases[0]?.time ?? 0
  const calls = lesson
    .records('fileServerCalled')
    .filter(({ time, host }) => time >= start && hosts.includes(host))
  const server = lesson.setup.hosts.find(({ role }) => role === 'file-server')?.name ?? ''
  const perRow = Math.max(1, Math.ceil(hosts.length / 2))
  const ends = phases.filter(({ phase }) => phase === 'done')
  lesson.figure('sharing', (now) => ({
    type: 'graph',
    title: `After ${Math.round(Math.max(0, now.time - start) / 1e9)} s: ${now.past(ends).length} of ${hosts.length} done, server busy ${Math.round((now.past(samples, 1)[0]?.busy ?? 0) / 1e9)} s`,
    nodes: [
      {
        id: 'Server',
        machine: server,
        at: [(perRow - 1) / 2, 1],
        tone: 'strong',
        note: `${now.past(calls).length} calls so far`,
      },
      ...hosts.map((id, i) => ({
        id,
        at: [i % perRow, i < perRow ? 0 : 2] as const,
        tone: now.past(ends).some(({ host }) => host === id)
          ? ('reply' as const)
          : ('plain' as const),
      })),
    ],
    edges: hosts
      .filter((id) => !now.past(ends).some(({ host }) => host === id))
      .map((from) => ({ from, to: 'Server', tone: 'request', message: '' })),
  }))
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  lesson.work((work) => describeUserWork(lesson, work))
  lesson.omit('variables', 'groups', 'states', 'duplicates')
  // The server is slow to reply while it waits for a break; the client's repeats add nothing.
  const arrived = new Map<EntityId, EntityId>()
  for (const { exchange, entity, type, arrivals } of lesson.packets)
    if (type === 'SEND' && !arrived.has(exchange) && arrivals.some(({ lost }) => !lost))
      arrived.set(exchange, entity)
  lesson.nameMessages((packet) => {
    const first = arrived.get(packet.exchange) ?? packet.entity
    return packet.type === 'SEND' && packet.entity > first ? null : messageName(packet)
  })
  for (const [identity, { program, args }] of Object.entries(lesson.setup.programs ?? {}))
    if (program === 'volume-server')
      lesson.role(identity, args.design === 'nfs' ? 'NFS server' : 'AFS server')
  for (const record of lesson.records('fileCallEnded'))
    if (!record.isSuccess) lesson.mark(record, record.host, 'error', 'loss')
  for (const record of lesson.records('note')) lesson.status(record, record.host, 'failed', 'loss')
  describePlaces(lesson)
  describeSharedFile(lesson)
  describeCallbacks(lesson)
  describeCalls(lesson)
  describeUserCalls(lesson)
  describeBenchmark(lesson)
  const samples = serverTimes(lesson)
  describeServerTime(lesson, samples)
  describeSharing(lesson, samples)
}
