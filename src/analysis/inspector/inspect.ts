/** Builds the inspector content for an entity at the cursor: a title, a badge, facts and the record for "Why?". */

import { ANALYSES } from '../../scenario/registry/analysis.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Field } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { networkOf } from '../../simulation/trace/networks.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { HostSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { servedBy } from '../served.ts'
import { runsFrom } from '../timers.ts'
import { heldBy, isErased } from '../variables.ts'
import { acrossNs } from '../wire/signal.ts'
import { STATE_WORDS } from '../wording/describe-change.ts'
import {
  capital,
  drawnNetworkName,
  entityTitle,
  exchangeName,
  processName,
} from '../wording/names.ts'
import { count, groupDigits, length, metresWords, moment } from '../wording/numbers.ts'
import { lookBlock, lookDisk } from './inspect-disks.ts'
import { lookExchange, lookFrame } from './inspect-messages.ts'
import {
  type Badge,
  enumValue,
  type Fact,
  type Inspection,
  type Look,
  type Looked,
  nothing,
  sinceLastChange,
} from './inspection.ts'
import { recordToExplain } from './record-to-explain.ts'

export function inspect(at: Looked, name: string, record?: RecordIndex): Inspection | null {
  const { trace } = at
  // The jobs of two terminals can have groups of one name, and only the record tells them apart.
  const own = record !== undefined && record < trace.length ? trace.entity(record) : NONE
  const entity = own !== NONE && trace.nameOf(own) === name ? own : trace.find(name)
  if (entity === NONE) return null
  const shown = subjectOf(trace, entity)
  const look = LOOKS.get(trace.typeOf(shown)) ?? lookAnything
  const asked = recordToExplain(at, entity, record)
  return { ...look(at, shown), record: asked }
}

/** An attempt is shown as its frame, and a processor, interface or kernel as its host. */
function subjectOf(trace: Trace, entity: EntityId): EntityId {
  switch (trace.typeOf(entity)) {
    case EntityType.attempt:
      return trace.within(entity, EntityType.frame)
    case EntityType.processor:
    case EntityType.interface:
    case EntityType.kernel:
      return trace.within(entity, EntityType.host)
    default:
      return entity
  }
}

/** Facts about processes that manage a processor's memory or select processors. */
const POOL_FACTS: readonly (readonly [number, string, (value: number) => string])[] = [
  [Field.freeKB, 'free memory', (kb) => `${groupDigits(kb)} KB`],
  [Field.hostsAsGood, 'equivalent hosts', (hosts) => count(hosts, 'processor')],
  [Field.suitability, 'suitability', groupDigits],
]

const lookProcess: Look = (at, process) => {
  const { trace, prefix } = at
  const state = enumValue(at, process, Field.state)
  const seen = enumValue(at, process, Field.sendSeen)
  const known = seen === 'send-blocked' || seen === 'reply-blocked'
  const facts: Fact[] = [
    {
      term: 'state',
      value: known ? seen : (STATE_WORDS[state] ?? (state || 'not started')),
      ...sinceLastChange(at, process, known ? Field.sendSeen : Field.state),
    },
  ]
  const created = trace
    .recordsOf(process, 0, prefix)
    .findLast((i) => trace.kind(i) === Kind.processCreated)
  if (created !== undefined)
    facts.push({ term: 'program', value: trace.field(created, 'processCreated', 'program') })
  const entityFact = (field: number, term: string, value: EntityId): void => {
    if (value !== NONE)
      facts.push({
        term,
        value: exchangeName(trace, value),
        ...sinceLastChange(at, process, field),
      })
  }
  const awaited = trace.value(process, Field.awaits, prefix) ?? -1
  entityFact(Field.awaits, 'waits for', awaited < 0 ? NONE : awaited)
  entityFact(Field.serving, 'serves', servedBy(trace, process, prefix))
  facts.push(...ANALYSES.flatMap((system) => system.processFacts?.(at, process) ?? []))
  const token = trace.value(process, Field.tokenHeld, prefix)
  if (token !== undefined)
    facts.push({
      term: 'token',
      value: token === 1 ? 'held' : 'not held',
      ...sinceLastChange(at, process, Field.tokenHeld),
    })
  const queue = trace.value(process, Field.queueLength, prefix)
  if (queue !== undefined && state !== 'dead')
    facts.push({
      term: 'queue',
      value: count(queue, 'message'),
      ...sinceLastChange(at, process, Field.queueLength),
    })
  for (const [field, term, words] of POOL_FACTS) {
    const value = trace.value(process, field, prefix)
    if (value !== undefined)
      facts.push({ term, value: words(value), ...sinceLastChange(at, process, field) })
  }
  facts.push(...variablesOf(at, process))
  const note = known
    ? 'This is the global view. The client knows only that it has no reply yet.'
    : null
  return {
    ...nothing,
    title: capital(processName(trace, process), trace),
    badge: processBadge(at, process, state),
    facts,
    note,
  }
}

function processBadge({ trace, prefix }: Looked, process: EntityId, state: string): Badge | null {
  const gone = trace
    .recordsOf(process, 0, prefix)
    .findLast((i) => trace.kind(i) === Kind.processDestroyed)
  if (state !== 'dead' || gone === undefined) return null
  const reason = trace.field(gone, 'processDestroyed', 'reason')
  if (reason === 'exit') return { word: 'done', tone: 'reply' }
  return { word: reason === 'crash' ? 'lost in a crash' : 'ended', tone: 'loss' }
}

function variableFacts(at: Looked, variable: EntityId): Fact[] {
  const { trace, prefix } = at
  const held = heldBy(trace, variable, prefix)
  if (!held || isErased(trace, variable, held, prefix)) return []
  const term = trace.localName(variable)
  return [{ term, value: held.words, mono: true, ...sinceLastChange(at, variable, held.field) }]
}

function processorFact(at: Looked, { processor, processorLabel }: HostSetup): Fact {
  // Some presets name a processor, while others only give the source of their costs.
  const label = processorLabel.replace(/^Costs:/, 'costs:')
  return {
    term: 'processor',
    value: `${enumValue(at, processor, Field.cpuOwner) || 'idle'} (${label})`,
    ...sinceLastChange(at, processor, Field.cpuOwner),
  }
}

function variablesOf(at: Looked, owner: EntityId): Fact[] {
  const isVariable = (child: EntityId): boolean => at.trace.typeOf(child) === EntityType.variable
  return at.trace
    .childrenOf(owner)
    .filter(isVariable)
    .flatMap((child) => variableFacts(at, child))
}

function hardwareFacts(at: Looked, host: HostSetup): Fact[] {
  const used = at.trace.value(host.interface, Field.buffersUsed, at.prefix) ?? 0
  return [
    ...(host.station ? [] : [processorFact(at, host)]),
    {
      term: 'interface',
      value: enumValue(at, host.interface, Field.nicState) || 'quiet',
      ...sinceLastChange(at, host.interface, Field.nicState),
    },
    {
      term: 'interface buffers',
      value: `${used} of ${host.buffers}`,
      ...sinceLastChange(at, host.interface, Field.buffersUsed),
    },
    { term: 'address', value: host.address, mono: true },
    ...(at.setup.groups.length > 0
      ? ANALYSES.flatMap((system) => system.interfaceFacts?.(at, host.interface) ?? [])
      : []),
    { term: 'tap', value: metresWords(host.metre) },
  ]
}

const lookHost: Look = (at, entity) => {
  const { trace, prefix } = at
  const host = at.setup.hosts.find((each) => each.entity === entity)
  if (!host) return lookAnything(at, entity)
  const on = trace.value(entity, Field.power, prefix) !== 0
  const failed = trace.value(entity, Field.failed, prefix) === 1
  const speed = trace.value(entity, Field.speed, prefix)
  const boot = trace.value(entity, Field.incarnation, prefix)
  const facts: Fact[] = [
    {
      term: 'power',
      value: on ? 'on' : failed ? 'on (disks only)' : 'off',
      ...sinceLastChange(at, entity, Field.power),
    },
    ...(at.setup.protocol ? variablesOf(at, entity) : hardwareFacts(at, host)),
  ]
  if (boot !== undefined)
    facts.push({
      term: 'boot',
      value: String(boot),
      ...sinceLastChange(at, entity, Field.incarnation),
    })
  if (speed !== undefined && speed !== 100)
    facts.push({ term: 'speed', value: `${speed} %`, ...sinceLastChange(at, entity, Field.speed) })
  for (const disk of host.disks ?? [])
    facts.push({
      term: disk.name,
      value: enumValue(at, disk.entity, Field.diskState) || 'idle',
      ...sinceLastChange(at, disk.entity, Field.diskState),
    })
  const kernel = trace.childrenOf(entity).find((id) => trace.typeOf(id) === EntityType.kernel)
  const aliens = kernel === undefined ? undefined : trace.value(kernel, Field.aliensUsed, prefix)
  if (kernel !== undefined && aliens !== undefined)
    facts.push({
      term: 'aliens',
      value: `${aliens} in use`,
      ...sinceLastChange(at, kernel, Field.aliensUsed),
    })
  const badge: Badge | null = on
    ? null
    : { word: failed ? 'processor failed' : 'down', tone: 'loss' }
  const costs = at.setup.costs.filter(({ preset }) => preset === host.preset)
  return { ...nothing, title: `${host.name}, ${host.roleLabel}`, badge, facts, costs }
}

const lookTimer: Look = (at, timer) => {
  const { trace, prefix, time } = at
  const set = trace.recordsOf(timer, 0, prefix).findLast((i) => trace.kind(i) === Kind.timerSet)
  const facts: Fact[] = []
  let badge: Badge | null = null
  if (set !== undefined) {
    const from = runsFrom(trace, timer, prefix)
    const duration = trace.read(from, ['timerSet', 'heard']).durationUs * 1000
    const close = trace.closeOf(set)
    const over = close !== NONE && close < prefix
    facts.push({ term: 'set at', value: moment(trace.time(set)) })
    if (from !== set) facts.push({ term: 'restarted', value: moment(trace.time(from)) })
    facts.push({ term: 'to', value: length(duration) })
    if (!over)
      facts.push({ term: 'left', value: length(Math.max(0, trace.time(from) + duration - time)) })
    if (over)
      badge = {
        word: trace.field(close, 'timerEnd', 'outcome') === 'fired' ? 'expired' : 'cancelled',
        tone: 'plain',
      }
  }
  return { ...nothing, title: capital(entityTitle(trace, timer), trace), badge, facts }
}

const lookVariable: Look = (at, variable) => ({
  ...nothing,
  title: capital(entityTitle(at.trace, variable), at.trace),
  facts: variableFacts(at, variable),
})

const lookAlien: Look = (at, alien) => {
  const stands = at.trace.value(alien, Field.alienFor, at.prefix)
  return {
    ...nothing,
    title: capital(entityTitle(at.trace, alien), at.trace),
    facts: [
      {
        term: 'state',
        value: enumValue(at, alien, Field.alienState) || 'free',
        ...sinceLastChange(at, alien, Field.alienState),
      },
      ...(stands === undefined || stands < 0
        ? []
        : [{ term: 'represents', value: exchangeName(at.trace, stands) }]),
    ],
    note: 'A duplicate-filter entry (V: alien). It represents a remote sender and caches the last reply to it.',
  }
}

const lookCable: Look = ({ trace, setup, prefix, time }, cable) => {
  const network = networkOf(setup, cable)
  const { label, metres, kind, latencyNs } = network
  const now = trace
    .recordsOf(cable, 0, prefix)
    .findLast((i) => trace.kind(i) === Kind.cableCut || trace.kind(i) === Kind.cableHealed)
  const isPartitioned =
    now !== undefined && trace.kind(now) === Kind.cableCut && trace.time(now) <= time
  return {
    ...nothing,
    title: setup.networks ? capital(drawnNetworkName(trace, setup, cable)) : 'The cable',
    badge: isPartitioned ? { word: 'cut', tone: 'loss' } : null,
    facts: [
      { term: 'kind', value: label },
      ...(kind === 'line' ? [] : [{ term: 'length', value: metresWords(metres) }]),
      { term: 'end to end', value: length(latencyNs ?? acrossNs(network)) },
    ],
  }
}

const lookAnything: Look = ({ trace }, entity) => ({
  ...nothing,
  title: capital(entityTitle(trace, entity), trace),
  facts: [],
})

const LOOKS: ReadonlyMap<number, Look> = new Map([
  [EntityType.frame, lookFrame],
  [EntityType.exchange, lookExchange],
  [EntityType.process, lookProcess],
  [EntityType.host, lookHost],
  [EntityType.timer, lookTimer],
  [EntityType.variable, lookVariable],
  [EntityType.alien, lookAlien],
  [EntityType.cable, lookCable],
  [EntityType.disk, lookDisk],
  [EntityType.block, lookBlock],
  ...ANALYSES.flatMap(({ inspectors = [] }) => inspectors),
])
