/** The tracks into which a machine unfolds: its processes, processors, disks, timers and buffers. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { countBelow } from '../../base/search.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import type { RecordName } from '../../simulation/trace/named-record.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { HostSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { processStatus } from '../lesson/chips.ts'
import { indexesOf } from '../lesson/records.ts'
import { blockName } from '../wording/describe-disk.ts'
import { exchangeName, stageName } from '../wording/names.ts'
import { type Look, type Span, type Track, trackOf, withDetail } from './track.ts'

/** A move belongs to the client's exchange, but its timer runs at the server. */
function ownerOf(trace: Trace, record: RecordIndex): EntityId {
  const entity = trace.entity(record)
  const isOfMove =
    trace.typeOf(entity) === EntityType.timer && trace.within(entity, EntityType.move) !== NONE
  const [set = record] = isOfMove ? trace.recordsOf(entity) : []
  const setBy = isOfMove ? trace.entity(trace.cause(set)) : NONE
  return setBy !== NONE && trace.typeOf(setBy) === EntityType.processor ? setBy : entity
}

const byHost = cached((_: Trace) => new Map<RecordName, Map<EntityId, RecordIndex[]>>())

function recordsOn(trace: Trace, host: EntityId, type: RecordName): readonly RecordIndex[] {
  const hosts =
    byHost(trace).get(type) ??
    groupBy(indexesOf(trace, type), (i) => trace.within(ownerOf(trace, i), EntityType.host))
  byHost(trace).set(type, hosts)
  return hosts.get(host) ?? []
}

/** The spans of one kind on a machine, by entity. A change lasts until the next, and nothing outlasts a crash. */
function spansOn(trace: Trace, host: EntityId, ...types: RecordName[]): [EntityId, Span[]][] {
  const crashes = recordsOn(trace, host, 'crash')
  const records = types.flatMap((type) => recordsOn(trace, host, type)).sort((a, b) => a - b)
  return [...groupBy(records, (i) => trace.entity(i))].map(([entity, own]) => [
    entity,
    own.map((at, i) => {
      // A restarted timer is closed by the close of its first record.
      const closed = Math.min(trace.closeOf(at), own[i + 1] ?? NONE)
      const end = closed === NONE ? trace.closeOf(own[0] ?? at) : closed
      return { at, end: Math.min(end < at ? NONE : end, crashes.find((i) => i > at) ?? NONE) }
    }),
  ])
}

const merged = (all: readonly [EntityId, Span[]][]): Span[] => all.flatMap(([, spans]) => spans)

const shortName = (trace: Trace, entity: EntityId): string =>
  trace.localName(entity).replace(/#\d+$/, '')

function processTracks(trace: Trace, host: EntityId): Track[] {
  const stateOf = (at: RecordIndex): string => trace.field(at, 'change:state', 'after')
  return spansOn(trace, host, 'change:state').map(([process, spans]) =>
    trackOf(
      shortName(trace, process),
      spans.filter(({ at }) => stateOf(at) !== 'dead'),
      ({ at }) => {
        const state = stateOf(at)
        if (state === 'ready' || state === 'blocked')
          return { label: state, tone: 'plain', isState: true }
        const [label, tone] = processStatus(state)
        return { label, tone, isState: true }
      },
    ),
  )
}

function processorTracks(trace: Trace, host: EntityId): Track[] {
  return spansOn(trace, host, 'burstOpen').map(([processor, spans], _, all) =>
    trackOf(all.length > 1 ? trace.localName(processor) : 'processor', spans, ({ at }) => {
      const { owner, stage } = trace.read(at, 'burstOpen')
      return owner < 0
        ? { ...withDetail('kernel', stageName(stage)), tone: 'muted' }
        : { ...withDetail(shortName(trace, owner), stageName(stage)), tone: 'strong' }
    }),
  )
}

/** Names a write after the log records that have been forced since the machine's previous access. */
function forcedBy(trace: Trace, host: EntityId, open: RecordIndex): string {
  const [opens, forces] = [recordsOn(trace, host, 'diskOpen'), recordsOn(trace, host, 'logForced')]
  const previous = opens[countBelow(opens, open) - 1] ?? 0
  const words = forces
    .slice(countBelow(forces, previous), countBelow(forces, open))
    .map(
      (i) =>
        /^T\S+ (\w+)/.exec(trace.field(i, 'logForced', 'contents'))?.[1]?.toUpperCase() ?? 'log',
    )
  return words.length > 0 ? `force ${[...new Set(words)].join(', ')}` : ''
}

function diskTracks(trace: Trace, { entity, disks }: HostSetup): Track[] {
  return spansOn(trace, entity, 'diskOpen').map(([disk, spans]) =>
    trackOf(disks?.find((each) => each.entity === disk)?.name ?? 'disk', spans, (span, prefix) => {
      const { access, block } = trace.read(span.at, 'diskOpen')
      const close = trace.closeOf(span.at)
      const forced = access === 'write' && forcedBy(trace, entity, span.at)
      const { label, shorter } = forced
        ? withDetail(forced, '')
        : withDetail(`disk ${access}`, blockName(trace, disk, block, span.at))
      return close < prefix && trace.field(close, 'diskClose', 'outcome') !== 'done'
        ? {
            label: `${label} fails`,
            shorter,
            tone: 'loss',
            ...(forced && { forms: [`${label} fails`, 'log fails'] }),
          }
        : { label, shorter, tone: 'strong', ...(forced && { forms: [label, 'force log', 'log'] }) }
    }),
  )
}

const hasFired = (trace: Trace, { end }: Span, prefix: number): boolean =>
  end < prefix &&
  trace.kind(end) === Kind.timerEnd &&
  trace.field(end, 'timerEnd', 'outcome') === 'fired'

function protocolTimerTrack(trace: Trace, host: EntityId): Track {
  const machine = trace.nameOf(host)
  const own = (trace.notes?.timers ?? [])
    .filter((timer) => timer.machine === machine)
    .map((timer) => ({ ...timer, at: timer.from, end: Math.min(timer.to, NONE) }))
  return trackOf('timers', own, ({ name, dueNs, end }, prefix) => {
    const last = end < prefix ? trace.read(end) : undefined
    const isFired = last?.type === 'handlerRan' && last.message < 0 && last.handler === `on_${name}`
    return {
      ...withDetail('timer', name.replaceAll('_', ' ')),
      tone: isFired ? 'timer' : 'pending',
      due: dueNs,
    }
  })
}

function timerTrack(trace: Trace, host: EntityId): Track {
  if (indexesOf(trace, 'handlerRan').length > 0) return protocolTimerTrack(trace, host)
  return trackOf('timers', merged(spansOn(trace, host, 'timerSet', 'heard')), (span, prefix) => {
    const timer = trace.entity(span.at)
    const own = trace.localName(timer).replace(/\d+$/, '').replaceAll('-', ' ').trim()
    const isOfExchange = trace.within(timer, EntityType.exchange) !== NONE
    const name = own === 'timer' ? (isOfExchange ? 'retransmission' : '') : own
    const tone = hasFired(trace, span, prefix) ? 'timer' : 'pending'
    const type = trace.kind(span.at) === Kind.timerSet ? 'timerSet' : 'heard'
    const due = trace.time(span.at) + 1000 * trace.field(span.at, type, 'durationUs')
    return { ...withDetail('timer', name), tone, due }
  })
}

function alienTrack(trace: Trace, host: EntityId): Track {
  const stateOf = (at: RecordIndex): string => trace.field(at, 'change:alienState', 'after')
  const spans = merged(spansOn(trace, host, 'change:alienState'))
  return trackOf(
    'aliens',
    spans.filter(({ at }) => stateOf(at) !== 'free'),
    ({ at, end }) => {
      const change = trace
        .recordsOf(trace.entity(at), 0, trace.firstAt(trace.time(at) + 1))
        .findLast((i) => i < end && trace.read(i).type === 'change:alienFor')
      const exchange = change === undefined ? -1 : trace.field(change, 'change:alienFor', 'after')
      const whose = exchange < 0 ? '' : exchangeName(trace, exchange)
      return {
        ...withDetail(stateOf(at), whose),
        tone: stateOf(at) === 'replied' ? 'reply' : 'request',
      }
    },
  )
}

function pipeTracks(trace: Trace, host: EntityId): Track[] {
  return spansOn(trace, host, 'pipeLevel').map(([pipe, spans]) => {
    const death = trace.recordsOf(pipe).find((i) => trace.kind(i) === Kind.processDestroyed) ?? NONE
    const living = spans.map(({ at, end }) => ({ at, end: Math.min(end, death) }))
    return trackOf(`${shortName(trace, pipe)} level`, living, ({ at }) => {
      const { items, capacity } = trace.read(at, 'pipeLevel')
      return { label: `${items} of ${capacity}`, tone: 'request', level: items / capacity }
    })
  })
}

const INTERFACE_LOOKS: Readonly<Record<string, Look>> = {
  sending: { label: 'sending', tone: 'strong', isState: true },
  deferring: { label: 'deferring', tone: 'pending', isState: true },
  jamming: { label: 'jamming', tone: 'loss', isState: true },
  'backing-off': { label: 'backoff', tone: 'timer', isState: true },
}

/** `states` begin with changes of an interface's state. */
export function interfaceTrack(trace: Trace, states: readonly Span[]): Track {
  const lookOf = ({ at }: Span): Look =>
    INTERFACE_LOOKS[trace.field(at, 'change:nicState', 'after')] as Look
  return trackOf('interface', states.filter(lookOf), lookOf)
}

function lazy<T>(make: () => T): () => T {
  let value: T | undefined
  return () => (value ??= make())
}

/** Each is built on first use, because a long run has millions of records and few machines are unfolded. */
export interface MachineTracks {
  processors(): readonly Track[]
  disks(): readonly Track[]
  timers(): Track
  networkInterface(): Track
  processes(): readonly Track[]
  pipes(): readonly Track[]
  /** All but the processes. */
  resources(): readonly Track[]
}

export const machineTracks = cached((trace: Trace) =>
  cached((host: HostSetup): MachineTracks => {
    const { entity } = host
    const processors = lazy(() => processorTracks(trace, entity))
    const pipes = lazy(() => pipeTracks(trace, entity))
    const disks = lazy(() => diskTracks(trace, host))
    const timers = lazy(() => timerTrack(trace, entity))
    const networkInterface = lazy(() =>
      interfaceTrack(trace, merged(spansOn(trace, entity, 'change:nicState'))),
    )
    return {
      processors,
      pipes,
      disks,
      timers,
      networkInterface,
      processes: lazy(() => processTracks(trace, entity)),
      resources: lazy(() => [
        ...pipes(),
        ...processors(),
        ...disks(),
        timers(),
        alienTrack(trace, entity),
        networkInterface(),
      ]),
    }
  }),
)
